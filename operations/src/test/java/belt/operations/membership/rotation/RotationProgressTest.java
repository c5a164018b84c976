package belt.operations.membership.rotation;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.Secret;
import belt.operations.workspace.cluster.StagedKeys;
import belt.operations.workspace.state.Access;
import belt.operations.workspace.state.ClusterState;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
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
        progress().begin(progress().select(Set.of(KeyKind.SSH, KeyKind.OPERATOR_CA)));
        progress().finish(KeyKind.SSH);

        assertThat(progress().command())
                .isEqualTo("belt cluster rotate-keys operator-ca operators");
        assertThat(progress().select(Set.of())).contains(KeyKind.LOG).doesNotContain(KeyKind.SSH);
        assertThat(progress().select(Set.of(KeyKind.SSH))).containsExactly(KeyKind.SSH);
        now = now.plus(Duration.ofDays(2));
        assertThat(progress().select(Set.of())).containsExactly(KeyKind.values());
    }

    @Test
    void keepsAStagedKeyUntilItsRotationIsFinished() {
        assertThat(stage("first")).isEqualTo("first");
        now = now.plus(Duration.ofDays(400));
        assertThat(stage("second")).isEqualTo("first");
        progress().finish(KeyKind.SSH);
        assertThat(progress().cluster().filesBelow("rotation", 2)).isEmpty();
        assertThat(stage("third")).isEqualTo("third");
    }

    private String stage(String key) {
        progress().begin(Set.of(KeyKind.SSH));
        return StagedKeys.ssh(progress().cluster())
                .stage(() -> new StagedKeys.Pair(key, Secret.of(key)), _ -> Optional.empty())
                .publicText();
    }
}
