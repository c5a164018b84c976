package belt.control.ops;

import static org.assertj.core.api.Assertions.assertThat;

import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.core.Bytes;
import belt.model.ClaimChange;
import belt.model.Edit;
import belt.model.FileKind;
import belt.model.FileSpec;
import belt.model.Node;
import belt.model.NodeSpec;
import belt.model.PastChange;
import belt.model.VolumeClaim;
import belt.model.VolumeIdentity;
import belt.pki.ClusterCa;
import belt.store.Action;
import belt.store.ChangeAuthor;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// What is kept about changes that somebody asked for.
class HistoryTest {
    private static final ChangeAuthor ADA = new ChangeAuthor("ada", "belt config create");

    private final SteppedCluster cluster = new SteppedCluster();
    private final FileOps files = new FileOps(cluster.store, cluster.log);

    @BeforeEach
    void begin() {
        cluster.propose(new Action.PutCluster(Specs.cluster(ClusterCa.create(cluster.clock)), 0));
    }

    private String create(String name, Map<String, String> labels) {
        return files.create(
                new FileSpec(FileKind.CONFIG, name, labels, "", Bytes.of(new byte[] {1})));
    }

    private List<PastChange> history() {
        return cluster.store.read(view -> List.copyOf(view.history()));
    }

    @Test
    void aChangeIsKeptWithItsAuthor() {
        try (var _ = ADA.begin()) {
            String id = create("motd", Map.of("a", "1"));
            files.remove(id);
        }
        create("by-the-cluster-itself", Map.of());

        assertThat(history()).extracting(PastChange::author).containsExactly("ada", "ada");
        assertThat(history()).extracting(PastChange::number).containsExactly(1L, 2L);
        assertThat(history().getLast().edit())
                .isInstanceOfSatisfying(
                        Edit.OfFile.class,
                        edit -> {
                            assertThat(edit.name()).isEqualTo("motd");
                            assertThat(edit.before()).isEqualTo(new Edit.Labels(Map.of("a", "1")));
                            assertThat(edit.after()).isNull();
                        });
    }

    @Test
    void replacingTheDataOfAVolumeIsAChangeButHoldingItsClaimIsNot() {
        Node node = cluster.join(Specs.node("w1"));
        VolumeIdentity first = VolumeIdentity.create();
        cluster.propose(new Action.PutClaim(VolumeClaim.of("data", node).withIdentity(first), 0));
        var claims = new ClaimOps(cluster.store, cluster.log);
        long version =
                cluster.store.read(view -> view.claim("data")).orElseThrow().meta().version();
        try (var _ = ADA.begin()) {

            claims.put(
                    List.of(new ClaimChange("data", version, node.id(), first.nextCopy(), false)));
        }
        assertThat(history())
                .extracting(PastChange::edit)
                .containsExactly(new Edit.OfLarge("volume", "data"));
    }

    @Test
    void aMoveOfAVolumeThatItsNodeHasNotReportedYet() {
        cluster.propose(
                new Action.PutClaim(VolumeClaim.of("data", cluster.join(Specs.node("w1"))), 0));
        Node other = cluster.join(Specs.node("w2"));
        long version =
                cluster.store.read(view -> view.claim("data")).orElseThrow().meta().version();
        try (var _ = ADA.begin()) {
            new ClaimOps(cluster.store, cluster.log)
                    .put(List.of(new ClaimChange("data", version, other.id(), null, true)));
        }
        assertThat(history())
                .extracting(PastChange::edit)
                .containsExactly(new Edit.OfLarge("volume", "data"));
    }

    @Test
    void aLargeOneWithoutItsSpecs() {
        try (var _ = ADA.begin()) {
            create("motd", Map.of("large", "x".repeat(70_000)));
        }
        assertThat(history())
                .singleElement()
                .extracting(PastChange::edit)
                .isEqualTo(new Edit.OfLarge("config", "motd"));
    }

    @Test
    void marksThatCommandsPutOnNodesAreNobodysChange() {
        Node node = cluster.join(Specs.node("w1"));
        try (var _ = ADA.begin()) {
            label(node, Map.of("belt.upgrading", "1"));
            label(node, Map.of("belt.upgrading", "1", "zone", "a"));
            label(node, Map.of("zone", "a"));
        }
        assertThat(history())
                .singleElement()
                .extracting(PastChange::edit)
                .isInstanceOfSatisfying(
                        Edit.OfNode.class,
                        edit -> {
                            assertThat(Objects.requireNonNull(edit.before()).labels()).isEmpty();
                            assertThat(Objects.requireNonNull(edit.after()).labels())
                                    .containsExactly(Map.entry("zone", "a"));
                        });
    }

    private void label(Node node, Map<String, String> labels) {
        NodeSpec spec = node.spec();
        var labelled = new NodeSpec(spec.name(), labels, spec.role(), spec.availability());
        new Commit(cluster.log, cluster.store)
                .of(new Action.SetNodeSpec(node.id(), labelled, Action.ANY_VERSION));
    }
}
