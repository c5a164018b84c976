package belt.provision.neighbour;

import belt.core.BeltException;
import belt.core.RandomId;
import belt.provision.neighbour.Neighbours.Neighbour;
import belt.provision.ssh.RemoteCommand;
import belt.provision.ssh.RemoteProcess;
import belt.provision.ssh.SshClient;
import belt.provision.ssh.SshSession;
import belt.provision.ssh.connect.SshTarget;
import belt.provision.step.LineTail;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// {@link PassOn} on one machine, over a connection of its own: when that ends, so does the program.
final class Station implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Station.class);
    private static final Duration OPENING = Duration.ofSeconds(10);
    private static final Duration TIMEOUT = Duration.ofHours(6);

    private final Neighbours neighbours;
    private final Neighbour neighbour;
    private final SshSession session;
    private final RemoteProcess process;
    private final CountDownLatch opened = new CountDownLatch(1);
    private boolean listening;
    private boolean over;

    private Station(Neighbours neighbours, SshSession session, String address, String script)
            throws InterruptedException {
        this.neighbours = neighbours;
        this.session = session;
        this.neighbour = new Neighbour(address, RandomId.next() + RandomId.next());
        var lines = new LineTail(3, this::hear);
        this.process =
                session.start(
                        RemoteCommand.of(script)
                                .root()
                                .within(TIMEOUT)
                                .reading(new HeldOpen(program() + "\n" + neighbour.token() + "\n"))
                                .writing(lines, lines));
        Thread.ofVirtual().name("station-", 0).start(() -> attend(lines));
    }

    /// Starts to pass on an archive that a machine has.
    ///
    /// @param address where the other machines reach it
    /// @param neighbours learns of it when it is ready, and when it is over
    /// @throws BeltException if the machine cannot do that
    static Station open(
            SshClient client,
            SshTarget machine,
            String address,
            String script,
            Neighbours neighbours)
            throws InterruptedException {
        SshSession own = client.connect(machine);
        try {
            var station = new Station(neighbours, own, address, script);
            station.awaitOpen();
            return station;
        } catch (BeltException | InterruptedException e) {
            own.close();
            throw e;
        }
    }

    private void awaitOpen() throws InterruptedException {
        opened.await(OPENING.toMillis(), TimeUnit.MILLISECONDS);
    }

    synchronized boolean isOver() {
        return over;
    }

    private static String program() {
        try (InputStream in = PassOn.class.getResourceAsStream("PassOn.class")) {
            if (in == null) {
                throw new BeltException.Bug("the program that passes bundles on is missing");
            }
            return Base64.getEncoder().encodeToString(in.readAllBytes());
        } catch (IOException e) {
            throw new BeltException.Bug("the program that passes bundles on cannot be read", e);
        }
    }

    private synchronized void hear(String line) {
        if (line.equals("open")) {
            opened.countDown();
        } else if (line.equals("listens") && !over) {
            listening = true;
            neighbours.add(neighbour);
        }
    }

    private void attend(LineTail lines) {
        try {
            process.await();
            LOG.debug("{} passes no bundle on: {}", session.target().node(), lines.lines());
        } catch (BeltException e) {
            LOG.debug("{} passes no bundle on", session.target().node(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            boolean closing = isOver();
            end();
            opened.countDown();
            if (!closing) { // close() still needs the session
                session.close();
            }
        }
    }

    private synchronized void end() {
        if (over) {
            return;
        }
        over = true;
        if (listening) {
            neighbours.remove(neighbour);
        } else {
            neighbours.withdraw();
        }
    }

    @Override
    public void close() {
        end();
        process.close();
        session.close();
    }

    /// Some text, after which the stream stays open until it is closed.
    private static final class HeldOpen extends InputStream {
        private final byte[] text;
        private final CountDownLatch closed = new CountDownLatch(1);
        private int at;

        HeldOpen(String text) {
            this.text = text.getBytes(StandardCharsets.US_ASCII);
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0];
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            int count = Math.min(length, text.length - at);
            if (count == 0 && length > 0) {
                try {
                    closed.await();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
                return -1;
            }
            System.arraycopy(text, at, bytes, offset, count);
            at += count;
            return count;
        }

        @Override
        public void close() {
            closed.countDown();
        }
    }
}
