package belt.operations.access.api;

import belt.client.NodeSummary;
import belt.core.NaturalOrder;
import belt.operations.workspace.invocation.Risks;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// The cluster's managers, for operations that stop or remove their machines: more than half of all managers must
/// answer, or the cluster has no quorum.
///
/// @param mapping all nodes; empty if no manager answers, without nodes if there is no cluster yet
/// @param members if no manager answers: the machines that may be in the cluster
/// @param workers those of them that are workers, by their own report or that of other members
public record Managers(Optional<MachineNodes> mapping, Set<String> members, Set<String> workers) {
    /// No managers.
    public static final Managers NONE = of(MachineNodes.withoutMachines(List.of()));

    public Managers {
        members = Set.copyOf(members);
        workers = Set.copyOf(workers);
    }

    /// As a manager has listed them.
    public static Managers of(MachineNodes nodes) {
        return new Managers(Optional.of(nodes), Set.of(), Set.of());
    }

    /// All nodes; empty if no manager answers.
    public Optional<List<NodeSummary>> nodes() {
        return mapping.map(MachineNodes::all);
    }

    /// As {@link MachineNodes#nameOf}.
    public String nameOf(NodeSummary node) {
        return mapping.orElseThrow().nameOf(node);
    }

    /// Whether a machine is a manager, or a member of a cluster whose managers are unknown.
    boolean includes(String machine) {
        return members.contains(machine) || manager(machine).isPresent();
    }

    /// Those of these machines that may be managers, although none could confirm it.
    public List<String> suspected(Collection<String> machines) {
        return machines.stream()
                .filter(each -> members.contains(each) && !workers.contains(each))
                .sorted(NaturalOrder.INSTANCE)
                .toList();
    }

    /// The warning that it is unknown what the cluster is without these machines. Managers that are slow or electing look like dead ones.
    public Optional<String> doubtAbout(Collection<String> machines) {
        List<String> suspected = suspected(machines);
        return suspected.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "cannot determine whether the cluster has a quorum without "
                                + Risks.named(suspected)
                                + " (the managers are not responding or have no leader)");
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

    /// The warning about stopping these machines together; empty if enough managers are known to be left.
    public Optional<String> lossWithout(Set<String> machines) {
        if (!isLostWithout(machines)) {
            return doubtAbout(machines);
        }
        long answering = answeringWithout(machines);
        String who =
                answering == 0
                        ? "no manager is available"
                        : "only "
                                + answering
                                + " of "
                                + count()
                                + (answering == 1
                                        ? " managers is available"
                                        : " managers are available");
        return Optional.of(
                "without "
                        + named(machines)
                        + " "
                        + who
                        + ", and the cluster loses its quorum"
                        + whoIsStalled());
    }

    private String named(Set<String> machines) {
        List<String> gone =
                all().stream().map(this::nameOf).filter(machines::contains).sorted().toList();
        return gone.size() > 3 ? gone.size() + " managers" : String.join(", ", gone);
    }

    /// The question about machines that are stopped sequentially.
    ///
    /// @param vital as {@link #vital}
    public static String whileDown(List<String> vital) {
        return "while "
                + String.join(" or ", vital)
                + " is down, the cluster has no quorum and accepts no changes; continue?";
    }

    /// The name of the leader, if there is a cluster and it is known.
    public Optional<String> findLeader() {
        return all().stream().filter(NodeSummary::leader).map(this::nameOf).findFirst();
    }

    /// How many managers there are, as far as is known.
    public int count() {
        return all().size();
    }

    /// The warning about these machines leaving the cluster, managers being demoted first; empty if managers are left
    /// and enough of those answer.
    public Optional<String> lossAfter(Set<String> leaving) {
        List<NodeSummary> left =
                all().stream().filter(node -> !leaving.contains(nameOf(node))).toList();
        if (left.size() == count()) {
            return doubtAbout(leaving);
        }
        if (left.isEmpty()) {
            return Optional.of(
                    "no manager is left, and the cluster's data is deleted with the last one");
        }
        long answering = left.stream().filter(NodeSummary::votes).count();
        return answering * 2 > left.size()
                ? Optional.empty()
                : Optional.of(
                        "only "
                                + answering
                                + " of the "
                                + left.size()
                                + " remaining managers "
                                + (answering == 1 ? "is" : "are")
                                + " available, and the cluster loses its quorum"
                                + whoIsStalled());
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
                all().stream().filter(node -> !leaving.contains(nameOf(node))).count());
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
                                                ? "one more manager failure blocks all changes"
                                                : "the number of managers that can fail"));
    }

    /// The managers that do not answer the others.
    public List<String> silent() {
        return all().stream()
                .filter(node -> !node.reachable())
                .map(this::nameOf)
                .sorted(NaturalOrder.INSTANCE)
                .toList();
    }

    /// The managers that respond, but cannot write their Raft log.
    public List<String> stalled() {
        return all().stream()
                .filter(NodeSummary::stalled)
                .map(this::nameOf)
                .sorted(NaturalOrder.INSTANCE)
                .toList();
    }

    private String whoIsStalled() {
        List<String> stalled = stalled();
        return stalled.isEmpty()
                ? ""
                : " (" + String.join(", ", stalled) + " cannot write the Raft log)";
    }

    /// Those of these machines that are nodes.
    public List<NodeSummary> nodesOf(Set<String> machines) {
        return nodes().orElse(List.of()).stream()
                .filter(node -> machines.contains(nameOf(node)))
                .toList();
    }

    private boolean isLostWithout(Set<String> machines) {
        boolean any = all().stream().anyMatch(node -> machines.contains(nameOf(node)));
        return any && answeringWithout(machines) * 2 <= all().size();
    }

    private long answeringWithout(Set<String> machines) {
        return all().stream()
                .filter(NodeSummary::votes)
                .filter(node -> !machines.contains(nameOf(node)))
                .count();
    }

    private List<NodeSummary> all() {
        return nodes().orElse(List.of()).stream().filter(NodeSummary::manager).toList();
    }

    private Optional<NodeSummary> manager(String machine) {
        return mapping.flatMap(nodes -> nodes.find(machine)).filter(NodeSummary::manager);
    }
}
