package belt.cluster.cloud;

import belt.core.shell.ShellScript;
import belt.linux.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// An image for a {@link Registry}, made of this host's programs.
///
/// @param layers tar archives compressed with gzip, the lowest first
/// @param config the defaults of its containers, such as `Cmd` and `Env`
public record ContainerImage(List<byte[]> layers, Map<String, Object> config) {
    /// BusyBox, and a second layer with a text that the default command serves on port 80.
    public static ContainerImage busybox(String text) throws IOException, InterruptedException {
        return new ContainerImage(
                List.of(busyboxLayer(), layer("mkdir www; echo \"$1\" >www/index.html", text)),
                Map.of("Cmd", List.of("sh", "-c", "trap 'exit 0' TERM; httpd -f -h /www & wait")));
    }

    /// BusyBox and this host's PostgreSQL server, whatever its version.
    public static ContainerImage postgres() throws IOException, InterruptedException {
        String data = "/var/lib/postgresql/data";
        return new ContainerImage(
                List.of(
                        busyboxLayer(),
                        layer(
                                script("postgres-files.sh"),
                                "server",
                                script("postgres-entrypoint.sh"))),
                Map.of(
                        "Cmd", List.of("sh", "/entrypoint.sh"),
                        "User", "postgres",
                        "Env", List.of("PGDATA=" + data),
                        "Volumes", Map.of(data, Map.of()),
                        "ExposedPorts", Map.of("5432/tcp", Map.of()),
                        "StopSignal", "SIGINT"));
    }

    /// BusyBox, and this host's Python with Django and psycopg2.
    public static ContainerImage django() throws IOException, InterruptedException {
        return new ContainerImage(
                List.of(busyboxLayer(), layer(script("django-files.sh"))),
                Map.of("Cmd", List.of("python3")));
    }

    public ContainerImage withLayer(byte[] layer) {
        var all = new ArrayList<>(layers);
        all.add(layer);
        return new ContainerImage(all, config);
    }

    public static byte[] psqlLayer() throws IOException, InterruptedException {
        return layer(script("postgres-files.sh"), "client");
    }

    private static String script(String name) {
        return ShellScript.load(ContainerImage.class, name).text();
    }

    public static byte[] busyboxLayer() throws IOException, InterruptedException {
        return layer(script("busybox-layer.sh"));
    }

    /// Packs the files that a Bash script creates in its working directory.
    public static byte[] layer(String script, String... arguments)
            throws IOException, InterruptedException {
        Path archive = Files.createTempFile("belt-layer", ".tar.gz");
        try {
            String pack = script("layer.sh");
            var command =
                    new ArrayList<>(
                            List.of("bash", "-c", pack, "layer.sh", archive.toString(), script));
            command.addAll(List.of(arguments));
            Command.of(command).within(Duration.ofMinutes(3)).output();
            return Files.readAllBytes(archive);
        } finally {
            Files.delete(archive);
        }
    }
}
