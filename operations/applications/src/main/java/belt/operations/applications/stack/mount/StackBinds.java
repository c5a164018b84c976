package belt.operations.applications.stack.mount;

import belt.client.ClusterClient;
import belt.core.StackLabel;
import belt.operations.applications.bind.BindPlan;
import belt.operations.applications.bind.BindState;
import belt.operations.applications.stack.StackSpec;
import belt.operations.applications.stack.plan.ImageStep;
import belt.operations.applications.stack.plan.StackPlan;
import belt.operations.applications.stack.plan.StackRun;
import belt.operations.applications.stack.plan.StackStep;
import belt.operations.workspace.invocation.Reporter;
import java.util.ArrayList;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Adds a {@link BindPlan} to the deployment of a stack.
///
/// @param stack with the final mounts
public record StackBinds(StackSpec stack, BindPlan plan, Reporter out) {
    /// Comes after the builds, whose context may contain the directories.
    private record CreateDirectories(BindPlan plan, Reporter out) implements StackStep.Bookkeeping {
        @Override
        public void execute(StackRun run) {
            plan.createDirectories(out::warnOnce);
        }
    }

    public static StackBinds of(StackSpec stack, BindState state, Reporter out) {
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

    /// Adds the uploads of the files that the cluster lacks.
    public StackPlan addTo(StackPlan others, ClusterClient manager) {
        return addTo(
                others,
                plan.sources().stream().allMatch(source -> source.content() == null)
                        ? Set.of()
                        : manager.images().list().stream()
                                .flatMap(image -> image.names().stream())
                                .collect(Collectors.toSet()));
    }

    /// @param stored the names of the cluster's images
    public StackPlan addTo(StackPlan others, Set<String> stored) {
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
