package belt.cli;

import belt.cli.fake.ServedCluster;
import belt.core.tar.TarOutput;
import belt.daemon.testkit.TestCluster;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/// An operator's folder with the cluster `demo` in use, whose only machine is the leader of a {@link ServedCluster}.
record ServedWorld(BeltRun run, ServedCluster served) implements AutoCloseable {
    /// @param nodes how many, with the leader
    static ServedWorld in(Path folder, int nodes) {
        return in(folder, nodes, ServedCluster.settings());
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

    /// A pipeline with a new credential. It knows no address of a worker.
    BeltRun pipeline(Path checkout, String role) {
        run.belt(0, "operator", "create", "ci-" + role, "--role", role, "--print-credential");
        var pipeline = new BeltRun(checkout);
        pipeline.env.put("BELT_API_PORT", Integer.toString(served.port()));
        pipeline.env.put("BELT_CREDENTIAL", run.out.strip());
        return pipeline;
    }

    /// Pushes an image without layers.
    ///
    /// @param volumes the JSON of its volumes
    void push(Path folder, String name, String volumes) throws IOException {
        push(run, folder, name, volumes);
    }

    static void push(BeltRun run, Path folder, String name, String volumes) throws IOException {
        try (OutputStream out = Files.newOutputStream(folder.resolve("image.tar"))) {
            var tar = new TarOutput(out);
            tar.file(
                    "config.json",
                    """
                    {"architecture": "amd64", "config": {"Volumes": %s}, "rootfs": {"diff_ids": []}}
                    """
                            .formatted(volumes)
                            .getBytes(StandardCharsets.UTF_8));
            tar.file(
                    "manifest.json",
                    "[{\"Config\":\"config.json\",\"Layers\":[]}]"
                            .getBytes(StandardCharsets.UTF_8));
            tar.finish();
        }
        run.belt(0, "image", "push", "--archive", "image.tar", name);
    }

    @Override
    public void close() {
        served.close();
    }
}
