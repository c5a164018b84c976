package belt.operations.up;

import belt.client.ServiceDraft;
import belt.core.Words;
import belt.operations.cluster.PoolRequest;
import belt.operations.file.ClusterFile;
import belt.operations.firewall.RuleChange;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// One thing that `up` or `down` does. Printed as a line of the plan.
public sealed interface UpStep {
    /// `+`, `~` or `-`, then what.
    String line();

    record MakeMachines(ClusterFile.Machines group, List<String> names) implements UpStep {
        @Override
        public String line() {
            return "+ machine  "
                    + String.join(", ", names)
                    + "  "
                    + group.provider()
                    + " "
                    + group.size();
        }
    }

    record StartMachines(List<String> names) implements UpStep {
        @Override
        public String line() {
            return "~ machine  " + String.join(", ", names) + "  start";
        }
    }

    /// Makes nodes of machines: engine, certificates, bundle, kernel settings, beltd.
    record Provision(ClusterFile.Machines group, List<String> names) implements UpStep {
        @Override
        public String line() {
            return "+ node     "
                    + String.join(", ", names)
                    + "  "
                    + (group.engine() ? "engine, beltd" : "beltd");
        }
    }

    /// Compares what own servers have said of their networks with the rest of the file.
    record CheckServers(ClusterFile file, List<String> names) implements UpStep {
        @Override
        public String line() {
            return "~ node     "
                    + String.join(", ", names)
                    + "  check addresses and site before other machines are made";
        }
    }

    /// Repairs nodes whose engine or beltd does not answer.
    record Repair(List<String> names) implements UpStep {
        @Override
        public String line() {
            return "~ node     " + String.join(", ", names) + "  repair: does not answer";
        }
    }

    /// Updates nodes that an older belt set up.
    record UpdateNodes(List<String> names) implements UpStep {
        @Override
        public String line() {
            return "~ node     " + String.join(", ", names) + "  update beltd; tasks go on";
        }
    }

    /// Loads an image that belt makes itself into engines that lack it.
    record LoadImage(String image, List<String> names) implements UpStep {
        @Override
        public String line() {
            return "+ image    " + image + "  on " + String.join(", ", names);
        }
    }

    record InitCluster(String cluster, String node, PoolRequest pool) implements UpStep {
        @Override
        public String line() {
            return "+ cluster  "
                    + cluster
                    + "  begins on "
                    + node
                    + (pool.equals(PoolRequest.NONE) ? "" : ", address pool " + pool);
        }
    }

    record Join(List<String> names, boolean manager) implements UpStep {
        @Override
        public String line() {
            return "+ join     "
                    + String.join(", ", names)
                    + "  as "
                    + (manager ? "managers" : "workers");
        }
    }

    record ChangeRole(String name, String id, boolean manager) implements UpStep {
        @Override
        public String line() {
            return "~ node     "
                    + name
                    + "  "
                    + (manager ? "promote to manager" : "demote to worker");
        }
    }

    /// @param labels what the file names
    /// @param gone names of labels that a file set before and that it no longer names
    record SetLabels(String name, Map<String, String> labels, List<String> gone) implements UpStep {
        @Override
        public String line() {
            var text = new StringBuilder("~ node     " + name + "  labels");
            text.append(' ').append(new java.util.TreeMap<>(labels));
            if (!gone.isEmpty()) {
                text.append(", without ").append(String.join(", ", gone));
            }
            return text.toString();
        }
    }

    record CreateService(ClusterFile.Service service) implements UpStep {
        @Override
        public String line() {
            return "+ service  " + describe(service.wanted());
        }
    }

    /// Releases ports of a service for another one: a port belongs to one service at a time.
    record ReleasePorts(String id, String name, List<String> ports) implements UpStep {
        @Override
        public String line() {
            return "~ service  " + name + "  gives up " + String.join(", ", ports);
        }
    }

    /// @param changes what differs, for the plan
    record UpdateService(String id, ClusterFile.Service service, List<String> changes)
            implements UpStep {
        @Override
        public String line() {
            return "~ service  " + service.name() + "  " + String.join(", ", changes);
        }
    }

    record RemoveService(String id, String name) implements UpStep {
        @Override
        public String line() {
            return "- service  " + name;
        }
    }

    /// Moves its tasks away, demotes it, takes it out of the cluster.
    record RemoveNode(String name, String id, boolean manager) implements UpStep {
        @Override
        public String line() {
            return "- node     " + name + (manager ? "  demote, drain, remove" : "  drain, remove");
        }
    }

    record RemoveMachines(List<String> names) implements UpStep {
        @Override
        public String line() {
            return "- machine  " + String.join(", ", names);
        }
    }

    /// Opens and closes the ports that the file publishes.
    record SetPorts(RuleChange change) implements UpStep {
        @Override
        public String line() {
            return change.line();
        }
    }

    /// Opens ports whose numbers are known once their services exist.
    record OpenChosenPorts(String provider, List<String> services) implements UpStep {
        @Override
        public String line() {
            return "+ firewall "
                    + provider
                    + "  open the ports that the cluster chooses for "
                    + String.join(", ", services)
                    + " to everybody";
        }
    }

    /// Sets the rules between sites, when the first machine of another site joins.
    record OpenToSites(String provider) implements UpStep {
        @Override
        public String line() {
            return "+ firewall "
                    + provider
                    + "  between sites: open 51820-51821/udp, 2377/tcp to everybody,"
                    + " 2376/tcp, 2378/tcp to their managers";
        }
    }

    /// Repairs the rules between sites, after addresses or roles were changed without belt.
    ///
    /// @param managers their names; empty if none answers
    record SetSiteRules(RuleChange change, Set<String> managers) implements UpStep {
        @Override
        public String line() {
            return change.line();
        }
    }

    /// Forgets the whole cluster: machines, certificates, keys, inventory.
    record ForgetCluster(String cluster) implements UpStep {
        @Override
        public String line() {
            return "- cluster  " + cluster + "  with its keys and certificates";
        }
    }

    private static String describe(ServiceDraft wanted) {
        var text = new StringBuilder(wanted.name());
        text.append("  ")
                .append(wanted.exec() ? String.join(" ", wanted.command()) : wanted.image());
        text.append(
                wanted.global()
                        ? ", one on every node"
                        : ", " + Words.count((int) wanted.replicas(), "replica"));
        wanted.ports().forEach(port -> text.append(", ").append(port));
        return text.toString();
    }
}
