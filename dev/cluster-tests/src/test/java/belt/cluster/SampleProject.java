package belt.cluster;

import belt.cluster.cloud.ContainerImage;
import belt.cluster.cloud.NetworkBed;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/// The Compose project `visits`, which needs the Internet to pull, to build and to run. Its service `db` is PostgreSQL from Docker Hub.
/// Its service `web` downloads `psql` during a build that needs BuildKit, and a greeting for each request.
final class SampleProject {
    /// Follows `http://NODE` in the application's URL.
    static final String PORT_AND_PATH = ":8080/cgi-bin/visit";

    private static final String GREETING = "hello from the Internet\n";

    private SampleProject() {}

    static void assumePrograms() {
        NetworkBed.PROGRAMS.forEach(Needs::assumeProgram);
        Needs.assumeProgram("pg_ctlcluster");
    }

    /// Publishes the images and files that the project downloads. They contain this host's PostgreSQL, whatever its version.
    static void publish(NetworkBed bed) throws IOException, InterruptedException {
        bed.hub().push("library/postgres:15", ContainerImage.postgres());
        bed.hub().push("library/busybox:latest", ContainerImage.busybox("busybox"));
        bed.offerDownload("psql.tar.gz", ContainerImage.psqlLayer());
        bed.offerDownload("greeting", GREETING.getBytes(StandardCharsets.UTF_8));
    }

    static void copyTo(Path directory) throws IOException {
        Files.createDirectories(directory);
        for (String name : List.of("compose.yaml", "Dockerfile", "visit.sh")) {
            try (InputStream file =
                    SampleProject.class.getResourceAsStream("sample/project/" + name)) {
                Files.copy(file, directory.resolve(name));
            }
        }
    }

    /// Waits for a response that shows that `web` reaches both the Internet and the database.
    static void awaitServing(Supplier<String> response) throws InterruptedException {
        Operator.await(
                "the application", response, body -> body.matches(GREETING + "visit \\d+\n"));
    }
}
