package belt.operations.data.volume;

import belt.core.BeltException;
import belt.provision.ssh.SshSession;
import belt.provision.step.LineTail;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Passes rsync's traffic through the operator's machine, for nodes that cannot reach each other.
record RelayedLink(SshSession source, SshSession target, List<String> directories)
        implements RsyncLink {
    private static final int BUFFER_BYTES = 4 << 20;

    @Override
    public int run(List<String> request, Consumer<String> output) throws InterruptedException {
        var data = new BytePipe(BUFFER_BYTES);
        // Unbounded: a full pipe blocks its whole SSH session, and two would block each other.
        var checksums = new BytePipe(Long.MAX_VALUE);
        var sender =
                new FutureTask<>(() -> {
                    try (data) {
                        return source.run(
                                MoveScript.SEND
                                        .command(directories)
                                        .reading(checksums)
                                        .writing(data.sink(), new LineTail(0, output)));
                    }
                });
        Thread.ofVirtual().name("volume-relay").start(sender);
        try {
            int received;
            try (data;
                    checksums) {
                received =
                        target.run(
                                        MoveScript.RECEIVE
                                                .command(
                                                        Stream.concat(
                                                                        Stream.of("", "", ""),
                                                                        request.stream())
                                                                .toList())
                                                .reading(data)
                                                .writing(checksums.sink(), new LineTail(0, output)))
                                .exitCode();
            }
            int sent = sender.get().exitCode();
            return received == 0 ? sent : received;
        } catch (ExecutionException e) {
            throw e.getCause() instanceof BeltException problem
                    ? problem
                    : new BeltException.Bug("relaying a volume failed", e);
        } finally {
            sender.cancel(true);
        }
    }
}
