package belt.operations.data.volume;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.Secret;
import belt.operations.data.volume.PowerCheck.Power;
import belt.provider.CreateRequest;
import belt.provider.Credentials;
import belt.provider.Machine;
import belt.provider.MachineProvider;
import belt.provider.MachineSpec;
import belt.provider.MachineState;
import belt.provider.ProviderContext;
import belt.provider.Surroundings;
import belt.provider.testkit.FakeClock;
import belt.provider.testkit.FakeCloud;
import belt.provider.testkit.FakeCloudType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Like a plugin, the provider here has only listings.
class PowerCheckTest {
    @TempDir private Path folder;
    private final FakeClock clock = new FakeClock();
    private final FakeCloud cloud = new FakeCloud(clock, FakeCloud.Limits.usual());

    private MachineProvider open() {
        var around = new Surroundings(clock, clock, Map.of(), folder.resolve("accounts"));
        return new FakeCloudType(cloud)
                .open(
                        ProviderContext.of("shop", folder, around)
                                .withCredentials(
                                        new Credentials("test", Map.of("token", Secret.of("t")))));
    }

    private Machine create(MachineProvider provider, String name) throws InterruptedException {
        var made = new ArrayList<Machine>();
        var request = CreateRequest.of(List.of(name), MachineSpec.of("small", "ssh-ed25519 AAAA"));
        provider.create(provider.plan(request).batches().getFirst(), made::add);
        clock.advance(Duration.ofMinutes(10));
        return made.getFirst();
    }

    @Test
    void aRunningMachineIsForcedOff() throws InterruptedException {
        try (MachineProvider provider = open()) {
            Machine db = create(provider, "db");
            assertThat(PowerCheck.ask(provider, db)).isEqualTo(Power.ON);
            assertThat(PowerCheck.forceOff(provider, db)).isEqualTo(Power.OFF);
        }
    }

    @Test
    void onlyARequestForTheIdProvesADeletion() throws InterruptedException {
        try (MachineProvider provider = open()) {
            Machine db = create(provider, "db");
            create(provider, "web");
            cloud.vanish("db");
            clock.advance(Duration.ofMinutes(10));
            assertThat(PowerCheck.ask(provider, db)).isEqualTo(Power.UNLISTED);
            assertThat(PowerCheck.forceOff(provider, db)).isEqualTo(Power.OFF);
        }
    }

    @Test
    void anotherAccountOrRegionProvesNoDeletion() throws InterruptedException {
        try (MachineProvider provider = open()) {
            Machine elsewhere =
                    Machine.named("db", "987654", "cloud", "shop").region("far").build();
            assertThat(PowerCheck.forceOff(provider, elsewhere)).isEqualTo(Power.UNKNOWN);
            create(provider, "web");
            assertThat(PowerCheck.forceOff(provider, elsewhere)).isEqualTo(Power.UNKNOWN);
        }
    }

    @Test
    void aStopThatHangsIsForcedButAMigrationIsNot() {
        Map.of("stopping", Power.ON, "unknown", Power.ON, "migrating", Power.UNKNOWN)
                .forEach((reason, expected) -> {
                    Machine db =
                            Machine.named("db", "7", "cloud", "shop")
                                    .state(MachineState.CHANGING, reason)
                                    .build();
                    assertThat(PowerCheck.judge(db)).as(reason).isEqualTo(expected);
                });
    }
}
