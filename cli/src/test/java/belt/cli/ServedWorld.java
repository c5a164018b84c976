package belt.cli;

import belt.cli.fake.ServedCluster;
import belt.daemon.testkit.TestCluster;
import java.nio.file.Path;

/// An operator's folder with the cluster `demo` in use, whose only machine is the leader of a {@link ServedCluster}.
record ServedWorld(BeltRun run, ServedCluster served) implements AutoCloseable {
    /// @param nodes how many, with the leader
    static ServedWorld in(Path folder, int nodes) {
        return in(folder, nodes, TestCluster.builder());
    }

    static ServedWorld in(Path folder, int nodes, TestCluster.Builder settings) {
        var run = new BeltRun(folder);
        run.belt(0, "cluster", "new", "--driver", "fake", "demo");
        run.belt(0, "use", "demo");
        run.belt(0, "create", "512mb", "node1", "--bare");
        ServedCluster served = ServedCluster.start(folder.resolve(".belt/demo"), nodes, settings);
        run.env.put("BELT_API_PORT", Integer.toString(served.port()));
        return new ServedWorld(run, served);
    }

    @Override
    public void close() {
        served.close();
    }
}
