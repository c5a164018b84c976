package belt.operations.machines.node;

import belt.core.BeltException;
import belt.operations.workspace.cluster.ClusterKeys;
import belt.operations.workspace.cluster.MachineLabels;
import belt.operations.workspace.cluster.Nodes;
import belt.operations.workspace.cluster.RetiredKeys;
import belt.operations.workspace.invocation.Prompt;
import belt.operations.workspace.invocation.Risk;
import belt.operations.workspace.state.ClusterState;
import belt.operations.workspace.state.Workspace;
import belt.pki.OperatorCa;
import belt.pki.Pem;
import belt.provider.IpAddress;
import belt.provider.Machine;
import belt.provision.NodeAddresses;
import belt.provision.NodeSpec;
import belt.provision.WantedNetwork;
import belt.provision.facts.HostFacts;
import belt.provision.system.NodePaths;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Issues the certificates of the nodes' APIs.
public final class ServerCertificates {
    private final ClusterState cluster;
    private final ClusterKeys keys;
    private final Workspace workspace;
    private final Prompt prompt;

    public ServerCertificates(
            ClusterState cluster, ClusterKeys keys, Workspace workspace, Prompt prompt) {
        this.cluster = cluster;
        this.keys = keys;
        this.workspace = workspace;
        this.prompt = prompt;
    }

    OperatorCa operatorCa() {
        return keys.operatorCa();
    }

    /// Makes sure that the operator can call the APIs that get these certificates.
    void ensureClientCertificate() {
        keys.ensureClientCertificate(System.getProperty("user.name", "operator"));
    }

    /// As {@link #renewal}; the certificate that the machine has from then on is recorded.
    Optional<NodeSpec.TlsMaterial> certificate(
            Machine machine, WantedNetwork network, HostFacts facts, OperatorCa ca, boolean force) {
        Optional<NodeSpec.TlsMaterial> made = renewal(machine, network, facts, ca, force);
        made.map(NodeSpec.TlsMaterial::serverPem)
                .or(() -> facts.content(NodePaths.TLS_SERVER))
                .ifPresent(pem -> cluster.keepServerCertificate(machine.name(), pem));
        return made;
    }

    /// A new server certificate, unless the present one is belt's, names the addresses, and is young.
    Optional<NodeSpec.TlsMaterial> renewal(
            Machine machine, WantedNetwork network, HostFacts facts, OperatorCa ca, boolean force) {
        boolean sameCa =
                facts.content(NodePaths.TLS_CA)
                        .map(pem -> pem.contains(ca.rootPem().strip()))
                        .orElse(false);
        if (!sameCa
                && Nodes.isExternal(machine)
                && facts.content(NodePaths.TLS_CA)
                        .filter(pem -> !keys.isTrustedBy(pem, ca))
                        .isPresent()
                && !prompt.accepts(Risk.DATA_LOSS)) {
            throw OtherCluster.refusal(
                    workspace, machine, facts.content(NodePaths.TLS_CA).orElseThrow());
        }
        Set<String> addresses = addresses(machine, network, facts);
        boolean good =
                !force
                        && sameCa
                        && facts.content(NodePaths.TLS_SERVER)
                                .map(pem -> fits(pem, addresses))
                                .orElse(false);
        if (good) {
            return Optional.empty();
        }
        var pair = OperatorCa.newKeyPair();
        var names = new ArrayList<>(addresses);
        names.add("localhost");
        names.add("127.0.0.1");
        for (String name : machine.labels().getOrDefault(MachineLabels.TLS_SAN, "").split(",")) {
            if (!name.isEmpty()) {
                names.add(name);
            }
        }
        var issued = ca.server(pair.getPublic(), machine.name(), names);
        return Optional.of(
                new NodeSpec.TlsMaterial(
                        ca.rootPem(),
                        issued.pem(),
                        Pem.of(pair.getPrivate()),
                        cluster.read(RetiredKeys.REVOKED_OPERATORS).orElse("")));
    }

    /// Where the operator and other nodes reach a machine's API.
    private static Set<String> addresses(Machine machine, WantedNetwork network, HostFacts facts) {
        var all = new LinkedHashSet<>(machine.addresses());
        NodeAddresses own = NodeAddresses.of(machine.name(), network, facts);
        Stream.of(own.cluster(), own.publicAddress())
                .filter(each -> IpAddress.find(each).isPresent())
                .forEach(all::add);
        return all;
    }

    private boolean fits(String pem, Set<String> addresses) {
        try {
            X509Certificate certificate = Pem.certificates(pem).getFirst();
            var names = certificate.getSubjectAlternativeNames();
            return keys.fresh(certificate)
                    && names != null
                    && addresses.stream()
                            .allMatch(address ->
                                    names.stream()
                                            .map(name -> String.valueOf(name.get(1)))
                                            .anyMatch(name ->
                                                    address.equals(name)
                                                            || IpAddress.same(address, name)));
        } catch (BeltException | java.security.cert.CertificateParsingException e) {
            return false;
        }
    }
}
