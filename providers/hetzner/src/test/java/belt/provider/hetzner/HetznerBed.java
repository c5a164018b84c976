package belt.provider.hetzner;

import belt.core.Secret;
import belt.provider.Batch;
import belt.provider.CreateRequest;
import belt.provider.Credentials;
import belt.provider.Machine;
import belt.provider.MachineProvider;
import belt.provider.MachineSpec;
import belt.provider.ProviderContext;
import belt.provider.Surroundings;
import belt.provider.hetzner.testkit.FakeHetzner;
import belt.provider.testkit.FakeClock;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// A provider in front of the fake.
final class HetznerBed {
    static final MachineSpec SPEC =
            MachineSpec.of(
                    "cx23",
                    "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIGZvb2Zvb2Zvb2Zvb2Zvb2Zvb2Zvb2Zv belt");

    private HetznerBed() {}

    static ProviderContext context(
            String cluster, Path folder, FakeClock clock, Map<String, String> environment) {
        return ProviderContext.of(
                        cluster,
                        folder,
                        new Surroundings(clock, clock, environment, folder.resolve("accounts")))
                .withCredentials(
                        new Credentials(
                                "test", Map.of(Settings.TOKEN, Secret.of(FakeHetzner.TOKEN))));
    }

    static List<Machine> create(MachineProvider provider, List<String> names)
            throws InterruptedException {
        var made = new ArrayList<Machine>();
        for (Batch batch :
                provider.prepare(provider.plan(CreateRequest.of(names, SPEC))).batches()) {
            provider.create(batch, made::add);
        }
        return made;
    }
}
