package belt.raft;

import static org.assertj.core.api.Assertions.assertThat;

import belt.model.ClusterId;
import belt.raft.pace.Slowness;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RatisPropertiesTest {
    @Test
    void theSlowestLeaderStillWaitsForANewManagersFirstAnswer(@TempDir Path directory) {
        RaftSettings.Elections elections = RaftSettings.Elections.DEFAULT;
        RaftSettings settings =
                TestManager.settings(new ClusterId("cluster"), directory).withElections(elections);
        var slowness = new Slowness(elections.min());
        for (int i = 0; i < 10; i++) {
            slowness.electionFailed(0);
        }

        long staging =
                RaftServerConfigKeys.stagingTimeout(
                                RatisProperties.of(settings, directory.toFile(), false))
                        .toLong(TimeUnit.MILLISECONDS);

        assertThat(Duration.ofMillis(staging).minus(slowness.stretch(elections.max())))
                .isBetween(Duration.ofSeconds(5), Duration.ofSeconds(15));
    }
}
