package belt.operations.power;

import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.NaturalOrder;
import belt.operations.api.Apis;
import belt.operations.cluster.Nodes;
import belt.operations.invocation.Invocation;
import belt.operations.state.ClusterState;
import belt.provider.Machine;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// The cluster's managers, for operations that stop or remove their machines: more than half of all managers must
/// answer, or the cluster has no quorum.
///
/// @param nodes all nodes; empty if no manager answers, an empty list if there is no cluster yet
public record Managers(Optional<List<NodeSummary>> nodes) {
    private static final int SOME = 16;

    /// No managers.
    public static final Managers NONE = new Managers(Optional.of(List.of()));

    /// Queries nodes until one can tell: all of them, if need be.
    public static Managers of(Invocation invocation, ClusterState cluster)
            throws InterruptedException {
        return asked(invocation, cluster, nodes(cluster));
    }

    /// Queries the active node and a few others, all at once: if none of them answers, there is no quorum to endanger,
    /// and a dead cluster causes no long wait.
    public static Managers ofSome(Invocation invocation, ClusterState cluster)
            throws InterruptedException {
        List<Machine> nodes = nodes(cluster);
        String active = cluster.activeHost().orElse("");
        List<Machine> some =
                Stream.concat(
                                nodes.stream().filter(each -> each.name().equals(active)),
                                nodes.stream().filter(each -> !each.name().equals(active)))
                        .limit(SOME)
                        .toList();
        return asked(invocation, cluster, some);
    }

    private static List<Machine> nodes(ClusterState cluster) {
        return cluster.inventory().machines().stream()
                .filter(machine -> !machine.addresses().isEmpty())
                .filter(machine -> Nodes.isNode(cluster, machine))
                .toList();
    }

    private static Managers asked(Invocation invocation, ClusterState cluster, List<Machine> whom)
            throws InterruptedException {
        if (whom.isEmpty()) {
            return NONE;
        }
        try (Apis apis = Apis.of(invocation, cluster)) {
            List<Apis.Reached> answering = apis.answering(whom);
            Optional<Apis.Reached> manager =
                    answering.stream().filter(Apis.Reached::manager).findFirst();
            if (manager.isPresent()) {
                return new Managers(nodes(invocation, manager.get()));
            }
            boolean none =
                    !answering.isEmpty()
                            && answering.stream()
                                    .allMatch(each -> each.membership().equals("inactive"));
            return none ? NONE : new Managers(Optional.empty());
        }
    }

    /// Empty where the managers have no leader: nothing is left to endanger.
    private static Optional<List<NodeSummary>> nodes(Invocation invocation, Apis.Reached manager) {
        try {
            return Optional.of(manager.client().nodes());
        } catch (BeltException e) {
            invocation.out().detail(manager.machine().name() + ": " + e.getMessage());
            return Optional.empty();
        }
    }

    /// Whether a machine is a manager, as far as is known.
    boolean includes(String machine) {
        return nodes.isEmpty() || manager(machine).isPresent();
    }

    /// The order in which machines are stopped without losing the quorum: workers together, managers sequentially, the
    /// leader last; all sequentially if the managers are unknown.
    public <T> List<List<T>> inTurn(Collection<T> those, Function<T, String> name) {
        var together = new ArrayList<T>();
        var managers = new ArrayList<T>();
        those.forEach(each -> (includes(name.apply(each)) ? managers : together).add(each));
        managers.sort(
                Comparator.comparing(
                        each -> manager(name.apply(each)).map(NodeSummary::leader).orElse(false)));
        var groups = new ArrayList<List<T>>();
        if (!together.isEmpty()) {
            groups.add(List.copyOf(together));
        }
        managers.forEach(each -> groups.add(List.of(each)));
        return groups;
    }

    /// Those of these machines that, each by itself, leave too few answering managers.
    public List<String> vital(Collection<String> machines) {
        return machines.stream().filter(each -> isLostWithout(Set.of(each))).toList();
    }

    /// The warning about stopping these machines together; empty if enough managers are left.
    public Optional<String> lossWithout(Set<String> machines) {
        if (!isLostWithout(machines)) {
            return Optional.empty();
        }
        long answering = answeringWithout(machines);
        String who =
                answering == 0
                        ? "no manager answers"
                        : "only "
                                + answering
                                + " of "
                                + count()
                                + (answering == 1 ? " managers answers" : " managers answer");
        return Optional.of(
                "without "
                        + named(machines)
                        + " "
                        + who
                        + ", and the cluster can decide nothing any more");
    }

    private String named(Set<String> machines) {
        List<String> gone =
                all().stream()
                        .map(NodeSummary::hostname)
                        .filter(machines::contains)
                        .sorted()
                        .toList();
        return gone.size() > 3 ? gone.size() + " managers" : String.join(", ", gone);
    }

    /// The question about machines that are stopped sequentially.
    ///
    /// @param vital as {@link #vital}
    public static String whileDown(List<String> vital) {
        return "while "
                + String.join(" or ", vital)
                + " is down, too few managers answer for the cluster to decide anything; go on?";
    }

    /// The name of the leader, if there is a cluster and it is known.
    public Optional<String> findLeader() {
        return all().stream().filter(NodeSummary::leader).map(NodeSummary::hostname).findFirst();
    }

    /// How many managers there are, as far as is known.
    public int count() {
        return all().size();
    }

    /// The warning about these machines leaving the cluster, managers being demoted first; empty if managers are left
    /// and enough of those answer.
    public Optional<String> lossAfter(Set<String> leaving) {
        List<NodeSummary> left =
                all().stream().filter(node -> !leaving.contains(node.hostname())).toList();
        if (left.size() == count()) {
            return Optional.empty();
        }
        if (left.isEmpty()) {
            return Optional.of("no manager is left, and the cluster's data goes with the last one");
        }
        long answering = left.stream().filter(Managers::answers).count();
        return answering * 2 > left.size()
                ? Optional.empty()
                : Optional.of(
                        "only "
                                + answering
                                + " of the "
                                + left.size()
                                + " managers that are left "
                                + (answering == 1 ? "answers" : "answer")
                                + ", and the cluster can decide nothing any more");
    }

    /// How many failures of managers the cluster survives now, and while these machines are down. Empty if that is the
    /// same.
    public Optional<String> toleranceWithout(Set<String> machines) {
        return tolerance(answeringWithout(machines), count());
    }

    /// The same for machines that cease to be managers.
    public Optional<String> toleranceAfter(Set<String> leaving) {
        return tolerance(
                answeringWithout(leaving),
                all().stream().filter(node -> !leaving.contains(node.hostname())).count());
    }

    private Optional<String> tolerance(long answering, long members) {
        long now = answeringWithout(Set.of()) - (count() / 2 + 1);
        long then = answering - (members / 2 + 1);
        return now == then || then < 0
                ? Optional.empty()
                : Optional.of(
                        "tolerance %d → %d: %s"
                                .formatted(
                                        now,
                                        then,
                                        then == 0
                                                ? "the next failure of a manager stops all changes"
                                                : "so many managers may fail"));
    }

    /// The managers that do not answer the others.
    List<String> silent() {
        return all().stream()
                .filter(node -> !answers(node))
                .map(NodeSummary::hostname)
                .sorted(NaturalOrder.INSTANCE)
                .toList();
    }

    /// Those of these machines that are nodes.
    public List<NodeSummary> nodesOf(Set<String> machines) {
        return nodes.orElse(List.of()).stream()
                .filter(node -> machines.contains(node.hostname()))
                .toList();
    }

    private boolean isLostWithout(Set<String> machines) {
        boolean any = all().stream().anyMatch(node -> machines.contains(node.hostname()));
        return any && answeringWithout(machines) * 2 <= all().size();
    }

    private long answeringWithout(Set<String> machines) {
        return all().stream()
                .filter(Managers::answers)
                .filter(node -> !machines.contains(node.hostname()))
                .count();
    }

    private List<NodeSummary> all() {
        return nodes.orElse(List.of()).stream().filter(NodeSummary::manager).toList();
    }

    private Optional<NodeSummary> manager(String machine) {
        return all().stream().filter(node -> node.hostname().equals(machine)).findFirst();
    }

    private static boolean answers(NodeSummary node) {
        NodeSummary.Standing standing = node.standing();
        return standing != null && standing.reachability().equals("reachable");
    }
}
