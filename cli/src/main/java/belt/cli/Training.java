package belt.cli;

import belt.cli.term.Io;
import belt.cli.term.Terminals;
import belt.operations.workspace.state.ClusterState;
import belt.operations.workspace.state.Workspace;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The training run from which the build makes the AOT cache: the commands that should start fast, in one process and a temporary
/// directory.
/// Nothing here may need root, a terminal, or a network beyond loopback. A new command that people type often belongs here.
final class Training {
    private static final List<List<String>> COMMANDS =
            List.of(
                    List.of("version"),
                    List.of("version", "-o", "json"),
                    List.of(),
                    List.of("help", "exit-codes"),
                    List.of("help", "pattern.invalid"),
                    List.of("expand", "--help"),
                    List.of("expand", "node[1:4]"),
                    List.of("expand", "-o", "yaml", "node[1:4]"),
                    List.of("expand", "node[4:1]"),
                    List.of("craete", "node1"),
                    List.of("expand", "--colour", "never", "a"));

    /// Commands that create the cluster directory. They have no time limit, because all later commands need their result.
    private static final List<List<String>> SETUP =
            List.of(
                    List.of(
                            "cluster",
                            "new",
                            "--driver",
                            "generic",
                            "--define",
                            "address=127.0.0.1:1",
                            "demo"),
                    List.of("use", "demo"));

    /// Commands on a machine whose address does not answer: they load the classes that talk to machines and clusters.
    private static final List<List<String>> JOURNEY =
            List.of(
                    List.of("cluster", "ls"),
                    List.of("cluster", "config"),
                    List.of("create", "-y", "512mb", "node1"),
                    List.of("ls"),
                    List.of("ls", "-o", "json"),
                    List.of("status"),
                    List.of("ip", "node1"),
                    List.of("ip", "nodex"),
                    List.of("active", "node1"),
                    List.of("active"),
                    List.of("ssh", "node1", "--", "true"),
                    List.of("exec", "node[1:1]", "--", "true"),
                    List.of("node", "ls"),
                    List.of("service", "ls"),
                    List.of("up", "--plan", "belt.yaml"));

    /// Commands that a {@link TrainingManager} responds to.
    private static final List<String> WITH_MANAGER =
            List.of(
                    "node ls",
                    "node ps node1",
                    "node inspect node1",
                    "service ls",
                    "service ls -o json",
                    "service ps web",
                    "service inspect web",
                    "service scale -d web=2",
                    "logs web",
                    "service logs --tail 10 web",
                    "network ls",
                    "secret ls",
                    "stack ls",
                    "stack services demo",
                    "stack ps demo",
                    "why web",
                    "why web.1",
                    "why node1",
                    "stack deploy --plan -c stack.yaml --resolve-image never shop",
                    "stack deploy -y -d -c stack.yaml --resolve-image never shop",
                    "stack deploy -y -d -c stack.yaml shop",
                    "compose -p demo ps",
                    "compose -p demo logs",
                    "stack deploy --detach demo",
                    "compose -p demo up -d --build --timeout 1s",
                    "exec web true",
                    "status");

    private static final String STACK =
            """
            version: "3.8"
            services:
              web:
                image: hello
                entrypoint: [httpd, -f]
                ports: ["8082:80"]
                environment: {NAME: web}
                deploy: {replicas: 2, placement: {constraints: [node.role==manager]}}
              worker:
                image: hello
                deploy: {resources: {limits: {cpus: "0.5", memory: 64M}}}
            """;

    private static final String COMPOSE =
            """
            services:
              web:
                build: {context: ., dockerfile_inline: "FROM scratch\\nCOPY . ."}
                ports: ["8081:80"]
                environment: {NAME: web}
                command: httpd -f
                deploy: {replicas: 2, update_config: {order: start-first}}
            """;

    /// Commands on a recorded cloud machine, without requests to the provider.
    private static final List<List<String>> RECORDS =
            List.of(
                    List.of("ls"),
                    List.of("ls", "-o", "json"),
                    List.of("ip", "node1"),
                    List.of("active", "node1"),
                    List.of("active"));

    private static final String MACHINE =
            """
            {"format":1,"name":"node1","id":"1","provider":"digitalocean","cluster":"demo","region":"fra1",\
            "size":"s-1vcpu-1gb","memoryBytes":1073741824,"cpus":1,"image":"ubuntu-24-04-x64",\
            "addresses":["10.0.0.1"],"sshUser":"root","sshPort":22,"state":"active","hostKeys":["ssh-ed25519 AAAA"],\
            "labels":{"tier":"web"},"createdAt":"2026-01-01T00:00:00Z"}
            """;

    private static final Terminals TERMINAL = new Terminals(true, true, true);
    private static final Duration LIMIT = Duration.ofSeconds(2);
    private static final Duration MANAGER_LIMIT = Duration.ofSeconds(20);

    private Training() {}

    public static void main(String[] args) {
        try {
            Belt.run(new String[] {"version"}, Main.io());
            Path directory = Files.createTempDirectory("belt-training-");
            try {
                records(Files.createDirectory(directory.resolve("cloud")));
                Path project = Files.createDirectory(directory.resolve("project"));
                SETUP.forEach(words -> run(io(project, Terminals.NONE), words));
                JOURNEY.forEach(words -> limited(words, io(project, Terminals.NONE), LIMIT));
                withManager(project);
                for (Terminals terminals : List.of(Terminals.NONE, TERMINAL)) {
                    COMMANDS.forEach(words -> run(io(project, terminals), words));
                }
            } finally {
                remove(directory);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Writes the files of a project whose cluster has one machine on loopback.
    static ClusterState prepare(Path directory) throws IOException {
        Workspace workspace = Workspace.find(directory);
        if (workspace.clusters().isEmpty()) {
            workspace.create("demo", "generic", Map.of("address", "127.0.0.1:1"));
            workspace.use("demo");
        }
        Files.writeString(directory.resolve("compose.yaml"), COMPOSE);
        Files.writeString(directory.resolve("stack.yaml"), STACK);
        Files.writeString(
                directory.resolve(".belt/demo/machines.jsonl"),
                MACHINE.replace("digitalocean", "generic")
                        .replace("10.0.0.1", "127.0.0.1")
                        .replace(":22,", ":1,"));
        Path docker =
                Files.writeString(
                        Files.createDirectories(directory.resolve("bin")).resolve("docker"),
                        "#!/bin/sh\n");
        Files.setPosixFilePermissions(docker, PosixFilePermissions.fromString("rwx------"));
        return workspace.require("demo");
    }

    private static void withManager(Path directory) throws IOException {
        ClusterState cluster = prepare(directory);
        try (var manager = new TrainingManager(cluster)) {
            Map<String, String> env =
                    Map.of(
                            "BELT_API_PORT",
                            Integer.toString(manager.port()),
                            "PATH",
                            directory.resolve("bin").toString());
            Io io = io(directory, Terminals.NONE, env);
            WITH_MANAGER.forEach(
                    command -> limited(List.of(command.split(" ")), io, MANAGER_LIMIT));
            limited(List.of("ssh", "node1", "--", "true"), io, LIMIT);
            cluster.markShared();
            limited(List.of("service", "ls"), io(directory, TERMINAL, env), MANAGER_LIMIT);
        }
    }

    private static void records(Path directory) throws IOException {
        Io plain = io(directory, Terminals.NONE);
        run(plain, List.of("cluster", "new", "--driver", "digitalocean", "demo"));
        run(plain, List.of("use", "demo"));
        String second = MACHINE.replace("node1", "node2"); // a single machine is never compared
        Files.writeString(directory.resolve(".belt/demo/machines.jsonl"), MACHINE + second);
        RECORDS.forEach(words -> run(plain, words));
        RECORDS.forEach(words -> run(io(directory, TERMINAL), words));
    }

    private static void run(Io io, List<String> words) {
        Belt.run(words.toArray(String[]::new), io);
    }

    /// Runs a command and interrupts it, as Ctrl-C would, where it waits for a machine that never answers.
    private static void limited(List<String> words, Io io, Duration limit) {
        var runner =
                Thread.ofPlatform()
                        .daemon()
                        .start(() -> Belt.run(words.toArray(String[]::new), io));
        try {
            if (!runner.join(limit)) {
                runner.interrupt();
                runner.join(LIMIT);
            }
        } catch (InterruptedException _) {
            runner.interrupt();
        }
    }

    private static Io io(Path directory, Terminals terminals) {
        return io(directory, terminals, Map.of());
    }

    private static Io io(Path directory, Terminals terminals, Map<String, String> more) {
        var variables = new HashMap<>(more);
        variables.put("HOME", directory.toString());
        var nowhere =
                new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        return new Io(
                InputStream.nullInputStream(),
                nowhere,
                Main.io().err(),
                terminals,
                variables,
                directory,
                directory,
                InstantSource.system(),
                () -> 80);
    }

    /// An interrupted command may still be writing files, which does not invalidate the training.
    private static void remove(Path directory) {
        try (var left = Files.walk(directory)) {
            for (Path path : left.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        } catch (IOException | UncheckedIOException e) {
            Main.io().err().println("cannot remove " + directory + ": " + e);
        }
    }
}
