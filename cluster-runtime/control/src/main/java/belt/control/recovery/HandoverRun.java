package belt.control.recovery;

import static belt.model.backup.VolumeHandover.STEP_TIMEOUT;

import belt.control.ops.ClaimOps;
import belt.control.volume.VolumeOrders;
import belt.core.Durations;
import belt.model.Availability;
import belt.model.ClaimChange;
import belt.model.DiskOrder;
import belt.model.DiskOrder.Kind;
import belt.model.LocalVolume;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.NodeState;
import belt.model.ProjectMount;
import belt.model.Service;
import belt.model.ServiceSpec;
import belt.model.StoredResource;
import belt.model.VolumeClaim;
import belt.model.VolumeIdentity;
import belt.model.backup.PowerOff;
import belt.model.backup.VolumeHandover;
import belt.model.backup.VolumeHandover.Cause;
import belt.model.backup.VolumeHandover.Part;
import belt.model.backup.VolumeHandover.State;
import belt.store.Action;
import belt.store.ChangeAuthor;
import belt.store.View;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/// Decides the next transaction of a handover. Each one expects the version of the resource, so a commit and a failure exclude each other.
///
/// @param stored the resource that contains the handover
/// @param ledSince when this manager began to lead. Time without a leader counts toward no timeout
record HandoverRun(
        View view, StoredResource stored, VolumeHandover handover, Instant now, Instant ledSince) {
    /// How long an attending command may be silent. With the interval of the loop, that makes a minute.
    private static final Duration LEASE = Duration.ofSeconds(55);

    /// Unless a backup's timeout is longer. A retained copy may have to be copied to the file system of an adopted path.
    private static final Duration STAGING_TIMEOUT = Duration.ofHours(1);

    /// After this time, the target is asked why it has not activated its copies.
    private static final Duration ACTIVATION_NOTICE = Duration.ofSeconds(10);

    /// The result of an order that the leader no longer waits for.
    private static final String ABANDONED = "the node has not responded";

    static boolean isUp(View view, NodeId id) {
        return view.node(id).filter(node -> node.status().state() != NodeState.DOWN).isPresent();
    }

    /// Empty while it waits, and after its end.
    List<Action> next() {
        if (handover.isUndecided()) {
            List<Action> failure = failIfHopeless();
            if (!failure.isEmpty()) {
                return failure;
            }
        }
        return switch (handover.state()) {
            case FETCHING -> fetch();
            case STOPPING -> awaitStop();
            case PRECOPYING, COPYING -> List.of();
            case PRECOPIED -> stop(handover);
            case COPIED -> check();
            case CHECKING, REPLACING -> awaitOrders();
            case ACTIVATING -> awaitActivation();
            case COMMITTED, FAILED -> dropHopelessOrders();
        };
    }

    private List<Action> failIfHopeless() {
        if (handover.cause() == Cause.CANCELED) {
            return fail(Cause.CANCELED, "it was canceled");
        }
        PowerOff confirmation = handover.confirmation();
        Optional<String> obstacle =
                confirmation == null
                        ? findRequestObstacle()
                        : new RecoveryTerms(view, handover, confirmation).findViolation();
        if (obstacle.isPresent()) {
            return fail(Cause.OTHER, obstacle.get());
        }
        if (!mustAwaitTarget() && !isUp(view, handover.target())) {
            return fail(Cause.OTHER, "the target node is not available");
        }
        return held().findChange()
                .filter(_ -> !handover.isRecovery())
                .map(change -> fail(Cause.IN_USE, change))
                .orElse(List.of());
    }

    /// A node that is replacing its own paths must finish that before its tasks start again.
    private boolean mustAwaitTarget() {
        return handover.state() == State.REPLACING
                && view.node(handover.target()).isPresent()
                && handover.parts().stream()
                        .anyMatch(part -> handover.target().equals(part.holder()));
    }

    private Optional<String> findRequestObstacle() {
        if (VolumeOrders.isFromBackup(view, handover)) {
            return Optional.of("the cluster was restored from a backup");
        }
        if (handover.awaitsCommand() && hasPassed(LEASE, stored.meta().updatedAt())) {
            return Optional.of("the command that copies the data has stopped responding");
        }
        return Stream.concat(
                        Stream.of(handover.target()),
                        handover.parts().stream().flatMap(part -> Stream.ofNullable(part.holder())))
                .filter(node -> isUp(view, node) && !takesOrders(node))
                .findFirst()
                .map(node -> "node " + nameOf(node) + " needs belt upgrade");
    }

    private List<Action> fetch() {
        PowerOff confirmation = handover.confirmation();
        if (confirmation != null) {
            var terms = new RecoveryTerms(view, handover, confirmation);
            return fetch(terms.sources(), fetched -> recover(fetched, terms));
        }
        var sources = new ArrayList<SnapshotJobs.Source>();
        for (Part part : handover.parts()) {
            if (part.snapshot() != null) {
                Optional<ServiceSpec> job =
                        view.serviceByName(part.job())
                                .map(Service::spec)
                                .filter(spec -> spec.backup().isPresent());
                if (job.isEmpty()) {
                    return fail(Cause.DOWNLOAD, "the backup job " + part.job() + " was removed");
                }
                sources.add(new SnapshotJobs.Source(part, job.get()));
            }
        }
        // The tasks keep writing without a leader, so that time counts here.
        Duration limit = stagingTimeout(sources).plus(STEP_TIMEOUT);
        if (!now.isBefore(stored.meta().createdAt().plus(limit))) {
            return fail(
                    sources.isEmpty() ? Cause.OTHER : Cause.DOWNLOAD,
                    "the new copy was not ready on %s within %s"
                            .formatted(nameOf(handover.target()), Durations.text(limit)));
        }
        return fetch(sources, this::restage);
    }

    private static Duration stagingTimeout(List<SnapshotJobs.Source> sources) {
        return sources.stream()
                .map(source -> source.job().backup().orElseThrow().timeout())
                .filter(timeout -> timeout.compareTo(STAGING_TIMEOUT) > 0)
                .max(Comparator.naturalOrder())
                .orElse(STAGING_TIMEOUT);
    }

    private List<Action> restage(VolumeHandover fetched) {
        List<Part> retained =
                fetched.parts().stream().filter(part -> !part.retained().isEmpty()).toList();
        if (!retained.isEmpty() && fetched.orders().isEmpty()) {
            return put(orderOnTarget(fetched, Kind.RESTAGE, retained));
        }
        List<Action> failure = failAfterFailedOrder();
        if (!failure.isEmpty() || !fetched.openOrders().isEmpty()) {
            return failure;
        }
        // What the tasks write during a download must not be left to the final copy.
        return fetched.origin().attended() && fetched.hasSnapshots()
                ? put(fetched.withState(State.PRECOPYING))
                : stop(fetched);
    }

    private List<Action> stop(VolumeHandover staged) {
        return concat(held().take(), put(staged.stopping(now)));
    }

    /// @param then decides the step after the download
    private List<Action> fetch(
            List<SnapshotJobs.Source> sources, Function<VolumeHandover, List<Action>> then) {
        Node target = view.node(handover.target()).orElseThrow();
        if (!sources.isEmpty() || handover.isRecovery()) {
            if (target.spec().availability() != Availability.ACTIVE) {
                return fail(Cause.OTHER, "the target node is not available");
            }
            if (!SnapshotJobs.canRunOn(target)
                    || !view.managers().stream().allMatch(SnapshotJobs::canRunOn)) {
                return fail(Cause.OTHER, "the target node or a manager needs belt upgrade");
            }
        }
        return switch (new SnapshotJobs(view, handover).status(sources)) {
            case SnapshotJobs.Status.Missing(var creation) -> creation;
            // A recovery can wait: its tasks write nothing meanwhile.
            case SnapshotJobs.Status.Pending(var since, var reason) ->
                    !handover.isRecovery() && hasPassed(STEP_TIMEOUT, since)
                            ? fail(
                                    Cause.DOWNLOAD,
                                    "the download has not started on %s: %s"
                                            .formatted(nameOf(target.id()), reason))
                            : List.of();
            case SnapshotJobs.Status.Running() -> List.of();
            case SnapshotJobs.Status.Failed(var reason) ->
                    fail(Cause.DOWNLOAD, nameOf(target.id()) + ": " + reason);
            case SnapshotJobs.Status.Complete(var copies) -> then.apply(withCopies(copies));
        };
    }

    private VolumeHandover withCopies(Map<String, VolumeIdentity> further) {
        var all = new HashMap<>(handover.copies());
        all.putAll(further);
        return handover.withCopies(all);
    }

    /// Waits while another handover holds a claim.
    private List<Action> recover(VolumeHandover fetched, RecoveryTerms terms) {
        return fetched.volumes().stream().anyMatch(each -> view.claim(each).orElseThrow().moving())
                ? List.of()
                : concat(
                        terms.requireUnchanged(),
                        changeClaims(fetched),
                        put(fetched.withState(State.COMMITTED)));
    }

    private List<Action> awaitStop() {
        List<Action> stops = held().stopTasks();
        if (!stops.isEmpty()) {
            return stops; // of a task that was placed just before the hold
        }
        Optional<String> busy = held().findBusy();
        if (busy.isEmpty()) {
            return handover.origin().attended() ? put(handover.withState(State.COPYING)) : check();
        }
        return hasPassed(
                        STEP_TIMEOUT.plus(held().stopGracePeriod()),
                        Objects.requireNonNull(handover.stoppedAt()))
                ? fail(Cause.IN_USE, "the tasks of volume " + busy.get() + " have not stopped")
                : List.of();
    }

    /// The store knows neither containers outside of tasks, nor those that have outlived their task.
    private List<Action> check() {
        NodeId target = handover.target();
        VolumeHandover next = handover.withState(State.CHECKING);
        for (Part part : handover.parts()) {
            NodeId holder = part.holder();
            VolumeIdentity copy = handover.copies().get(part.volume());
            if (holder != null && isUp(view, holder)) {
                List<String> services =
                        held().services(part.volume()).map(ServiceSpec::name).sorted().toList();
                next =
                        next.ordering(
                                Kind.CHECK_UNUSED,
                                holder,
                                part,
                                target.equals(holder) ? copy : null,
                                services);
            }
            if (copy != null && !target.equals(holder)) {
                next = next.ordering(Kind.CHECK_UNUSED, target, part, copy, List.of());
            }
            if (!part.retained().isEmpty()) { // again, because it may have been removed
                next = next.ordering(Kind.RESTAGE, target, part, copy, List.of());
            }
        }
        return put(next);
    }

    private List<Action> awaitOrders() {
        List<Action> failure = failAfterFailedOrder();
        if (!failure.isEmpty()) {
            return failure;
        }
        DiskOrder open =
                handover.openOrders().stream()
                        .filter(order -> !isExcused(order))
                        .findFirst()
                        .orElse(null);
        if (open == null) {
            return replaceNextPath();
        }
        if (mustAwaitTarget() || !hasPassed(STEP_TIMEOUT, stored.meta().updatedAt())) {
            return List.of();
        }
        return open.kind() == Kind.CHECK_UNUSED
                ? fail(
                        Cause.IN_USE,
                        "%s has not confirmed that no container uses volume %s"
                                .formatted(nameOf(open.node()), open.volume()))
                : fail(
                        Cause.OTHER,
                        "%s has not put the new copy of volume %s in place"
                                .formatted(nameOf(open.node()), open.volume()));
    }

    /// Empty if no order has failed.
    private List<Action> failAfterFailedOrder() {
        for (DiskOrder order : handover.orders()) {
            if (order.done() && !order.succeeded() && !isExcused(order)) {
                return fail(
                        order.kind() == Kind.CHECK_UNUSED ? Cause.IN_USE : Cause.OTHER,
                        nameOf(order.node()) + ": " + order.error());
            }
        }
        return List.of();
    }

    /// A previous node that has gone down does not prevent the handover. It keeps its copy in place.
    private boolean isExcused(DiskOrder order) {
        return !order.node().equals(handover.target())
                && (order.done() ? order.error().equals(ABANDONED) : !isUp(view, order.node()));
    }

    /// One at a time, so that a failure leaves the remaining paths alone.
    private List<Action> replaceNextPath() {
        for (Part path : restoredPaths()) {
            if (handover.findOrder(Kind.REPLACE_PATH, handover.target(), path.volume()).isEmpty()) {
                return put(
                        orderOnTarget(
                                withoutOpenOrders(handover).withState(State.REPLACING),
                                Kind.REPLACE_PATH,
                                List.of(path)));
            }
        }
        return commit();
    }

    private List<Part> restoredPaths() {
        return handover.parts().stream()
                .filter(part -> ProjectMount.isNodePath(part.volume()))
                .filter(part -> handover.copies().containsKey(part.volume()))
                .toList();
    }

    private List<Action> commit() {
        VolumeHandover next =
                withoutOpenOrders(handover)
                        .withParts(handover.parts().stream().map(this::withPresentCopy).toList())
                        .withState(
                                claimedCopies(handover).isEmpty()
                                        ? State.COMMITTED
                                        : State.ACTIVATING);

        var author = new ChangeAuthor(handover.origin().who(), handover.origin().command());
        return concat(
                changeClaims(handover),
                List.of(ClaimOps.historyOf(handover.volumes(), author)),
                put(orderOnTarget(next, Kind.DISCARD, restoredPaths())));
    }

    /// A claim that is not confirmed does not say which identity is on the disk.
    private Part withPresentCopy(Part part) {
        return view.claim(part.volume())
                .map(claim ->
                        part.replacing(
                                claim.identity() != null && !claim.adopting()
                                        ? claim.identity()
                                        : findReported(claim.node(), part.volume()).orElse(null)))
                .orElse(part);
    }

    private List<Action> changeClaims(VolumeHandover ready) {
        Map<String, VolumeIdentity> copies = claimedCopies(ready);
        return ready.volumes().stream()
                .map(volume ->
                        new ClaimChange(
                                volume,
                                view.claim(volume).map(claim -> claim.meta().version()).orElse(0L),
                                ready.target(),
                                copies.get(volume),
                                !copies.containsKey(volume)))
                .flatMap(change -> ClaimOps.actions(view, change))
                .toList();
    }

    /// Without the copies of node paths, which claims cannot name.
    private static Map<String, VolumeIdentity> claimedCopies(VolumeHandover ready) {
        var copies = new TreeMap<>(ready.copies());
        copies.keySet().removeIf(ProjectMount::isNodePath);
        return copies;
    }

    /// Until the target has reported the new copies, the previous ones stay in place, where they do not expire.
    private List<Action> awaitActivation() {
        NodeId target = handover.target();
        VolumeHandover done = handover.withState(State.COMMITTED);
        var waiting = new ArrayList<String>();
        for (Map.Entry<String, VolumeIdentity> copy : claimedCopies(handover).entrySet()) {
            if (findReported(target, copy.getKey()).equals(Optional.of(copy.getValue()))) {
                continue;
            }
            if (view.node(target).isEmpty() || !isClaimed(copy.getKey())) {
                return put(
                        done.withProblem(
                                Cause.IN_USE,
                                "the claim on volume %s or its node was changed before the new copy was activated"
                                        .formatted(copy.getKey())));
            }
            waiting.add(copy.getKey());
        }
        if (!waiting.isEmpty()) {
            return askForObstacles(waiting);
        }
        for (Part part : handover.parts()) {
            NodeId holder = part.holder();
            if (holder != null && mayRetire(part, holder)) {
                done = done.ordering(Kind.RETIRE, holder, part, part.replaced(), List.of());
            }
        }
        return put(done);
    }

    /// The answers only inform the operator: the node keeps trying.
    private List<Action> askForObstacles(List<String> inactive) {
        List<Part> unasked =
                handover.parts().stream()
                        .filter(part -> inactive.contains(part.volume()))
                        .filter(part ->
                                handover.findOrder(
                                                Kind.CHECK_ACTIVE, handover.target(), part.volume())
                                        .isEmpty())
                        .toList();
        return unasked.isEmpty() || !hasPassed(ACTIVATION_NOTICE, stored.meta().updatedAt())
                ? List.of()
                : put(orderOnTarget(handover, Kind.CHECK_ACTIVE, unasked));
    }

    private boolean isClaimed(String volume) {
        return view.claim(volume)
                .map(VolumeClaim::identity)
                .filter(identity -> identity.equals(handover.copies().get(volume)))
                .isPresent();
    }

    /// A node that was not seen idle may have writes that exist nowhere else. Another handover may be about to return to the copy.
    private boolean mayRetire(Part part, NodeId holder) {
        return !holder.equals(handover.target())
                && isClaimed(part.volume())
                && handover.findOrder(Kind.CHECK_UNUSED, holder, part.volume())
                        .filter(DiskOrder::succeeded)
                        .isPresent()
                && view.resources(VolumeHandover.KIND).stream()
                        .map(VolumeHandover.KIND::decode)
                        .noneMatch(other -> other.reserves(part.volume()));
    }

    /// What is not cleaned up stays on its node, which is safe.
    private List<Action> dropHopelessOrders() {
        List<DiskOrder.Result> dropped =
                handover.openOrders().stream()
                        .filter(order ->
                                !isUp(view, order.node())
                                        || !takesOrders(order.node())
                                        || VolumeOrders.isFromBackup(view, handover)
                                        || hasPassed(STEP_TIMEOUT, stored.meta().updatedAt()))
                        .map(order -> new DiskOrder.Result(order.id(), ABANDONED))
                        .toList();
        return dropped.isEmpty() ? List.of() : put(handover.withResults(dropped));
    }

    /// Lets the tasks start again where they were, stops the downloads, and has the target delete what was staged.
    private List<Action> fail(Cause cause, String reason) {
        var jobs = new SnapshotJobs(view, handover);
        VolumeHandover failed =
                withoutOpenOrders(
                                handover.state() == State.FETCHING
                                        ? withCopies(jobs.begun())
                                        : handover)
                        .withState(State.FAILED)
                        .withProblem(cause, reason);
        List<Part> staged =
                failed.parts().stream()
                        .filter(part -> failed.copies().containsKey(part.volume()))
                        .toList();
        return concat(
                held().release(), jobs.remove(), put(orderOnTarget(failed, Kind.DISCARD, staged)));
    }

    private static VolumeHandover orderOnTarget(VolumeHandover base, Kind kind, List<Part> parts) {
        VolumeHandover next = base;
        for (Part part : parts) {
            next =
                    next.ordering(
                            kind, base.target(), part, base.copies().get(part.volume()), List.of());
        }
        return next;
    }

    private static VolumeHandover withoutOpenOrders(VolumeHandover base) {
        return base.withResults(
                base.openOrders().stream()
                        .map(order -> new DiskOrder.Result(order.id(), ABANDONED))
                        .toList());
    }

    private Optional<VolumeIdentity> findReported(NodeId node, String volume) {
        return Optional.ofNullable(view.copies(volume).get(node)).map(LocalVolume::identity);
    }

    private boolean takesOrders(NodeId id) {
        return view.node(id).filter(node -> node.description().knowsHandovers()).isPresent();
    }

    private String nameOf(NodeId id) {
        return view.node(id).map(node -> node.description().hostname()).orElse(id.value());
    }

    private boolean hasPassed(Duration time, Instant since) {
        return !now.isBefore((since.isAfter(ledSince) ? since : ledSince).plus(time));
    }

    private HeldClaims held() {
        return new HeldClaims(view, handover);
    }

    private List<Action> put(VolumeHandover changed) {
        return List.of(
                new Action.PutResource(
                        VolumeHandover.KIND.encode(stored.name(), changed),
                        stored.meta().version()));
    }

    private static List<Action> concat(List<Action> first, List<Action> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    private static List<Action> concat(
            List<Action> first, List<Action> second, List<Action> third) {
        return concat(concat(first, second), third);
    }
}
