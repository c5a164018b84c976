package belt.operations.applications.stack.plan;

import belt.client.ClusterClient;
import belt.core.BeltException;
import belt.model.Dialect;
import belt.model.TypedResource;
import belt.model.state.DataSnapshot;
import belt.model.state.Release;
import belt.model.state.ReleaseLog;
import belt.model.state.ReturnPoint;
import belt.model.state.StackReleases;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Tells the operator how to undo a failed deployment together with its changes of data.
public final class ReleaseAdvice {
    private ReleaseAdvice() {}

    /// `belt compose rollback -p shop`, followed by options.
    public static String command(String stack, Release release, String options) {
        return release.specs().anyMatch(spec -> spec.dialect() == Dialect.COMPOSE)
                ? "belt compose rollback -p " + stack + " " + options
                : "belt stack rollback " + options + " " + stack;
    }

    /// It names the release, so that it means the same when it is run later or twice.
    public static String commandWithData(String stack, Release release) {
        return command(stack, release, "--to " + release.number() + " --with-data");
    }

    /// Has no effect unless the deployment has left the stack as it is now, and the previous release has a snapshot.
    public static void addTo(
            BeltException failure, ClusterClient manager, String stack, String deployment) {
        try {
            manager.endSnapshot();
            StackReleases releases =
                    manager.resources().find(StackReleases.KIND, stack).orElse(StackReleases.NONE);
            Release previous = releases.findPrevious().orElse(null);
            ReleaseLog log = releases.log();
            if (previous == null
                    || !releases.isUnfinished()
                    || log.findDeployment(releases.deployment()).isEmpty()) {
                return;
            }
            List<TypedResource<DataSnapshot>> snapshots = manager.deployments().snapshots(stack);
            // A retry that changes no service is not a release of its own.
            if (releases.deployment().equals(deployment)
                    || snapshots.stream().anyMatch(each -> each.name().equals(deployment))) {
                ReturnPoint.find(log, previous.number(), snapshots)
                        .ifPresent(point -> advise(failure, stack, previous, point));
            }
        } catch (BeltException e) {
            failure.addSuppressed(e);
        }
    }

    private static void advise(
            BeltException failure, String stack, Release previous, ReturnPoint point) {
        String command = commandWithData(stack, previous);
        if (failure.remedy().filter(command::equals).isPresent()) {
            return;
        }
        String effect =
                "the command below restores release %d and its data, and discards %s"
                        .formatted(previous.number(), point.describeLoss());
        failure.withDetail(
                        Stream.of(
                                        failure.detail(),
                                        failure.remedy().map("to investigate: "::concat),
                                        Optional.of(effect))
                                .flatMap(Optional::stream)
                                .collect(Collectors.joining("\n")))
                .withRemedy(command);
    }
}
