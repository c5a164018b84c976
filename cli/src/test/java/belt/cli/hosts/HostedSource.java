package belt.cli.hosts;

import belt.cli.fake.FakeHardware;
import belt.cli.fake.FakeType;
import belt.provider.MachineBuilder;
import belt.provider.ProviderSource;
import belt.provider.ProviderType;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.regex.Pattern;

/// The provider `hosted`: as `fake`, with a {@link Host} behind each machine; and `booting`, whose machines are
/// {@link Guests}. They exist only where the environment names the ports.
public final class HostedSource implements ProviderSource {
    static final String SSH_PORT = "HOSTED_SSH_PORT";
    static final String POWER_PORT = "HOSTED_POWER_PORT";

    @Override
    public Optional<ProviderType> find(String name, Map<String, String> environment) {
        String ssh = environment.get(SSH_PORT);
        String power = environment.get(POWER_PORT);
        if (ssh == null || power == null) {
            return Optional.empty();
        }
        int powerPort = Integer.parseInt(power);
        return switch (name) {
            case "hosted" ->
                    Optional.of(new FakeType(name, new Ports(Integer.parseInt(ssh), powerPort)));
            case "booting" -> Optional.of(new FakeType(name, new Booting(powerPort)));
            default -> Optional.empty();
        };
    }

    @Override
    public SequencedMap<String, Path> places(Map<String, String> environment) {
        return new LinkedHashMap<>();
    }

    private record Ports(int ssh, int power) implements FakeHardware {
        /// Not root: belt then asks its daemons and places its files by scripts, which the shell sees.
        @Override
        public void describe(MachineBuilder machine) {
            machine.ssh("admin", ssh, null);
        }

        @Override
        public boolean resizes() {
            return true;
        }

        @Override
        public void change(String verb, String machine) {
            HostPower.ask(power, verb, machine, "");
        }
    }

    private record Booting(int power) implements FakeHardware {
        private static final Pattern TICKET = Pattern.compile("SWMTKN-1-[0-9a-z]{50}-[0-9a-z]{25}");

        @Override
        public String addresses() {
            return "127.97.0.";
        }

        @Override
        public boolean readsUserData() {
            return true;
        }

        @Override
        public void boot(String machine, String userData) {
            HostPower.ask(
                    power,
                    "boot",
                    machine,
                    TICKET.matcher(userData).results().findFirst().orElseThrow().group());
        }

        @Override
        public void destroy(String machine) {
            HostPower.ask(power, "destroy", machine, "");
        }
    }
}
