package belt.operations.diagnosis.doctor;

import belt.core.Deadline;
import belt.net.probe.Purpose;
import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.random.RandomGenerator;

/// What a connection from the operator's machine meets.
enum Knock {
    ACCEPTED,
    REFUSED,
    SILENT;

    private static final Duration STEP = Duration.ofMillis(400);

    /// Connects again and again, until it is accepted or the time is over.
    static Knock at(String host, int port, Purpose purpose, Duration time)
            throws InterruptedException {
        Deadline end = Deadline.in(time);
        Knock last = SILENT;
        for (int tries = 1; !end.passed(); tries++) {
            try (var socket = new Socket()) {
                socket.bind(
                        new InetSocketAddress(
                                purpose.port(RandomGenerator.getDefault().nextInt())));
                socket.connect(
                        new InetSocketAddress(host, port),
                        Math.clamp(
                                end.left().toMillis(),
                                1,
                                Math.toIntExact(STEP.toMillis() * tries)));
                return ACCEPTED;
            } catch (SocketTimeoutException | BindException _) {
                // a new connection is quicker than the repetition of a lost packet
            } catch (IOException e) {
                last = e instanceof ConnectException ? REFUSED : SILENT;
                end.pause(STEP);
            }
        }
        return last;
    }
}
