package belt.operations.access.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import belt.model.state.HostCertificate;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RouteCertificateTest {
    @ParameterizedTest
    @CsvSource({
        "true,31,''",
        "true,10,expires soon",
        "true,0,expired",
        "false,10,''",
        "false,2,expires soon"
    })
    void warnsUnlessTheLeaderWillRenewInTime(boolean own, int daysLeft, String problem) {
        Instant end = Instant.EPOCH.plus(Duration.ofDays(daysLeft));
        var certificate =
                new HostCertificate(
                        "a.test",
                        own
                                ? new HostCertificate.Supplied("chain", "key")
                                : new HostCertificate.Issued("https://ca.test"),
                        end,
                        end.minus(Duration.ofDays(5)));
        assertThat(CertificateStatus.ofRoute(certificate, Instant.EPOCH).problem())
                .isEqualTo(problem);
    }
}
