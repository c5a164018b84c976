package belt.control.dispatcher;

import static org.assertj.core.api.Assertions.assertThat;

import belt.api.NetworkMessage.Endpoint;
import belt.api.NetworkMessage.EndpointKey;
import belt.model.ServiceId;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ServiceHostsTest {
    private static final List<Long> NODES = LongStream.range(0, 200).boxed().toList();
    private static final LargeServices.Size SIZE = new LargeServices.Size(200, 3);

    private final ServiceHosts service = new ServiceHosts();
    private int changes;

    private static Endpoint on(long host) {
        var key = new EndpointKey("n", "t" + host);
        return new Endpoint(key, host, "", List.of(), new ServiceId("s"), List.of(), true);
    }

    private void turn(Duration now) {
        if (service.isDue(now.toNanos(), SIZE)) {
            service.balance(now.toNanos(), NODES, SIZE, (_, _) -> changes++);
        }
    }

    @Test
    void hostsThatStopOneByOneDoNotMoveAllSubsetsEachTime() {
        NODES.forEach(host -> service.put(on(host)));
        turn(Duration.ZERO);
        changes = 0;

        for (long step = 1; step < 200; step++) {
            service.put(on(step * 37 % 200).resting());
            turn(Duration.ofMillis(step));
        }

        assertThat(NODES).allMatch(node -> service.isUsed(0, node));
        assertThat(changes).isLessThan(200 * 30);
    }

    @Test
    void aNewHostGetsItsPlaceInTheSubsetsWithoutAFurtherChange() {
        NODES.stream().filter(host -> host != 50).forEach(host -> service.put(on(host)));
        turn(Duration.ZERO);

        service.put(on(50));
        turn(Duration.ofSeconds(1));
        assertThat(service.isUsed(50, 49)).isFalse();

        turn(Duration.ofSeconds(5));
        assertThat(service.isUsed(50, 49)).isTrue();
        assertThat(service.isDue(Duration.ofMinutes(1).toNanos(), SIZE)).isFalse();
    }
}
