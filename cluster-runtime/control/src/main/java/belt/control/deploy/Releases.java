package belt.control.deploy;

import belt.core.StackLabel;
import belt.model.Deployment;
import belt.model.Edit;
import belt.model.PastChange;
import belt.model.Revision;
import belt.model.Service;
import belt.model.ServiceSpec;
import belt.model.deploy.DeploymentKind;
import belt.model.deploy.DeploymentState;
import belt.model.deploy.request.DeploymentRequest;
import belt.model.deploy.request.DeploymentStep;
import belt.model.state.DataSnapshot;
import belt.model.state.ReleaseLog;
import belt.model.state.StackReleases;
import belt.store.Action;
import belt.store.View;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// The actions with which deployments change a stack's releases and its history.
record Releases(View view, String stack) {
    /// Leaves room for the deployment's state in the same entry of the log.
    private static final int MAX_BYTES = 900_000;

    private static final int MAX_TOTAL_BYTES = 16 << 20;

    Optional<StackReleases> find() {
        return view.find(StackReleases.KIND, stack);
    }

    ReleaseLog log() {
        return find().map(StackReleases::log).orElse(ReleaseLog.NONE);
    }

    /// Empty if nothing changes.
    List<Action> change(UnaryOperator<StackReleases> edit) {
        return find().flatMap(stored ->
                        Optional.of(edit.apply(stored)).filter(next -> !next.equals(stored)))
                .map(changed -> replace(Optional.of(changed)))
                .orElse(List.of());
    }

    List<Action> changeLog(UnaryOperator<ReleaseLog> edit) {
        return change(stored -> stored.withLog(edit.apply(stored.log())));
    }

    /// For a successful deployment that was no release, such as the start after `compose down`. No rollback can use its snapshot, which
    /// would be kept as the first since the last release, in place of the next one.
    List<Action> discardingSnapshotOf(String deployment) {
        ReleaseLog log = log();
        return view.resource(DataSnapshot.KIND, deployment).stream()
                .filter(_ -> log.current() != 0 && log.findDeployment(deployment).isEmpty())
                .<Action>map(stored ->
                        new Action.RemoveResource(
                                stored.kind(), stored.name(), stored.meta().version()))
                .toList();
    }

    /// The releases that a client has sent, with the leader's own entries in their log. A new release gets its number here.
    StackReleases logged(StackReleases sent, String id, DeploymentState.Header header) {
        ReleaseLog stored = log();
        var log =
                new ReleaseLog(
                        Math.max(stored.last(), sent.log().last()),
                        sent.log().current(),
                        stored.entries());
        if (header.kind() != DeploymentKind.DEPLOYMENT
                || sent.currentSaved()
                || log.findDeployment(id).isPresent()) {
            return sent.withLog(log);
        }
        Instant begun = view.resource(DeploymentState.KIND, id).orElseThrow().meta().updatedAt();
        return sent.withLog(log.adding(id, header.revision(), header.who(), begun));
    }

    /// That of the release which a request deploys or restores.
    Revision revisionOf(DeploymentRequest request) {
        for (DeploymentStep step : request.steps().reversed()) {
            if (step instanceof DeploymentStep.StoreReleases(StackReleases sent) && sent != null) {
                return request.kind() == DeploymentKind.DEPLOYMENT
                        ? sent.origin().revision()
                        : log().find(sent.log().current())
                                .map(ReleaseLog.Entry::revision)
                                .orElse(Revision.NONE);
            }
        }
        return Revision.NONE;
    }

    private long version() {
        return view.resource(StackReleases.KIND, stack)
                .map(stored -> stored.meta().version())
                .orElse(0L);
    }

    /// Whether the stack is as it was when a plan was made. The autoscaler changes its services at any time, so their versions are ignored.
    boolean isAt(DeploymentRequest.Basis basis) {
        List<Service> services =
                view.services().stream()
                        .filter(service ->
                                stack.equals(service.spec().labels().get(StackLabel.NAME)))
                        .filter(service ->
                                !service.spec().labels().containsKey(ServiceSpec.ONE_OFF_LABEL))
                        .toList();
        return version() == basis.releases()
                && services.size() == basis.services().size()
                && services.stream()
                        .allMatch(service -> {
                            Long seen = basis.services().get(service.id().value());
                            return seen != null
                                    && (service.specVersion() <= seen
                                            || service.spec().autoscale().isPresent());
                        });
    }

    boolean hasRoomFor(StackReleases releases) {
        int bytes = StackReleases.KIND.encode(stack, releases).payload().length();
        long others =
                view.resources(StackReleases.KIND).stream()
                        .filter(each -> !each.name().equals(stack))
                        .mapToLong(each -> each.payload().length())
                        .sum();
        return bytes <= MAX_BYTES && others + bytes <= MAX_TOTAL_BYTES;
    }

    /// @param next empty deletes the releases
    List<Action> replace(Optional<StackReleases> next) {
        if (next.isPresent()) {
            return List.of(
                    new Action.PutResource(
                            StackReleases.KIND.encode(stack, next.get()), version()));
        }
        return version() == 0
                ? List.of()
                : List.of(new Action.RemoveResource(StackReleases.KIND.name(), stack, version()));
    }

    /// Sets whether the latest deployment has finished, if it has this ID.
    List<Action> finish(String deployment, boolean finished) {
        return find().filter(stored ->
                        !deployment.isEmpty()
                                && stored.deployment().equals(deployment)
                                && stored.finished() != finished)
                .map(stored ->
                        stored.withFinished(finished).withLog(stored.log().withFinished(finished)))
                .map(changed -> replace(Optional.of(changed)))
                .orElse(List.of());
    }

    /// The history's entry for a failed deployment, unless it has one.
    List<Action> recordFailure(Deployment deployment, String who, String command) {
        Edit entry = new Edit.OfLarge(Deployment.FAILURE, stack);
        return view.history().stream()
                        .anyMatch(each ->
                                each.edit().equals(entry)
                                        && each.deployment() != null
                                        && deployment.text().equals(each.deployment().text()))
                ? List.of()
                : List.of(
                        new Action.RecordChange(
                                new PastChange(0, Instant.EPOCH, who, command, entry, deployment)));
    }

    /// The same for an unfinished deployment whose mark is about to be replaced by another one's.
    List<Action> recordUnfinished(String successor) {
        return find().filter(
                        stored -> stored.isUnfinished() && !stored.deployment().equals(successor))
                .flatMap(stored ->
                        view.history().stream()
                                .filter(each ->
                                        each.deployment() != null
                                                && each.deployment()
                                                        .id()
                                                        .equals(stored.deployment()))
                                .findFirst())
                .map(change ->
                        recordFailure(
                                Objects.requireNonNull(change.deployment()),
                                change.author(),
                                change.command()))
                .orElse(List.of());
    }
}
