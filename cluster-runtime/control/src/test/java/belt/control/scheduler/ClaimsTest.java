package belt.control.scheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.control.ops.ClaimOps;
import belt.control.ops.HandoverOps;
import belt.control.ops.ServiceOps;
import belt.core.BeltException;
import belt.core.ClaimLabel;
import belt.model.ClaimChange;
import belt.model.Node;
import belt.model.NodeFit;
import belt.model.NodeId;
import belt.model.ServiceId;
import belt.model.ServiceMode;
import belt.model.ServiceSpec;
import belt.model.Task;
import belt.model.TaskState;
import belt.model.VolumeClaim;
import belt.model.backup.HandoverRequest;
import belt.model.backup.VolumeHandover;
import belt.store.Action;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ClaimsTest {
    private static final Duration RESTART = Duration.ofSeconds(10);

    private final SteppedCluster cluster = new SteppedCluster();
    private final ServiceOps services =
            new ServiceOps(cluster.store, cluster.log, (_, _, _) -> List.of(), cluster.clock);
    private final List<NodeId> nodes = new ArrayList<>();

    @BeforeEach
    void threeNodes() {
        for (int i = 1; i <= 3; i++) {
            nodes.add(cluster.join(Specs.node("node" + i)).id());
        }
        cluster.lead();
        cluster.settle();
    }

    private ServiceId create(String name, long replicas, String claims) {
        ServiceId id =
                services.create(
                        new ServiceSpec(
                                name,
                                Map.of(ClaimLabel.NAME, claims),
                                Specs.task("hello"),
                                new ServiceMode.Replicated(replicas),
                                null,
                                null,
                                null));
        cluster.pass(RESTART);
        return id;
    }

    private VolumeClaim claim(String volume) {
        return cluster.store.read(view -> view.claim(volume).orElseThrow());
    }

    private List<@Nullable NodeId> places(ServiceId service) {
        cluster.pass(RESTART);
        return cluster.running(service).stream()
                .sorted(Comparator.comparingLong(Task::slot))
                .<@Nullable NodeId>map(Task::nodeId)
                .toList();
    }

    private String reason(ServiceId service) {
        return cluster.tasks(service).stream()
                .filter(task -> task.number() == 0)
                .findFirst()
                .orElseThrow()
                .status()
                .error();
    }

    private Node other(VolumeClaim claim) {
        return cluster.node(
                nodes.stream()
                        .filter(each -> !each.equals(claim.node()))
                        .findFirst()
                        .orElseThrow());
    }

    @Test
    void aTaskWaitsForItsNodeAlsoUnderAnotherLeader() {
        ServiceId db = create("db", 1, "data");
        VolumeClaim claim = claim("data");
        cluster.end(cluster.running(db).getFirst(), TaskState.FAILED);
        cluster.down(claim.node());
        cluster.pass(RESTART);
        cluster.stopLeading();
        cluster.lead();
        assertThat(places(db)).isEmpty();
        assertThat(reason(db))
                .startsWith(
                        "no suitable node (volume data is on " + claim.hostname() + ": it is down");
        assertThat(
                        cluster.store.<List<NodeFit>>read(view ->
                                PlacementReport.of(
                                        view,
                                        view.service(db).orElseThrow(),
                                        cluster.clock.instant())))
                .allMatch(fit -> !fit.obstacles().isEmpty());
        cluster.up(claim.node());
        assertThat(places(db)).containsExactly(claim.node());
    }

    @Test
    void tasksThatShareAVolumeShareANode() {
        ServiceId web = create("web", 5, "uploads");
        assertThat(places(web)).hasSize(5).containsOnly(claim("uploads").node());
    }

    @Test
    void eachSlotReturnsToItsOwnVolumeAfterTheServiceWasRemoved() {
        ServiceId first = create("db", 3, "{{.Service.Name}}-{{ .Task.Slot }}");
        List<@Nullable NodeId> before = places(first);
        assertThat(before)
                .containsExactly(claim("db-1").node(), claim("db-2").node(), claim("db-3").node())
                .doesNotHaveDuplicates();
        services.remove(first);
        create("crowd", 9, "elsewhere");
        assertThat(places(create("db", 3, "db-{{.Task.Slot}}"))).isEqualTo(before);
    }

    @Test
    void aMoveStopsTheTaskAndStartsItOnTheOtherNode() {
        ServiceId db = create("db", 1, "data");
        Node target = other(claim("data"));
        for (NodeId id : nodes) {
            Node node = cluster.node(id);
            cluster.propose(
                    new Action.DescribeNode(
                            id, Specs.upToDate(node).description(), node.status().address()));
        }
        var handovers = new HandoverOps(cluster.store, cluster.log, cluster.clock);
        var part = new VolumeHandover.Part("data", null, null, claim("data").node(), "", "");
        handovers.submit(new HandoverRequest("move", target.id(), List.of(part), Map.of(), true));
        assertThat(places(db)).isEmpty();
        assertThat(reason(db)).contains("volume data is being moved");

        handovers.signal("move", VolumeHandover.Signal.COPIED);
        cluster.down(claim("data").node()); // so that its confirmation is not needed
        assertThat(places(db)).containsExactly(target.id());
    }

    @Test
    void aHoldWithoutAHandoverEndsAndCannotBeCommitted() {
        ServiceId db = create("db", 1, "data");
        cluster.propose(new Action.PutClaim(claim("data").withMoving(true), Action.ANY_VERSION));
        VolumeClaim held = claim("data");
        assertThat(places(db)).containsExactly(held.node());
        assertThat(claim("data").moving()).isFalse();
        var commit = new ClaimChange("data", held.meta().version(), other(held).id(), null, false);
        assertThatThrownBy(() -> new ClaimOps(cluster.store, cluster.log).put(List.of(commit)))
                .isInstanceOf(BeltException.Conflict.class);
    }

    @Test
    void volumesOnTwoNodesOrOnOneThatHasLeftAreNamed() {
        cluster.propose(new Action.ClaimVolume("a", nodes.get(0)));
        cluster.propose(new Action.ClaimVolume("b", nodes.get(1)));
        ServiceId db = create("db", 1, "a,b");
        assertThat(reason(db)).contains("volume a is on node1, and volume b is on node2");
        cluster.propose(new Action.RemoveNode(nodes.get(0)));
        cluster.pass(RESTART);
        assertThat(reason(db)).contains("volume a is on node1, which has left the cluster");
    }
}
