package belt.control.upgrade;

import belt.control.ops.UpgradeChange;
import belt.core.NaturalOrder;
import belt.model.ClusterRestore;
import belt.model.Node;
import belt.model.NodeBuild;
import belt.model.NodeBuild.Phase;
import belt.model.NodeId;
import belt.model.NodeOperations;
import belt.model.NodeState;
import belt.model.Role;
import belt.model.TypedResource;
import belt.model.state.OperationRecord;
import belt.model.upgrade.UpgradeRequest.Selection;
import belt.model.upgrade.WorkerUpgrade;
import belt.model.upgrade.WorkerUpgrade.Member;
import belt.model.upgrade.WorkerUpgrade.State;
import belt.store.Action;
import belt.store.View;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Decides the next step of one upgrade from the store. Valid only while the view may be read.
final class UpgradeStep {

    /// Keeps a transaction within the size of a log entry.
    static final int MAX_WAVE = 256;

    /// Beyond the timeout, a node needs this long to return to its previous version and to say why.
    static final Duration ROLLBACK_TIME = Duration.ofSeconds(45);

    /// A command that has not reported for this long is gone.
    private static final Duration SILENCE = Duration.ofMinutes(1);

    private static final String UNSAFE_BUNDLE = "the managers are copying the bundle";

    private final View view;
    private final String name;
    private final WorkerUpgrade upgrade;
    private final UpgradeChange change;
    private final Instant now;
    private final Instant leaderSince;

    /// @param leaderSince nodes cannot report while there is no leader, so timeouts start again with each one
    UpgradeStep(View view, TypedResource<WorkerUpgrade> stored, Instant now, Instant leaderSince) {
        this.view = view;
        this.name = stored.name();
        this.upgrade = stored.value();
        this.change = new UpgradeChange(view, stored, now);
        this.now = now;
        this.leaderSince = leaderSince;
    }

    /// @return the transaction; empty if there is nothing to do now
    List<Action> run() {
        String incarnation = view.restore().map(ClusterRestore::incarnation).orElse("");
        if (upgrade.isInForce() && !incarnation.equals(upgrade.terms().incarnation())) {
            change.stop(State.CANCELLED, "the cluster was restored from a backup");
        } else if (!upgrade.wave().isEmpty()) {
            upgrade.wave().forEach(this::follow);
        } else if (upgrade.isInForce()) {
            beginWave();
        }
        return change.actions();
    }

    private void follow(Member member) {
        Node node = view.node(member.node()).orElse(null);
        if (node == null) {
            change.release(member);
            return;
        }
        NodeBuild build = node.description().installed();
        Phase phase = build.phaseIn(name);
        if (upgrade.digests().contains(build.settledDigest())) {
            change.succeed(member);
        } else if (phase == Phase.FAILED) {
            change.fail(member, build.error());
        } else if (phase == Phase.DONE) {
            change.fail(member, "runs another beltd than the one that it has installed");
        } else if (isExcused(member, node, phase)) {
            change.release(member);
        } else if (isLate()) {
            change.fail(
                    member,
                    (member.restarting()
                                    ? "the new beltd did not reconnect to the leader"
                                    : "did not get the bundle")
                            + " within "
                            + upgrade.terms().timeout().toSeconds()
                            + " s");
        } else if (!member.restarting() && phase == Phase.STAGED) {
            change.restart(member, node);
        }
    }

    /// A node that goes down or is changed before its restart says nothing about the bundle. After a stop, one that returns in a trial goes back.
    private boolean isExcused(Member member, Node node, Phase phase) {
        if (!member.restarting()) {
            return !change.isInForce() || !isPending(node);
        }
        return !change.isInForce()
                && (node.status().state() == NodeState.DOWN || phase == Phase.IDLE);
    }

    private boolean isLate() {
        Instant since = Collections.max(List.of(upgrade.progressAt(), leaderSince));
        return now.isAfter(since.plus(upgrade.terms().timeout()).plus(ROLLBACK_TIME));
    }

    /// Whether it is a worker that no command is changing.
    private static boolean isAvailable(Node node) {
        NodeOperations operations = node.spec().operations();
        return node.role() == Role.WORKER
                && node.spec().role() == Role.WORKER
                && !operations.interruptsNode()
                && operations.retirement() == null;
    }

    private void beginWave() {
        Optional<Set<NodeId>> selection =
                view.find(Selection.KIND, name).map(each -> Set.copyOf(each.nodes()));
        Set<NodeId> failed =
                upgrade.failed().stream().map(Member::node).collect(Collectors.toSet());
        List<Node> pending =
                view.nodes().stream()
                        .filter(node -> isPending(node) && !failed.contains(node.id()))
                        .filter(node -> selection.isEmpty() || selection.get().contains(node.id()))
                        .toList();
        List<Node> ready =
                pending.stream().filter(node -> node.status().state() == NodeState.READY).toList();
        if (ready.isEmpty()) {
            if (upgrade.standing()) {
                change.setWaiting("");
            } else if (pending.isEmpty()) { // a new leader has not heard from the others yet
                change.complete(selection.isEmpty());
            }
            return;
        }
        Optional<String> obstacle = findObstacle();
        if (obstacle.isEmpty()) {
            int size =
                    Math.min(
                            MAX_WAVE,
                            Math.min(
                                    ready.size(),
                                    upgrade.terms().pace().nextSize(upgrade.upgraded())));
            change.beginWave(inOrder(ready).subList(0, size), ready.size() - size);
        } else if (obstacle.get().equals(UNSAFE_BUNDLE)
                && upgrade.note().equals(UNSAFE_BUNDLE)
                && isLate()) {
            change.stop(State.FAILED, "the managers could not copy the bundle from each other");
        } else {
            change.setWaiting(obstacle.get());
        }
    }

    /// A node that has been through this upgrade, and runs a replaced build again, was given it on purpose.
    private boolean isPending(Node node) {
        NodeBuild build = node.description().installed();
        return node.status().state() != NodeState.DOWN
                && upgrade.terms().replaced().contains(build.settledDigest())
                && build.phaseIn(name) != Phase.DONE
                && isAvailable(node)
                && upgrade.findBundle(node).isPresent();
    }

    /// A build may fail on only one architecture or site, so one node of each goes early.
    private List<Node> inOrder(List<Node> ready) {
        var tried = new HashSet<List<Object>>();
        view.nodes().stream()
                .filter(node -> node.description().installed().phaseIn(name) == Phase.DONE)
                .forEach(node -> tried.add(kindOf(node)));
        var pioneers = new ArrayList<Node>();
        var others = new ArrayList<Node>();
        ready.stream()
                .sorted(
                        Comparator.comparing(
                                node -> node.description().hostname(), NaturalOrder.INSTANCE))
                .forEachOrdered(node -> (tried.add(kindOf(node)) ? pioneers : others).add(node));
        pioneers.addAll(others);
        return pioneers;
    }

    private static List<Object> kindOf(Node node) {
        return List.of(node.description().platform(), node.description().site());
    }

    private Optional<String> findObstacle() {
        for (TypedResource<WorkerUpgrade> other : UpgradeChange.list(view)) {
            if (other.value().isBusy() && !other.name().equals(name)) {
                return Optional.of(
                        "the workers are being upgraded by "
                                + WorkerUpgrade.operationId(other.name()));
            }
        }
        return view.resources(OperationRecord.KIND).stream()
                .filter(each -> each.meta().updatedAt().plus(SILENCE).isAfter(now))
                .map(OperationRecord.KIND::decode)
                .filter(each ->
                        each.state().active()
                                && (upgrade.standing()
                                        || !OperationRecord.isUpgrade(each.command())))
                .map(each ->
                        "the cluster is being changed by '" + each.command() + "' of " + each.who())
                .findFirst()
                .or(() -> Optional.of(UNSAFE_BUNDLE).filter(_ -> !isReplicated()));
    }

    /// Every quorum then has a manager with the bundles.
    private boolean isReplicated() {
        long holders =
                view.managers().stream()
                        .filter(node ->
                                node.description()
                                        .installed()
                                        .kept()
                                        .containsAll(upgrade.digests()))
                        .count();
        return 2 * holders > view.managers().size();
    }
}
