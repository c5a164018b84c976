package belt.daemon.trust;

import belt.api.CertificateMessage;
import belt.core.BeltException;
import belt.core.json.JsonObject;
import belt.http.json.JsonBodies;
import belt.model.NodeId;
import belt.model.StoredResource;
import belt.model.state.MirrorPart;
import belt.pki.CertificateRequest;
import belt.pki.OperatorCa;
import belt.spec.ApiError;
import belt.store.Store;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.InflaterInputStream;

/// Issues the first API certificate of a node, on the leader. The names come from the operators' mirrored inventory and never from the node,
/// which could claim a manager's address. The object's lock guards the cache.
public final class EnrollmentServer {
    private static final String MACHINE_ENTRY = "machines.jsonl\t";

    /// @param aliases further names for the certificate
    private record Machine(List<String> addresses, List<String> aliases) {}

    private record Part(long version, Map<String, Machine> machines) {}

    private final Store store;
    private final ApiCertificateIssuer issuer;
    private final Map<String, Part> cache = new HashMap<>();

    EnrollmentServer(Store store, ApiCertificateIssuer issuer) {
        this.store = store;
        this.issuer = issuer;
    }

    /// A node proves which machine it is by connecting from one of its addresses, or by having joined with its ticket.
    ///
    /// @param source the remote address of the node's session
    public CertificateMessage.EnrollReply enroll(
            NodeId id, String source, CertificateMessage.EnrollRequest request) {
        String name =
                store.read(view -> view.node(id))
                        .map(node -> node.description().hostname())
                        .orElse("");
        try {
            Machine machine = find(name).orElse(null);
            if (machine == null) {
                return refusal("the managers do not know the addresses of a machine named " + name);
            }
            if (!(machine.addresses().contains(source) || joinedAs(id, name))
                    || isOtherManager(id, name)) {
                return refusal("the node at " + source + " is not the machine " + name);
            }
            OperatorCa ca = issuer.requireCa();
            List<String> names =
                    Stream.of(
                                    machine.addresses(),
                                    machine.aliases(),
                                    List.of("localhost", "127.0.0.1"))
                            .flatMap(List::stream)
                            .filter(each -> !each.isEmpty())
                            .toList();
            return new CertificateMessage.EnrollReply(
                    ca.server(CertificateRequest.requestedKey(request.request()), name, names)
                            .pem(),
                    ca.rootPem(),
                    "");
        } catch (BeltException e) {
            return refusal(String.valueOf(e.getMessage()));
        } catch (IOException | ApiError _) {
            return refusal("the cluster's copy of the inventory is damaged");
        }
    }

    private boolean joinedAs(NodeId id, String name) {
        return store.read(view ->
                view.tickets().stream()
                        .flatMap(ticket -> ticket.useBy(id).stream())
                        .anyMatch(use -> use.name().equals(name)));
    }

    private boolean isOtherManager(NodeId id, String name) {
        return store.read(view ->
                view.managers().stream()
                        .anyMatch(node ->
                                !node.id().equals(id)
                                        && node.description().hostname().equals(name)));
    }

    private synchronized Optional<Machine> find(String name) throws IOException {
        for (StoredResource stored :
                store.read(view -> List.copyOf(view.resources(MirrorPart.KIND)))) {
            if (stored.name().startsWith("open-")) {
                Part part = cache.get(stored.name());
                if (part == null || part.version() != stored.meta().version()) {
                    part = new Part(stored.meta().version(), machines(stored));
                    cache.put(stored.name(), part);
                }
                Machine machine = part.machines().get(name);
                if (machine != null) {
                    return Optional.of(machine);
                }
            }
        }
        return Optional.empty();
    }

    /// Leaves out existing servers: they get their certificate over SSH, and several may share the address of a router.
    private Map<String, Machine> machines(StoredResource part) throws IOException {
        var machines = new HashMap<String, Machine>();
        try (var in =
                new InflaterInputStream(
                        new ByteArrayInputStream(issuer.resources().secret(part).toArray()))) {
            JsonObject entries = JsonBodies.parse(in.readAllBytes());
            for (String key : entries.names()) {
                if (key.startsWith(MACHINE_ENTRY)) {
                    JsonObject line =
                            JsonBodies.parse(entries.text(key).getBytes(StandardCharsets.UTF_8));
                    var addresses = new ArrayList<>(line.texts("addresses"));
                    if (!addresses.isEmpty()
                            && !line.text("state").equalsIgnoreCase("new")
                            && !line.text("provider").equals("generic")) {
                        Stream.of("clusterAddress", "publicAddress")
                                .map(line::text)
                                .filter(each -> !each.isEmpty())
                                .forEach(addresses::add);
                        machines.put(
                                line.text("name"),
                                new Machine(
                                        addresses,
                                        List.of(
                                                line.textMap("labels")
                                                        .getOrDefault("belt.tls-san", "")
                                                        .split(","))));
                    }
                }
            }
        }
        return machines;
    }

    private static CertificateMessage.EnrollReply refusal(String reason) {
        return new CertificateMessage.EnrollReply("", "", reason);
    }
}
