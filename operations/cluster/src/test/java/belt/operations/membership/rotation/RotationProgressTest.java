package belt.operations.membership.rotation;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.Secret;
import belt.operations.workspace.cluster.StagedKeys;
import belt.operations.workspace.state.Access;
import belt.operations.workspace.state.ClusterState;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RotationProgressTest {
    @TempDir private Path folder;
    private Instant now = Instant.parse("2027-01-01T00:00:00Z");

    private RotationProgress progress() {
        return new RotationProgress(new ClusterState(folder, Access.READ_WRITE), () -> now);
    }

    @Test
    void skipsFinishedKeysOnlyWhenARecentRotationIsContinued() {
        progress().begin(select(Set.of(KeyKind.SSH, KeyKind.OPERATOR_CA)));
        progress().finish(KeyKind.SSH, true);

        assertThat(progress().command())
                .isEqualTo("belt cluster rotate-keys operator-ca operators");
        assertThat(select(Set.of())).contains(KeyKind.LOG).doesNotContain(KeyKind.SSH);
        assertThat(select(Set.of(KeyKind.SSH))).containsExactly(KeyKind.SSH);
        now = now.plus(Duration.ofDays(2));
        assertThat(select(Set.of())).containsExactly(KeyKind.values());
    }

    @Test
    void keepsAStagedKeyUntilItsRotationIsFinished() {
        assertThat(stage("first")).isEqualTo("first");
        now = now.plus(Duration.ofDays(400));
        assertThat(stage("second")).isEqualTo("first");
        progress().finish(KeyKind.SSH, true);
        assertThat(progress().cluster().filesBelow("rotation", 2)).isEmpty();
        assertThat(stage("third")).isEqualTo("third");
    }

    @Test
    void catchesUpUnlessNewKeysAreWanted() {
        progress().begin(select(Set.of()));
        for (KeyKind kind : KeyKind.values()) {
            progress().finish(kind, kind != KeyKind.OPERATOR_CA);
        }
        var catchUp =
                new RotationProgress.Selection(
                        Set.of(KeyKind.OPERATOR_CA), Set.of(KeyKind.OPERATOR_CA));
        assertThat(progress().select(Set.of(), KeyRotation.Mode.AUTOMATIC)).isEqualTo(catchUp);
        assertThat(progress().select(Set.of(), KeyRotation.Mode.RESTART).replaced())
                .contains(KeyKind.values());

        now = now.plus(Duration.ofDays(2));
        assertThat(progress().select(Set.of(), KeyRotation.Mode.RESUME)).isEqualTo(catchUp);
        assertThat(progress().select(Set.of(), KeyRotation.Mode.AUTOMATIC).replaced())
                .contains(KeyKind.values());
    }

    @Test
    void rotatingOneKeyDoesNotMakeTheOthersRecent() {
        progress().begin(select(Set.of()));
        for (KeyKind kind : KeyKind.values()) {
            progress().finish(kind, kind != KeyKind.SSH);
        }
        for (int i = 0; i < 3; i++) {
            now = now.plus(Duration.ofHours(20));
            progress().begin(Set.of(KeyKind.JOIN_TOKENS));
            progress().finish(KeyKind.JOIN_TOKENS, true);
        }

        assertThat(progress().select(Set.of(), KeyRotation.Mode.AUTOMATIC).replaced())
                .contains(KeyKind.SSH, KeyKind.OPERATOR_CA, KeyKind.NODE_CA);
        assertThat(progress().select(Set.of(), KeyRotation.Mode.RESUME).catchingUp())
                .containsExactly(KeyKind.SSH);
    }

    @Test
    void keepsOldKeysOnlyWhileAMachineMayNeedThem() {
        rotate("first");
        assertThat(rotate("second", "a")).containsExactly("first");
        assertThat(rotate("third", "a", "b")).containsExactly("second", "first");
        assertThat(rotate("fourth", "b")).containsExactly("third", "second");
        assertThat(rotate("fifth")).isEmpty();
    }

    private List<String> rotate(String key, String... missed) {
        assertThat(stage(key)).isEqualTo(key);
        StagedKeys staged = StagedKeys.ssh(progress().cluster());
        staged.activate();
        staged.recordMissed(Set.of(missed));
        progress().finish(KeyKind.SSH, missed.length == 0);
        return staged.retained().stream().map(StagedKeys.Pair::publicText).toList();
    }

    private Set<KeyKind> select(Set<KeyKind> named) {
        return progress().select(named, KeyRotation.Mode.AUTOMATIC).all();
    }

    private String stage(String key) {
        progress().begin(Set.of(KeyKind.SSH));
        return StagedKeys.ssh(progress().cluster())
                .stage(() -> new StagedKeys.Pair(key, Secret.of(key)), _ -> Optional.empty())
                .publicText();
    }
}
