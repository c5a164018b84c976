package belt.operations.access.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.SocketTimeoutException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class BlockedWorkersTest {
    @Test
    void skipsWorkersAfterTwoTimeoutsButNeverManagers() {
        var now = new AtomicReference<>(Instant.EPOCH);
        var blocked = new BlockedWorkers(List.of("m"), () -> Objects.requireNonNull(now.get()));
        var dialled = new ArrayList<String>();
        Consumer<String> connect =
                name ->
                        assertThatThrownBy(() ->
                                        blocked.open(
                                                name,
                                                () -> {
                                                    dialled.add(name);
                                                    throw new SocketTimeoutException();
                                                }))
                                .isInstanceOf(SocketTimeoutException.class);
        List.of("m", "w1", "w1", "w2", "w3", "m").forEach(connect);
        now.set(Instant.EPOCH.plusSeconds(600));
        connect.accept("w4");
        assertThat(dialled).containsExactly("m", "w1", "w2", "m", "w4");
    }
}
