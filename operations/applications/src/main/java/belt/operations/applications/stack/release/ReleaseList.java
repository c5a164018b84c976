package belt.operations.applications.stack.release;

import belt.client.ClusterClient;
import belt.core.BeltException;
import belt.model.TypedResource;
import belt.model.deploy.DeploymentState;
import belt.model.state.DataSnapshot;
import belt.model.state.Release;
import belt.model.state.ReleaseLog;
import belt.model.state.ReturnPoint;
import belt.model.state.StackReleases;
import belt.operations.applications.stack.LiveStack;
import belt.operations.applications.stack.StackNames;
import belt.operations.applications.stack.StackProblem;
import belt.operations.applications.stack.plan.ReleaseAdvice;
import belt.operations.applications.stack.plan.ReleaseState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// The releases of a stack as an operator sees and chooses them.
public record ReleaseList(String stack, ReleaseState state) {
    public enum Status {
        CURRENT,
        EARLIER,
        DEPLOYING,
        FAILED,
        ROLLED_BACK
    }

    /// @param entry empty if the leader has no record of its deployment
    /// @param restorable whether a rollback can choose it
    /// @param data empty if its data cannot return
    public record Row(
            long number,
            Status status,
            Optional<ReleaseLog.Entry> entry,
            boolean restorable,
            Optional<ReturnPoint> data) {}

    /// The most recent first.
    public static List<Row> read(ClusterClient manager, String stack) {
        LiveStack live = LiveStack.of(manager);
        ReleaseState state = ReleaseState.read(manager, stack, live);
        if (live.of(stack).isEmpty() && state.stored().earlier().isEmpty()) {
            throw StackNames.unknown(manager, stack);
        }
        var list = new ReleaseList(stack, state);
        return list.rows(
                manager.deployments().snapshots(stack), list.findRunning(manager).isPresent());
    }

    /// The stack's latest deployment or rollback, if it is still making changes.
    Optional<DeploymentState> findRunning(ClusterClient manager) {
        StackReleases stored = state.stored();
        return stored.finished()
                ? Optional.empty()
                : manager.resources()
                        .find(DeploymentState.KIND, stored.deployment())
                        .filter(deployment -> !deployment.hasEnded());
    }

    private ReleaseLog log() {
        return state.stored().log();
    }

    private List<Row> rows(List<TypedResource<DataSnapshot>> snapshots, boolean running) {
        var numbers = new TreeSet<Long>(Comparator.reverseOrder());
        restorable().forEach(release -> numbers.add(release.number()));
        log().entries().forEach(entry -> numbers.add(entry.number()));
        numbers.add(log().current());
        numbers.remove(0L);
        return numbers.stream()
                .map(number -> {
                    boolean restorable = find(number).isPresent();
                    return new Row(
                            number,
                            status(number, running),
                            log().find(number),
                            restorable,
                            restorable
                                    ? ReturnPoint.find(log(), number, snapshots)
                                    : Optional.empty());
                })
                .toList();
    }

    private Status status(long number, boolean running) {
        ReleaseLog.Entry entry = log().find(number).orElse(null);
        if (entry != null && !entry.finished()) {
            return running && entry.deployment().equals(state.stored().deployment())
                    ? Status.DEPLOYING
                    : Status.FAILED;
        }
        if (number == log().current()) {
            return entry == null && !state.stored().finished() ? Status.FAILED : Status.CURRENT;
        }
        return find(number).isPresent() ? Status.EARLIER : Status.ROLLED_BACK;
    }

    /// The current release, unless a failure has left only a part of it.
    Optional<Release> findCurrent() {
        Release latest = state.latest();
        return state.stored().finished() && !latest.services().isEmpty()
                ? Optional.of(latest.withServices(latest.services(), state.current().stopped()))
                : Optional.empty();
    }

    /// The most recent first.
    private List<Release> restorable() {
        var releases = new ArrayList<>(state.stored().replaced().reversed());
        findCurrent()
                .filter(current ->
                        releases.stream().noneMatch(each -> each.number() == current.number()))
                .ifPresent(releases::addFirst);
        return releases;
    }

    private Optional<Release> find(long number) {
        return restorable().stream().filter(release -> release.number() == number).findFirst();
    }

    /// @param name a number of up to 6 digits, or the beginning of a commit's hash
    Release require(String name) {
        String prefix = name.toLowerCase(Locale.ROOT);
        List<Long> numbers;
        if (name.matches("[0-9]{1,6}")) {
            numbers = List.of(Long.parseLong(name));
        } else if (prefix.matches("[0-9a-f]{4,64}")) {
            numbers =
                    log().entries().stream()
                            .filter(entry -> entry.revision().commit().startsWith(prefix))
                            .map(ReleaseLog.Entry::number)
                            .toList();
        } else {
            throw listing(
                    new BeltException.InvalidInput(
                            StackProblem.UNKNOWN_RELEASE,
                            "'" + name + "' is neither the number of a release nor a commit hash"));
        }

        List<Release> found = numbers.stream().flatMap(number -> find(number).stream()).toList();
        if (found.size() == 1) {
            return found.getFirst();
        }
        if (found.size() > 1) {
            throw listing(
                    new BeltException.InvalidInput(
                            StackProblem.UNKNOWN_RELEASE,
                            "commit %s was deployed as releases %s of stack %s: choose one by its number"
                                    .formatted(
                                            name,
                                            found.stream()
                                                    .map(each -> Long.toString(each.number()))
                                                    .collect(Collectors.joining(", ")),
                                            stack)));
        }
        if (numbers.stream().anyMatch(number -> number > 0 && number <= log().last())) {
            throw listing(
                    new BeltException.Refused(
                                    StackProblem.NO_RELEASE,
                                    "release %d of stack %s is not kept"
                                            .formatted(numbers.getLast(), stack))
                            .withDetail(
                                    "it has failed, was rolled back, or is too old; deploy it from its files"));
        }
        throw listing(
                new BeltException.NotFound(
                        StackProblem.UNKNOWN_RELEASE,
                        "stack " + stack + " has no release " + name));
    }

    /// Adds the command that lists the releases.
    BeltException listing(BeltException problem) {
        return problem.withRemedy(ReleaseAdvice.command(stack, state.latest(), "--list"));
    }
}
