package belt.control.dns;

import static org.assertj.core.api.Assertions.assertThat;

import belt.model.dns.DnsWithdrawal;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class Rfc2136Test extends DnsKeeperContract {
    @Override
    TestZone open(Path directory) throws IOException, InterruptedException {
        return new BindZone(directory);
    }

    @Test
    void aRefusedHostDoesNotAffectOthers() throws IOException {
        dns.route("locked.shop.test", HOST);
        assertThat(dns.problem("locked.shop.test")).contains("REFUSED");
        assertThat(dns.withdraw(1))
                .isEqualTo(new DnsWithdrawal.Answer(Duration.ofMinutes(1), "", false));
        assertPublished(HOST, 2, 3);
    }
}
