package belt.operations.applications.stack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import belt.operations.SilentEnvironment;
import belt.operations.applications.compose.ComposeReader;
import belt.operations.applications.compose.ProjectConverter;
import belt.operations.workspace.invocation.Environment;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/// The docker client on this host, in whatever version, creates the same objects from a compose file as belt: networks,
/// secrets, configs and services, member for member.
@Tag("slow")
class StackAsDockerIT {
    private static final Path FOLDER =
            Path.of("src/test/resources/compose").toAbsolutePath().normalize();

    /// The example.
    private static final String SHOP = "../../../../../../examples/shop/";

    /// Only clients from here on support jobs and files without a version, and let a second file replace a command or
    /// say `replicas: 0`.
    private static final int MODERN = 28;

    @TempDir private Path home;

    private record Client(Path program, int version) {}

    private Map<String, String> env() {
        return Map.of("HOME", home.toString(), "TAG", "3", "PATH", "/usr/bin:/bin");
    }

    private static List<Client> clients() throws IOException, InterruptedException {
        Set<Path> programs = new LinkedHashSet<>();
        for (String folder : System.getenv("PATH").split(File.pathSeparator)) {
            Path program = Path.of(folder, "docker");
            if (Files.isExecutable(program)) {
                programs.add(program.toRealPath());
            }
        }
        var clients = new ArrayList<Client>();
        for (Path program : programs) {
            Process process = new ProcessBuilder(program.toString(), "--version").start();
            String said =
                    new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            clients.add(
                    new Client(
                            program,
                            Integer.parseInt(said.replaceFirst("(?s)\\D*(\\d+).*", "$1"))));
        }
        return clients;
    }

    @TestFactory
    Stream<DynamicTest> theSameObjects() throws IOException, InterruptedException {
        List<Client> clients = clients();
        assumeFalse(clients.isEmpty(), "the docker command is missing: apt-get install docker.io");
        var tests = new ArrayList<DynamicTest>();
        for (Client client : clients) {
            tests.add(test(client, "everything.yaml"));
            if (client.version() >= MODERN) {
                tests.add(test(client, "base.yaml", "override.yaml"));
                tests.add(test(client, "today.yaml"));
                tests.add(test(client, SHOP + "compose.yaml"));
                tests.add(test(client, SHOP + "compose.yaml", SHOP + "hello/compose.yaml"));
            }
        }
        return tests.stream();
    }

    private DynamicTest test(Client client, String... files) {
        return DynamicTest.dynamicTest(
                client.version() + " " + String.join(" ", files),
                () -> compare(client, List.of(files)));
    }

    private void compare(Client client, List<String> files)
            throws IOException, InterruptedException {
        var words = new ArrayList<>(List.of(client.program().toString(), "stack", "deploy"));
        for (String file : files) {
            words.addAll(List.of("-c", FOLDER.resolve(file).toString()));
        }
        words.add("st");
        try (DockerRecorder cluster = DockerRecorder.start()) {
            assertThat(cluster.run(words, env())).doesNotStartWith("failed");
            assertThat(ours(files)).isEqualTo(Requests.values(Requests.understood(cluster.made())));
        }
    }

    private Map<String, String> ours(List<String> names) {
        Environment io = SilentEnvironment.of(FOLDER, env(), "");
        return Requests.values(
                Requests.of(
                        ProjectConverter.convert("st", ComposeReader.read(names, FOLDER, io), io)));
    }
}
