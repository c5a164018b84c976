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

/// The provider `hosted`: as `fake`, with a {@link Host} behind each machine. It exists only where the environment names the ports.
public final class HostedSource implements ProviderSource {
    static final String SSH_PORT = "HOSTED_SSH_PORT";
    static final String POWER_PORT = "HOSTED_POWER_PORT";

    @Override
    public Optional<ProviderType> find(String name, Map<String, String> environment) {
        String ssh = environment.get(SSH_PORT);
        String power = environment.get(POWER_PORT);
        return name.equals("hosted") && ssh != null && power != null
                ? Optional.of(
                        new FakeType(
                                name, new Ports(Integer.parseInt(ssh), Integer.parseInt(power))))
                : Optional.empty();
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
            HostPower.ask(power, verb, machine);
        }
    }
}
