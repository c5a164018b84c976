package belt.provision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.Deadline;
import belt.core.StopRequest;
import belt.provision.facts.HostFacts;
import belt.provision.problem.ProvisionProblem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PrivateAddressWaitTest {
    private static final HostFacts PUBLIC_ONLY =
            new TestFacts().network("eth0", "eth0 203.0.113.5").build();
    private static final HostFacts ATTACHED =
            new TestFacts().network("eth0", "eth0 203.0.113.5", "eth1 10.0.0.5").build();

    private final List<String> progress = new ArrayList<>();

    private HostFacts await(String address, Duration timeout, HostFacts... readings)
            throws InterruptedException {
        return new PrivateAddressWait("web", address, Duration.ofMillis(1), StopRequest.NEVER)
                .await(List.of(readings).iterator()::next, Deadline.in(timeout), progress::add);
    }

    @Test
    void readsTheFactsUntilTheAddressAppears() throws Exception {
        assertThat(await("10.0.0.5", Duration.ofMinutes(1), PUBLIC_ONLY, PUBLIC_ONLY, ATTACHED))
                .isSameAs(ATTACHED);
        assertThat(progress).containsOnly("waiting for the private address 10.0.0.5");
    }

    @Test
    void failsIfItNeverAppears() {
        assertThatThrownBy(() -> await("10.0.0.5", Duration.ZERO, PUBLIC_ONLY))
                .hasFieldOrPropertyWithValue("code", ProvisionProblem.NO_PRIVATE_ADDRESS)
                .hasMessageContainingAll("10.0.0.5", "it has 203.0.113.5");
    }

    @Test
    void waitsOnlyForANumericAddress() throws Exception {
        assertThat(await("", Duration.ZERO, PUBLIC_ONLY)).isSameAs(PUBLIC_ONLY);
        assertThat(await("eth1", Duration.ZERO, PUBLIC_ONLY)).isSameAs(PUBLIC_ONLY);
    }
}
