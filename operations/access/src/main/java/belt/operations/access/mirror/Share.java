package belt.operations.access.mirror;

import belt.operations.workspace.cluster.FolderRole;
import belt.operations.workspace.state.ClusterState;
import belt.pki.OperatorRole;
import java.util.List;

/// How much of the mirror a folder has.
enum Share {
    /// That of an operator with the role `read` or `deploy`: the inventory. It never writes.
    READER(List.of(Entries.OPEN)),

    /// That of an operator with the role `admin`: all but the cluster's keys.
    ADMIN(List.of(Entries.OPEN, Entries.ADMIN)),

    /// One with the operator CA.
    OWNER(List.of(Entries.OPEN, Entries.ADMIN, Entries.KEYS));

    @SuppressWarnings("ImmutableEnumChecker") // made by List.of
    private final List<String> classes;

    Share(List<String> classes) {
        this.classes = classes;
    }

    static Share of(ClusterState cluster) {
        if (!cluster.isPersonal()) {
            return OWNER;
        }

        return FolderRole.findOperator(cluster)
                        .filter(operator -> operator.role() == OperatorRole.ADMIN)
                        .isPresent()
                ? ADMIN
                : READER;
    }

    /// The classes of the mirror's parts.
    List<String> classes() {
        return classes;
    }

    boolean has(String key) {
        return Entries.classOf(key).filter(classes::contains).isPresent();
    }
}
