package belt.operations.data.volume;

import belt.core.BeltException;
import belt.provision.ssh.ExecResult;
import belt.provision.ssh.RemoteCommand;
import belt.provision.ssh.SshSession;
import belt.provision.ssh.key.SshKeyPair;
import belt.provision.step.LineTail;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Lets the target fetch from a temporary SSH server on the source. Both keys are created for this link, so only the target can connect,
/// and only to this source. The server stops when the link is closed or belt's connection ends.
final class DirectLink implements RsyncLink {
    private static final Duration START_TIMEOUT = Duration.ofSeconds(15);

    /// Where the server listens.
    ///
    /// @param bindAddress empty for all addresses
    /// @param addresses at which the target may reach it, the preferred one first
    record Endpoint(String bindAddress, int port, List<String> addresses) {}

    private final SshKeyPair hostKey = SshKeyPair.generate("belt-move");
    private final SshKeyPair clientKey = SshKeyPair.generate("belt-move");
    private final BytePipe serverInput = new BytePipe(Long.MAX_VALUE);
    private final SshSession target;
    private final Endpoint endpoint;
    private String address = "";

    private DirectLink(SshSession target, Endpoint endpoint) {
        this.target = target;
        this.endpoint = endpoint;
    }

    /// @param log receives the reasons why no connection is possible
    static Optional<RsyncLink> open(
            SshSession source,
            SshSession target,
            List<String> directories,
            Endpoint endpoint,
            Consumer<String> log)
            throws InterruptedException {
        var link = new DirectLink(target, endpoint);
        boolean connected = false;
        try {
            connected = link.listen(source, directories, log) && link.findAddress(log);
            return connected ? Optional.of(link) : Optional.empty();
        } finally {
            if (!connected) {
                link.close();
            }
        }
    }

    private boolean listen(SshSession source, List<String> directories, Consumer<String> log)
            throws InterruptedException {
        var listening = new ArrayBlockingQueue<Boolean>(1);
        var lines =
                new LineTail(
                        0,
                        line -> {
                            log.accept(line);
                            if (line.startsWith("Server listening")) {
                                listening.offer(true);
                            }
                        });
        serverInput.put(
                (Base64.getEncoder().encodeToString(privateBytes(hostKey)) + "\n")
                        .getBytes(StandardCharsets.US_ASCII));
        RemoteCommand server =
                MoveScript.LISTEN
                        .command(
                                List.of(
                                        Integer.toString(endpoint.port()),
                                        endpoint.bindAddress(),
                                        clientKey.publicLine(),
                                        "BELT_REQUEST=$SSH_ORIGINAL_COMMAND\n"
                                                + MoveScript.SEND.text(directories)))
                        .within(Duration.ofDays(30))
                        .reading(serverInput)
                        .writing(lines, lines);
        Thread.ofVirtual()
                .name("volume-server")
                .start(() -> {
                    try {
                        source.run(server);
                    } catch (BeltException e) {
                        log.accept(String.valueOf(e.getMessage()));
                    } catch (InterruptedException _) {
                        Thread.currentThread().interrupt();
                    } finally {
                        listening.offer(false);
                    }
                });
        return Boolean.TRUE.equals(listening.poll(START_TIMEOUT.toSeconds(), TimeUnit.SECONDS));
    }

    private boolean findAddress(Consumer<String> log) throws InterruptedException {
        for (String candidate : endpoint.addresses()) {
            address = candidate;
            ExecResult reply = target.run(receive(List.of("ping")));
            if (reply.ok() && reply.stdout().equals("pong\n")) {
                return true;
            }
            log.accept(reply.stderr().strip());
        }
        return false;
    }

    @Override
    public int run(List<String> request, Consumer<String> output) throws InterruptedException {
        var lines = new LineTail(0, output);
        return target.run(receive(request).writing(lines, lines)).exitCode();
    }

    private RemoteCommand receive(List<String> request) {
        return MoveScript.RECEIVE
                .command(
                        Stream.concat(
                                        Stream.of(
                                                address,
                                                Integer.toString(endpoint.port()),
                                                hostKey.publicLine()),
                                        request.stream())
                                .toList())
                .reading(new ByteArrayInputStream(privateBytes(clientKey)));
    }

    private static byte[] privateBytes(SshKeyPair key) {
        return key.privateKey().reveal().getBytes(StandardCharsets.US_ASCII);
    }

    @Override
    public void close() {
        serverInput.close();
    }
}
