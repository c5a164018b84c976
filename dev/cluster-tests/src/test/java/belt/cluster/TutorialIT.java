package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cluster.cloud.ContainerImage;
import belt.cluster.cloud.NetworkBed;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Follows docs/tutorial.md from top to bottom in the test bed, whose Docker Hub has images of Debian's Python and Redis.
@Tag("full")
class TutorialIT {
    private static final List<String> NODES = List.of("manager1", "worker1", "worker2");

    /// A failing task runs briefly before it exits, and a task that has moved does not receive connections immediately.
    private static final String RETRIED = "belt why .*|sh visit \\$\\(belt ip \\w+\\)";

    @Test
    void everyCommandDoesWhatThePageShows(@TempDir Path folder, @TempDir Path servers)
            throws Exception {
        var page = new ManualPage("docs/tutorial.md", RETRIED);
        Needs.assumeMet();
        NetworkBed.PROGRAMS.forEach(Needs::assumeProgram);
        List.of("haproxy", "restic", "slirp4netns").forEach(Needs::assumeProgram);
        byte[] programs = downloadPrograms(servers);
        NetworkBed bed = NetworkBed.start(servers);
        try {
            bed.hub()
                    .push(
                            "library/python:3-alpine",
                            new ContainerImage(
                                    List.of(programs), Map.of("Cmd", List.of("python3"))));
            bed.hub().push("library/redis:7-alpine", redis(programs));
            follow(page, new Operator(Operator.CLONE, folder).with(bed.environment()));
        } finally {
            bed.close();
        }
    }

    /// The base layer of the Compose comparison. It must be downloaded before the bed replaces the resolver.
    private static byte[] downloadPrograms(Path folder) throws IOException, InterruptedException {
        var sh = new Terminal();
        sh.open(new Operator(Operator.CLONE, folder));
        sh.source("belt/cluster/compose/functions.sh");
        return ContainerImage.layer(
                "tar -xf \"$1\"", sh.ok("download_programs >&2; echo $CACHE/base.tar"));
    }

    /// Like the official image, it declares the volume `/data`, takes ownership of it and runs the server as the user `redis`.
    private static ContainerImage redis(byte[] programs) {
        String entrypoint =
                "chown redis . && exec /usr/bin/setpriv --reuid redis --regid redis --clear-groups \"$@\" --protected-mode no";
        return new ContainerImage(
                List.of(programs),
                Map.of(
                        "Entrypoint", List.of("sh", "-c", entrypoint, "entrypoint"),
                        "Cmd", List.of("redis-server"),
                        "WorkingDir", "/data",
                        "Volumes", Map.of("/data", Map.of())));
    }

    private static void follow(ManualPage page, Operator operator)
            throws IOException, InterruptedException {
        var sh = new Terminal();
        sh.open(operator);
        try {
            for (String section : page.remainingSections()) {
                page.follow(sh, section);
            }
            assertThat(operator.folder().resolve(".belt/shop")).doesNotExist();
        } catch (AssertionError e) {
            System.err.println(operator.portrait(NODES));
            throw e;
        } finally {
            operator.belt("down", "-y", "--accept-risk", "data-loss");
        }
    }
}
