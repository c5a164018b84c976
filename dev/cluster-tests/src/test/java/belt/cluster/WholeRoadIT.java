package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// From one command to a task on every new machine, at a {@link SimulatedOcean}. `-Dbelt.machines=3000` makes it `dev/bench/whole-road`.
@Tag("full")
class WholeRoadIT {
    private static final int MACHINES = Integer.getInteger("belt.machines", 30);

    // the vendor's
    private static final int MACHINES_PER_CALL = 10;
    private static final int CALLS_PER_MINUTE = 250;
    private static final int SECONDS_TO_AN_ADDRESS = 40;

    @Test
    void newMachinesJoinAndRunAGlobalService(@TempDir Path folder) throws Exception {
        new Operator(Operator.CLONE, folder)
                .belt("cluster", "new", "--driver", "digitalocean", "sim")
                .succeeds();
        try (var ocean = new SimulatedOcean(folder.resolve(".belt/sim"), folder.resolve("nodes"))) {
            var sh = new Terminal();
            sh.open(new Operator(Operator.CLONE, folder).with(ocean.environment()));
            sh.ok("belt use sim");
            long begun = System.nanoTime();

            sh.ok(
                    "belt create s-1vcpu-1gb 'w[0001:%04d]' --join worker -y -q --accept-risk cost >created 2>&1 || { tail created; false; }"
                            .formatted(MACHINES));
            long joined = System.nanoTime();
            sh.ok("belt service create -d --name agent --mode global simulated");
            sh.await("belt service ls --format '{{.Replicas}}'", MACHINES + "/" + MACHINES);

            double seconds = (System.nanoTime() - begun) / 1e9;
            int least =
                    (Math.ceilDiv(MACHINES, MACHINES_PER_CALL) - 1) / CALLS_PER_MINUTE * 60
                            + SECONDS_TO_AN_ADDRESS;
            System.out.printf(
                    Locale.ROOT,
                    "whole road: %d machines joined after %.0f s and ran a task after %.0f s; the vendor allows %d s; ratio %.2f%n",
                    MACHINES,
                    (joined - begun) / 1e9,
                    seconds,
                    least,
                    seconds / least);
            System.out.println(ocean.cloud.calls());
            assertThat(ocean.boots()).hasSize(MACHINES).doesNotHaveDuplicates();
            assertThat(ocean.cloud.refused()).isZero();
        }
    }
}
