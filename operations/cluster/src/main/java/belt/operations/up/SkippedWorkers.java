package belt.operations.up;

import belt.core.BeltException;
import belt.core.CoreProblem;
import belt.core.NameRanges;
import belt.core.NaturalOrder;
import belt.core.Outcome;
import belt.core.ShellWords;
import belt.model.Availability;
import belt.model.Dialect;
import belt.model.ServiceVolumes;
import belt.operations.applications.relocation.Relocation;
import belt.operations.applications.stack.plan.ServiceStep;
import belt.operations.applications.stack.plan.StackPlan;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.workspace.cluster.Nodes;
import belt.operations.workspace.cluster.OutcomeSummary;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import belt.provider.MachineState;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The workers that failed while a plan was executed, and without which `up` continues. Not thread-safe.
public final class SkippedWorkers {
    private static final int MAX_DETAILS = 3;

    private static final Duration SAME_ORDER = Duration.ofMinutes(1);

    private final int total;

    /// When the newest machine that is a worker was created, by provider.
    private final Map<String, Instant> newestWorker = new HashMap<>();

    private final Map<String, Machine> existing;
    private final Set<String> optional = new HashSet<>();
    private final Set<String> joining = new HashSet<>();
    private final Map<String, Outcome.Failed<?>> failures = new TreeMap<>(NaturalOrder.INSTANCE);

    /// Managers are never skipped. Neither are new workers that may have to take over tasks or volumes, that may already have the
    /// data of a new service, or that are checked before a purchase.
    public SkippedWorkers(
            ClusterState cluster, ClusterFile file, Comparison plan, Relocation relocation) {
        total = file.names().size() + plan.currentState().made().size();
        existing = plan.currentState().machines();
        file.machines().stream()
                .filter(group -> !group.manager())
                .forEach(group -> optional.addAll(group.names()));
        plan.currentState()
                .nodes()
                .forEach((name, node) -> {
                    Machine machine = existing.get(name);
                    if (node.manager()) {
                        optional.remove(name);
                    } else if (machine != null) {
                        newestWorker.merge(
                                machine.provider(),
                                machine.createdAt(),
                                (a, b) -> a.isAfter(b) ? a : b);
                    }
                });
        boolean evicts = !relocation.reassignments().isEmpty();
        for (UpStep step : plan.steps()) {
            switch (step) {
                case UpStep.Join join -> joining.addAll(join.names());
                case UpStep.CheckServers check -> check.names().forEach(optional::remove);
                case UpStep.RemoveMachines _ -> evicts = true;
                case UpStep.SetAvailability(var names, var availability, _) ->
                        evicts |=
                                availability == Availability.DRAIN
                                        && names.stream()
                                                .anyMatch(plan.currentState().nodes()::containsKey);
                case UpStep.SetLabels(var name, var labels, var removed) -> {
                    CurrentState.PresentNode node = plan.currentState().nodes().get(name);
                    evicts |=
                            node != null
                                    && (!removed.isEmpty() || replacesValue(node.labels(), labels));
                }
                default -> {}
            }
        }
        if (evicts) {
            optional.removeAll(joining);
        } else if (createsServiceWithData(plan)) {
            for (ClusterFile.Machines group : file.machines()) {
                group.names().stream()
                        .filter(joining::contains)
                        .filter(name ->
                                Nodes.isExternal(group.provider()) || wasSetUp(cluster, plan, name))
                        .forEach(optional::remove);
            }
        }
    }

    private static boolean replacesValue(Map<String, String> before, Map<String, String> after) {
        return after.entrySet().stream()
                .anyMatch(each ->
                        !each.getValue()
                                .equals(before.getOrDefault(each.getKey(), each.getValue())));
    }

    /// Any service of a Compose project counts, because it may be adopted with the volumes that its image declares.
    private static boolean createsServiceWithData(Comparison plan) {
        return plan.servicePlans().stream()
                .flatMap(stack -> stack.steps().stream())
                .anyMatch(step ->
                        step instanceof ServiceStep.CreateService(var spec, _)
                                && (new ServiceVolumes(spec).keepsData()
                                        || spec.dialect().has(Dialect.Rule.CONTAINER_LIFECYCLE)));
    }

    /// Whether the machine could run containers before this plan. The cluster learns about their data only when it joins.
    private static boolean wasSetUp(ClusterState cluster, Comparison plan, String name) {
        return plan.currentState().machines().containsKey(name)
                && (Files.exists(cluster.serverCertificate(name))
                        || plan.currentState().provisioned().contains(name));
    }

    /// Whether so many workers are at least a tenth of the nodes.
    boolean affectsPlacement(int workers) {
        return workers * 10 >= total;
    }

    boolean maySkip(String name) {
        return optional.contains(name);
    }

    /// Whether the machine was already running when the plan was made.
    boolean wasRunning(String name) {
        Machine machine = existing.get(name);
        return machine != null && machine.state() == MachineState.ACTIVE;
    }

    /// Whether a machine of about the same age is already a worker, so that this one has had enough time to boot.
    boolean wasLeftBehind(Machine machine) {
        return joining.contains(machine.name())
                && !Nodes.isExternal(machine)
                && newestWorker
                        .getOrDefault(machine.provider(), Instant.MIN)
                        .isAfter(machine.createdAt().minus(SAME_ORDER));
    }

    /// Skips the workers that failed.
    ///
    /// @param what as for {@link OutcomeSummary#require}
    /// @throws BeltException if a required machine failed, or the file describes a new one incorrectly
    void accept(List<? extends Outcome<?>> outcomes, String what) {
        var tolerated = new ArrayList<Outcome.Failed<?>>();
        for (Outcome<?> outcome : outcomes) {
            if (outcome instanceof Outcome.Failed<?> failed) {
                if (!maySkip(failed.node())
                        || (joining.contains(failed.node())
                                && failed.problem() instanceof BeltException.InvalidInput)) {
                    OutcomeSummary.require(outcomes, what);
                }
                tolerated.add(failed);
            }
        }
        tolerated.forEach(failed -> skip(failed.node(), failed.problem()));
    }

    void skip(String name, BeltException problem) {
        failures.putIfAbsent(name, new Outcome.Failed<>(name, problem));
    }

    public Set<String> names() {
        return Collections.unmodifiableSet(failures.keySet());
    }

    public List<String> without(List<String> names) {
        return names.stream().filter(name -> !failures.containsKey(name)).toList();
    }

    /// The part of a step that is still possible. The managers can change the spec of a node that is down, but not of one that never joined.
    Optional<UpStep> narrow(UpStep step) {
        return switch (step) {
            case UpStep.Join(var names, var manager) ->
                    ifAny(without(names), rest -> new UpStep.Join(rest, manager));
            case UpStep.ConfigureEngines(var names, var before, var after) ->
                    ifAny(without(names), rest -> new UpStep.ConfigureEngines(rest, before, after));
            case UpStep.SetAvailability(var names, var availability, var declared) ->
                    ifAny(
                            members(names),
                            rest -> new UpStep.SetAvailability(rest, availability, declared));
            case UpStep.SetLabels labels -> ifAny(members(List.of(labels.name())), _ -> step);
            default -> Optional.of(step);
        };
    }

    private List<String> members(List<String> names) {
        return names.stream()
                .filter(name -> !(joining.contains(name) && failures.containsKey(name)))
                .toList();
    }

    private static Optional<UpStep> ifAny(List<String> names, Function<List<String>, UpStep> step) {
        return names.isEmpty() ? Optional.empty() : Optional.of(step.apply(names));
    }

    /// Whether the plan had nothing to do except repairs that failed.
    public boolean covers(Comparison plan) {
        return plan.stacks().stream().noneMatch(StackPlan::changes)
                && plan.steps().stream()
                        .allMatch(step ->
                                step instanceof UpStep.Repair(var names)
                                        && without(names).isEmpty());
    }

    public Map<String, List<String>> byReason() {
        var byReason = new LinkedHashMap<String, List<String>>();
        failures.forEach((name, failed) ->
                byReason.computeIfAbsent(OutcomeSummary.reason(failed), _ -> new ArrayList<>())
                        .add(name));
        return byReason;
    }

    /// @throws BeltException.PartlyFailed if any worker was skipped
    public void requireNone() {
        if (failures.isEmpty()) {
            return;
        }
        List<BeltException> problems =
                failures.values().stream().map(failed -> failed.problem()).toList();
        List<String> remedies =
                problems.stream().flatMap(each -> each.remedy().stream()).distinct().toList();
        throw new BeltException.PartlyFailed(
                        CoreProblem.NODES_FAILED,
                        "skipped " + failures.size() + " of " + total + " nodes",
                        byReason())
                .withDetail(
                        Stream.concat(
                                        Stream.of(
                                                "everything else was applied; run the command again to retry the skipped nodes"),
                                        problems.stream()
                                                .flatMap(each -> each.detail().stream())
                                                .distinct()
                                                .limit(MAX_DETAILS))
                                .collect(Collectors.joining("\n")))
                .withRemedy(
                        remedies.size() == 1
                                ? remedies.getFirst()
                                : "belt doctor "
                                        + ShellWords.quote(NameRanges.of(failures.keySet())));
    }
}
