package belt.model.preview;

import belt.model.NodeId;
import belt.model.placement.LocalMount;
import java.util.List;

/// What a {@link Proposal} puts at risk, and does to tasks beyond moving them. Nodes are given by name. Components are only added at the end.
///
/// @param data what stays behind
/// @param stranded tasks that have no other place
/// @param reassignments default claims that go to another node without their data
/// @param conflicts new specs that exclude the node of a claim
/// @param disks those of the machines that are deleted
public record Preview(
        List<Data> data,
        List<Stranded> stranded,
        List<Reassignment> reassignments,
        List<Conflict> conflicts,
        List<DeletedDisk> disks,
        List<Finding> findings) {
    public static final Preview NONE =
            new Preview(List.of(), List.of(), List.of(), List.of(), List.of(), List.of());

    public Preview {
        data = List.copyOf(data);
        stranded = List.copyOf(stranded);
        reassignments = List.copyOf(reassignments);
        conflicts = List.copyOf(conflicts);
        disks = List.copyOf(disks);
        findings = List.copyOf(findings);
    }

    public Preview withFindings(List<Finding> others) {
        return new Preview(data, stranded, reassignments, conflicts, disks, others);
    }

    /// Data that a service has on a node and will not have elsewhere.
    ///
    /// @param service empty for a claimed volume that none uses
    /// @param replaced whether the service's volume is already claimed on another node
    public record Data(LocalMount mount, String service, String node, boolean replaced) {
        public Data(LocalMount mount, String service, String node) {
            this(mount, service, node, false);
        }
    }

    /// Tasks of a service that no other node takes.
    ///
    /// @param tasks their names; none if the service has none there now
    /// @param reason a constraint, or what the other nodes lack
    /// @param mounts what they keep on the node
    public record Stranded(
            String service,
            String node,
            List<String> tasks,
            Cause cause,
            String reason,
            List<LocalMount> mounts) {
        public Stranded {
            tasks = List.copyOf(tasks);
            mounts = List.copyOf(mounts);
        }

        /// The fact, for a message.
        public String describe() {
            return "service " + service + " cannot run on any other node (" + reason + ")";
        }
    }

    /// Why tasks are stranded.
    public enum Cause {
        OTHER,
        /// The reason is a constraint, as written.
        CONSTRAINT,
        /// They could go if the claimed volumes did.
        CLAIM,
        /// They wait with claimed volumes for a node that comes back before the command ends.
        RETURN
    }

    /// Default claims that go to another node without their data.
    ///
    /// @param services those that start again there
    /// @param to its machine may not have joined yet
    /// @param evacuated whether the old node loses all its tasks
    /// @param movable whether the old node is up, so that the data could be taken along
    public record Reassignment(
            List<String> volumes,
            List<String> services,
            NodeId fromId,
            String from,
            String to,
            boolean evacuated,
            boolean movable) {
        public Reassignment {
            volumes = List.copyOf(volumes);
            services = List.copyOf(services);
        }
    }

    /// A new constraint that excludes the node on which a volume of the service is claimed.
    ///
    /// @param target the node to suggest for the volume; empty if none suits
    public record Conflict(
            String service, String constraint, String volume, String node, String target) {}

    /// The disk of a machine that is deleted.
    ///
    /// @param movable the claimed volumes that can still be moved to another node
    /// @param otherData descriptions of what the node last reported in addition to its {@link Data}
    public record DeletedDisk(String node, List<String> movable, List<String> otherData) {
        public DeletedDisk {
            movable = List.copyOf(movable);
            otherData = List.copyOf(otherData);
        }
    }
}
