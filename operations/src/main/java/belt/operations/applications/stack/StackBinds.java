package belt.operations.applications.stack;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.StackLabel;
import belt.model.ProjectMount;
import belt.operations.applications.bind.BindPlan;
import belt.operations.applications.bind.BindProblem;
import belt.operations.applications.bind.BindState;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.invocation.Risks;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Adds a {@link BindPlan} to the deployment of a stack.
///
/// @param stack with the final mounts
record StackBinds(StackSpec stack, BindPlan plan, Reporter out) {
    /// Comes after the builds, whose context may contain the directories.
    private record CreateDirectories(BindPlan plan, Reporter out) implements StackStep.Bookkeeping {
        @Override
        public void execute(StackRun run) {
            plan.createDirectories(out::warnOnce);
        }
    }

    static StackBinds of(StackSpec stack, BindState state, Reporter out) {
        BindPlan plan =
                BindPlan.of(
                        stack.name(),
                        Map.of(StackLabel.NAME, stack.name()),
                        stack.services(),
                        stack.source().binds(),
                        state);

        plan.notices().forEach(out::warnOnce);
        return new StackBinds(
                MountBackups.resolve(
                        stack.mapServices(spec -> plan.services().getOrDefault(spec.name(), spec)),
                        out),
                plan,
                out);
    }

    /// Warns about workers that are too old for shipped files.
    ///
    /// @throws BeltException.InvalidInput if a manager is too old
    void checkNodes(ClusterClient manager, Reporter out) {
        if (plan.sources().isEmpty()) {
            return;
        }
        List<NodeSummary> old =
                manager.nodes().list().stream()
                        .filter(node ->
                                node.ready()
                                        && !node.description()
                                                .features()
                                                .contains(ProjectMount.FEATURE))
                        .toList();
        String problem =
                "beltd on %s is too old for the bind mounts of %s"
                        .formatted(
                                Risks.named(old.stream().map(NodeSummary::hostname).toList()),
                                Risks.named(
                                        plan.sources().stream()
                                                .map(BindPlan.Source::path)
                                                .toList()));
        if (old.stream().anyMatch(NodeSummary::manager)) {
            throw new BeltException.InvalidInput(BindProblem.OLD_MANAGER, problem)
                    .withRemedy("belt upgrade");
        }
        if (!old.isEmpty()) {
            out.warnOnce(
                    problem + "; their services run on other nodes until you run belt upgrade");
        }
    }

    /// Adds the uploads of the files that the cluster lacks.
    StackPlan addTo(StackPlan others, ClusterClient manager) {
        return addTo(
                others,
                plan.sources().stream().allMatch(source -> source.content() == null)
                        ? Set.of()
                        : manager.images().list().stream()
                                .flatMap(image -> image.names().stream())
                                .collect(Collectors.toSet()));
    }

    /// @param stored the names of the cluster's images
    StackPlan addTo(StackPlan others, Set<String> stored) {
        Stream<StackStep> steps =
                plan.sources().stream()
                        .map(source ->
                                source.content() == null
                                                || stored.contains(source.content().image().name())
                                        ? new StackStep.Keep(
                                                "bind", source.path(), source.description())
                                        : new ImageStep.ShipFiles(
                                                source.path(),
                                                source.description(),
                                                source.content()));
        var all = new ArrayList<>(steps.toList());
        all.addAll(others.steps());
        if (!plan.directories().isEmpty()) {
            all.add(new CreateDirectories(plan, out));
        }
        return new StackPlan(others.stack(), all);
    }
}
