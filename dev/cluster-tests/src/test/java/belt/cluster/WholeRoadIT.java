package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// From one command to a task on every new machine, at a {@link SimulatedOcean}.
@Tag("full")
class WholeRoadIT {
    private static final int MACHINES = Integer.getInteger("belt.machines", 30);

    @Test
    void newMachinesJoinAndRunAGlobalService(@TempDir Path folder) throws Exception {
        new Operator(Operator.CLONE, folder)
                .belt("cluster", "new", "--driver", "digitalocean", "sim")
                .succeeds();
        try (var ocean = new SimulatedOcean(folder.resolve(".belt/sim"), folder.resolve("nodes"))) {
            var sh = new Terminal();
            sh.open(new Operator(Operator.CLONE, folder).with(ocean.environment()));
            sh.ok("belt use sim");

            sh.ok(
                    "belt create s-1vcpu-1gb 'w[0001:%04d]' --join worker -y -q --accept-risk cost >created 2>&1 || { tail created; false; }"
                            .formatted(MACHINES));
            sh.ok("belt service create -d --name agent --mode global simulated");
            sh.await("belt service ls --format '{{.Replicas}}'", MACHINES + "/" + MACHINES);

            assertThat(ocean.boots()).hasSize(MACHINES).doesNotHaveDuplicates();
            assertThat(ocean.cloud.refused()).isZero();
        }
    }
}
