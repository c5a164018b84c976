package belt.cluster.cloud;

import belt.core.Deadline;
import belt.linux.Command;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Delays packets by 70 to 90 ms and drops 1% of them, with VDE's `wirefilter`, which needs no `netem` in the kernel.
///
/// A packet that arrives at a port of the public bridge is diverted into one TAP device, and enters the bridge from another.
/// ARP bypasses the link, so that the bridge learns the real ports. So does the traffic of {@link Services}.
final class LongDistanceLink implements AutoCloseable {
    private static final String PIPELINE =
            "dpipe vde_plug tap://far-in = wirefilter -d 80+10 -l 1 = vde_plug tap://far-out";

    private final Namespace internet;
    private final Process process;

    private LongDistanceLink(Namespace internet, Process process) {
        this.internet = internet;
        this.process = process;
    }

    static LongDistanceLink start(Namespace internet) throws IOException, InterruptedException {

        var command = new ArrayList<>(List.of("nsenter", "--net=" + internet.kernel().file()));
        command.addAll(List.of(PIPELINE.split(" ")));
        Process process =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start();
        var link = new LongDistanceLink(internet, process);
        Command setUp =
                Command.of("ip", "-batch", "-")
                        .in(internet.kernel())
                        .withStdin(
                                """
                                link set far-in txqueuelen 10000 up
                                link set far-out master %s up
                                link set far-out type bridge_slave learning off flood off
                                """
                                        .formatted(Internet.PUBLIC));
        if (!Deadline.in(Duration.ofSeconds(30))
                .await(Duration.ofMillis(50), () -> setUp.run().succeeded())) {
            link.close();
            throw new IllegalStateException(
                    "'"
                            + PIPELINE
                            + "' did not start; it needs the packages vdeplug and vde-wirefilter");
        }
        return link;
    }

    /// Sends the packets that arrive at a bridge port through this link.
    void divert(String port) throws InterruptedException {
        internet.nft(
                """
                table netdev distance {
                    chain %1$s {
                        type filter hook ingress device "%1$s" priority filter;
                        ip daddr != %2$s fwd to "far-in"
                    }
                }
                """
                        .formatted(port, Services.ADDRESS));
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly().onExit().join();
    }
}
