package belt.daemon.config;

import static org.assertj.core.api.Assertions.assertThat;

import belt.daemon.config.OwnAddresses.Device;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AddressFollowerTest {
    @TempDir private Path directory;

    private String boot(boolean accepted, String mac, String... addresses) {
        var follower = new AddressFollower(directory.resolve("interfaces"));
        boolean moved =
                follower.update(
                        List.of("10.0.0.5"),
                        List.of(
                                new Device("docker0", "dd", List.of("10.0.0.4")),
                                new Device("eth0", mac, List.of(addresses))),
                        accepted);
        return follower.current("10.0.0.5") + (moved ? " moved" : "");
    }

    @Test
    void followsTheInterfaceThatHadTheAddress() {
        assertThat(boot(false, "aa", "10.0.0.9")).as("never had it").isEqualTo("10.0.0.5");
        boot(false, "aa", "10.0.0.5");
        assertThat(boot(false, "aa", "fd00::5")).isEqualTo("10.0.0.5");
        assertThat(boot(false, "aa", "203.0.113.7", "10.0.3.1")).isEqualTo("10.0.3.1");
        assertThat(boot(false, "aa", "10.0.0.6", "10.0.3.1")).isEqualTo("10.0.3.1");
        assertThat(boot(false, "aa", "10.0.3.1", "10.0.0.5")).isEqualTo("10.0.0.5");
    }

    @Test
    void onlyANewCardWithANewAddressIsOtherHardware() {
        boot(false, "aa", "10.0.0.5");
        assertThat(boot(false, "bb", "10.0.0.5")).isEqualTo("10.0.0.5");
        assertThat(boot(false, "cc", "10.0.0.8")).isEqualTo("10.0.0.8 moved");
        assertThat(boot(false, "cc", "10.0.0.8")).isEqualTo("10.0.0.8 moved");
        boot(true, "cc", "10.0.0.8");
        assertThat(boot(false, "cc", "10.0.0.8")).isEqualTo("10.0.0.8");
    }

    @Test
    void aResizeAfterAnAddressChangeIsTheSameMachine() {
        boot(false, "aa", "10.0.0.5");
        boot(false, "aa", "10.0.0.8");
        assertThat(boot(false, "bb", "10.0.0.8")).isEqualTo("10.0.0.8");
        assertThat(boot(false, "bb", "10.0.0.9")).isEqualTo("10.0.0.9");
    }

    @Test
    void anInterfaceThatComesUpLateIsRecognizedBeforeTheNextUpdate() {
        boot(false, "aa", "10.0.0.5");
        var follower = new AddressFollower(directory.resolve("interfaces"));
        assertThat(follower.update(List.of("10.0.0.5"), List.of(), false)).isTrue();
        assertThat(follower.hasLostCard(List.of(new Device("eth0", "aa", List.of("10.0.0.8")))))
                .isFalse();
        assertThat(follower.hasLostCard(List.of(new Device("eth0", "bb", List.of("10.0.0.5")))))
                .isFalse();
        assertThat(follower.hasLostCard(List.of(new Device("eth0", "bb", List.of("10.0.0.8")))))
                .isTrue();
    }
}
