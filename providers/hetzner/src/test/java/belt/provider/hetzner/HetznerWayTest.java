package belt.provider.hetzner;

import belt.provider.MachineProvider;
import belt.provider.MachineSpec;
import belt.provider.hetzner.testkit.FakeHetzner;
import belt.provider.testkit.FakeClock;
import belt.provider.testkit.WayContract;
import java.net.URI;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;

class HetznerWayTest extends WayContract {
    private record Project(FakeHetzner fake) implements Cloud {
        @Override
        public URI endpoint() {
            return fake.endpoint();
        }

        @Override
        public Collection<?> made() {
            return fake.guests();
        }

        @Override
        public void close() {
            fake.close();
        }
    }

    @Override
    protected Cloud start(FakeClock clock, Optional<SSLContext> tls) {
        return new Project(new FakeHetzner(clock, tls));
    }

    @Override
    protected MachineProvider open(FakeClock clock, Map<String, String> environment) {
        return new HetznerType().open(HetznerBed.context("demo", folder, clock, environment));
    }

    @Override
    protected MachineSpec spec() {
        return HetznerBed.SPEC;
    }

    @Override
    protected String endpoint() {
        return "HCLOUD_ENDPOINT";
    }

    @Override
    protected String authority() {
        return "SSL_CERT_FILE";
    }
}
