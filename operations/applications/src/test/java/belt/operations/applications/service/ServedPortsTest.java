package belt.operations.applications.service;

import static org.assertj.core.api.Assertions.assertThat;

import belt.client.PublishedPort;
import belt.model.Healthcheck;
import belt.model.ServiceSpec;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ServedPortsTest {
    private static ServiceSpec publishing(String... ports) {
        return ServiceSpec.ofImage("web", "hello")
                .withPorts(
                        Stream.of(ports).map(each -> PublishedPort.parse(each).config()).toList());
    }

    @Test
    void oneOfTheTcpPortsHasToAcceptConnections() {
        assertThat(
                        ServedPorts.requiredTargets(
                                publishing("80:8080", "81:8080", "9229:9229@host"), true))
                .containsExactly(8080, 9229);
    }

    @Test
    void aServiceThatMayBeUsedInAnotherWayNeedsNone() {
        assertThat(ServedPorts.requiredTargets(publishing("53:53", "53:53/udp"), false)).isEmpty();
        assertThat(ServedPorts.requiredTargets(publishing("1:30000", "2:30001", "3:30002"), false))
                .isEmpty();
    }

    @Test
    void nothingHasToListenOnTheDiscardPort() {
        assertThat(ServedPorts.requiredTargets(publishing("30000:9"), false)).isEmpty();
    }

    @Test
    void aHealthCheckExcusesIdlePortsUnlessItIsDisabledOrNotTrusted() {
        Function<String, ServiceSpec> checked =
                test ->
                        publishing("9229:9229")
                                .changeContainer(each ->
                                        each.healthcheck(
                                                Healthcheck.INHERITED.withTest(List.of(test))));

        assertThat(ServedPorts.requiredTargets(checked.apply("CMD"), true)).isEmpty();
        assertThat(ServedPorts.requiredTargets(checked.apply("CMD"), false)).containsExactly(9229);
        assertThat(ServedPorts.requiredTargets(checked.apply("NONE"), true)).containsExactly(9229);
    }
}
