package belt.client;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.json.JsonObject;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContainerDetailsTest {
    @ParameterizedTest
    @CsvSource({
        "running,0,0,HEALTHY",
        "running,1,1,STARTING",
        "running,3,1,UNHEALTHY",
        "exited,0,0,UNHEALTHY"
    })
    void theMarkThatAPauseLeavesIsNoFailedHealthCheck(
            String status, int streak, int exitCode, ContainerDetails.Health health)
            throws Exception {
        JsonObject container =
                JsonObject.parse(
                        """
                        {"State":{"Status":"%s","Health":{"Status":"unhealthy","FailingStreak":%d,"Log":[{"ExitCode":%d}]}}}
                        """
                                .formatted(status, streak, exitCode));

        assertThat(ContainerDetails.of(container).health()).isEqualTo(health);
    }
}
