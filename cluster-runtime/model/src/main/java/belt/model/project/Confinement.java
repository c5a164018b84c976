package belt.model.project;

import belt.core.StackLabel;
import belt.model.NetworkSpec;
import belt.model.ProjectMount;
import belt.model.ServiceSpec;
import belt.model.state.PreviewRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Turns specs into the form that a preview allows. Pure, and a second application changes nothing. The leader refuses a service or network
/// of a preview from which this would drop anything.
///
/// Every preview has only volumes and networks of its own, and no backups. An open one keeps its published ports, which must differ from
/// those of the source. Host names are the caller's choice; the leader refuses those that are in use.
///
/// @param stack the preview's
public record Confinement(String stack, String source, boolean closed) {
    /// Follows the stack's name in the name of a volume that replaces a directory of the node.
    static final String PATH_INFIX = "_path-";

    public static Confinement of(PreviewRequest request) {
        return new Confinement(request.stack(), request.source(), request.closed());
    }

    /// Whether the name of an object is one that only the preview may use.
    public boolean reserves(String name) {
        return name.regionMatches(true, 0, stack + "_", 0, stack.length() + 1);
    }

    /// The name of the preview's counterpart of a volume, network, secret or config, which may be the source's or external.
    public String ownName(String name) {
        String plain = name.replace(ProjectMount.VOLUME_INFIX + "host-", PATH_INFIX);
        if (plain.startsWith(stack + "_")) {
            return plain;
        }
        return plain.startsWith(source + "_")
                ? stack + plain.substring(source.length())
                : stack + "_shared-" + plain;
    }

    /// The caller creates the networks that the result names, and gives the project's secrets and configs their {@link #ownName}s.
    ///
    /// @param spec with its networks by name, and its bind mounts already planned
    public Confined<ServiceSpec> confine(ServiceSpec spec) {
        return new ServiceConfinement(this, spec).apply();
    }

    /// The result always has a spec.
    public Confined<NetworkSpec> confine(NetworkSpec spec) {
        var dropped = new ArrayList<String>();
        String name = ownName(spec.name());
        if (!name.equals(spec.name())) {
            dropped.add("the shared name " + spec.name());
        }
        NetworkSpec free = spec.withoutAllocations();
        if (!free.equals(spec)) {
            dropped.add("its fixed addresses");
        }
        boolean overlay = spec.driver().isEmpty() || spec.driver().equals(NetworkSpec.OVERLAY);
        if (!overlay || spec.ingress() || !spec.configFrom().isEmpty()) {
            dropped.add(spec.ingress() ? "the routing mesh" : "the driver " + spec.driver());
            free = NetworkSpec.overlay(name);
        }
        if (closed && !spec.internal()) {
            dropped.add("outbound traffic");
        }
        if (spec.attachable()) {
            dropped.add("standalone containers");
        }
        return new Confined<>(
                new NetworkSpec(
                        name,
                        labeled(spec.labels()),
                        free.driver(),
                        free.driverOptions(),
                        closed || spec.internal(),
                        /* attachable= */ false,
                        /* ingress= */ false,
                        free.ipv6(),
                        free.ipamDriver(),
                        free.ipamOptions(),
                        List.of(),
                        ""),
                dropped);
    }

    /// These labels with that of the preview's stack.
    public Map<String, String> labeled(Map<String, String> labels) {
        var all = new HashMap<>(labels);
        all.put(StackLabel.NAME, stack);
        return all;
    }
}
