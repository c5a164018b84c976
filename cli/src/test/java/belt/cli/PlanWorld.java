package belt.cli;

import belt.cli.fake.CannedApi;
import belt.operations.workspace.cluster.ClusterKeys;
import belt.operations.workspace.state.Workspace;
import belt.provider.digitalocean.testkit.FakeDigitalOcean;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.net.ssl.SSLContext;

/// A folder with all that commands can change: clusters at two providers, a stopped machine, one that no inventory
/// knows, an interrupted create, an account, files to apply, folders of other programs, and nodes with canned answers.
final class PlanWorld implements AutoCloseable {
    private static final String LIMITS = "home/.local/state/belt/accounts";

    private static final String JOURNAL =
            """
            {"format":1,"at":"2026-05-04T10:00:00Z","operation":"7f3a0c12","event":"begin",\
            "details":{"command":"create","provider":"fake","names":"late","size":"512mb","key":"k"}}
            """;

    private static final String CONFIG =
            """
            {"ConfigVersion": 3, "Name": "mg0", "DriverName": "generic", "HostOptions": {},
            "Driver": {"IPAddress": "127.0.0.1", "MachineName": "mg0", "SSHUser": "root", "SSHPort": 1}}
            """;

    private static final String PLAY =
            """
            - hosts: all
              tasks:
                - command: reboot
            """;

    private static final Path BACKUP =
            Path.of(
                    "../operations/applications/src/test/resources/belt/operations/data/backup/format-1.backup");

    private final Path folder;
    private final Path kept;
    private final FakeDigitalOcean ocean;
    private final List<SSLContext> tls;
    private final Map<String, String> env;
    private CannedApi api;
    private BeltRun run;

    private PlanWorld(
            Path folder, FakeDigitalOcean ocean, List<SSLContext> tls, Map<String, String> env)
            throws IOException {
        this.folder = folder;
        this.kept = folder.resolveSibling(folder.getFileName() + "-kept");
        this.ocean = ocean;
        this.tls = tls;
        this.env = env;
        serve();
    }

    /// @param folder an empty one
    static PlanWorld in(Path folder) throws IOException, GeneralSecurityException {
        FakeDigitalOcean ocean = FakeDigitalOcean.start(InstantSource.system());
        ocean.faults().hurry();
        var run = new BeltRun(folder);
        run.env.put("DIGITALOCEAN_API_URL", ocean.endpoint().toString());
        run.env.put("DIGITALOCEAN_ACCESS_TOKEN", FakeDigitalOcean.TOKEN);
        run.belt(0, "cluster", "new", "--driver", "fake", "demo");
        run.belt(0, "cluster", "new", "--driver", "fake", "prod");
        run.belt(0, "cluster", "new", "--driver", "digitalocean", "ocean");
        run.belt(0, "use", "demo");
        run.belt(0, "create", "512mb", "node[1:3]", "--bare");
        run.belt(0, "active", "node1");
        run.belt(0, "stop", "node3");
        run.belt(0, "-c", "ocean", "create", "s-1vcpu-1gb", "web", "--bare", "--budget", "1000");
        run.belt(
                0,
                "account",
                "add",
                "work",
                "digitalocean",
                "access-token=env:TOKEN",
                "--no-check");
        run.env.put("TOKEN", FakeDigitalOcean.TOKEN);
        write(folder, ".belt/demo/fake/lost", "active 127.99.0.9 512mb  b1 ");
        write(folder, ".belt/demo/journal.jsonl", JOURNAL);
        writeInputs(folder);
        var keys = new ClusterKeys(Workspace.find(folder).require("demo"), InstantSource.system());
        run.env.put("BELT_BACKUP_PASSPHRASE", "env:PHRASE");
        run.env.put("PHRASE", "correct horse");

        var world = new PlanWorld(folder, ocean, CannedApi.certify(keys.operatorCa()), run.env);
        world.run.belt(0, "node", "ls"); // creates the operator's certificate
        world.run.belt(0, "plan", "--save", "saved.plan", "stop", "node2");
        copy(folder, Files.createDirectory(world.kept));
        return world;
    }

    /// The files that {@link CommandLines} names.
    static void writeInputs(Path folder) throws IOException {
        write(
                folder,
                "demo.yaml",
                "cluster: demo\nprovider: fake\nmachines: [{name: 'node[1:4]', role: manager, size: 512mb}]\n");
        write(
                folder,
                "new.yaml",
                "cluster: new\nprovider: fake\nmachines: [{name: node1, role: manager}]\n");
        write(
                folder,
                "saved.plan",
                """
                {"format":2,"cluster":"demo","words":["stop","node2"],"plan":["~ machine node2  stop"]}\
                """);
        write(
                folder,
                "bench.json",
                """
                {"format":1,"measures":[{"name":"read","unit":"ms","count":1,"median":1.5,"worst":1.5}]}\
                """);
        write(
                folder,
                "objects.json",
                """
                {"nodes":{"node2":{"Availability":"drain"}}}\
                """);
        write(folder, "shop.yaml", "services: {api: {image: hello}}\n");
        write(
                folder,
                "app.yaml",
                "cluster: demo\nprovider: fake\nmachines: [{name: 'node[1:3]', role: manager, size: 512mb}]\ncompose: shop.yaml\n");
        write(folder, "pulled/compose.yaml", "services: {api: {image: registry.test/api}}\n");
        write(folder, "built/compose.yaml", "services: {api: {build: .}}\n");
        write(folder, "built/Dockerfile", "FROM hello\n");
        write(folder, "shop.env", "TOKEN=first\n");
        write(folder, "play.yaml", PLAY);
        write(folder, "dm/machines/mg0/config.json", CONFIG);
        write(folder, "old/.belt/swarm2k/config.yml", "fake: {}\n");
        write(folder, "old/.belt/swarm2k/active", "host: mg0\n");
        write(folder, "old/.belt/active", "cluster: swarm2k\n");
        write(folder, "old/.belt/swarm2k/machine/machines/mg0/config.json", CONFIG);
        Files.createDirectories(folder.resolve("data"));
        for (String example : List.of("examples/monitor", "examples/monitor-influxdb")) {
            copy(Path.of("..", example), Files.createDirectories(folder.resolve(example)));
        }
        Files.copy(BACKUP, folder.resolve("saved.backup"));
    }

    private void serve() throws IOException {
        api = CannedApi.start(tls);
        api.backUpData();
        run = new BeltRun(folder);
        run.env.putAll(env);
        run.env.put("BELT_API_PORT", Integer.toString(api.port()));
        run.env.put("DOCKER_HOST", "tcp://127.99.0.1:" + api.port());
    }

    /// Puts the files, the nodes and the command line back as they were at the beginning: much less work than a new world.
    void reset() throws IOException {
        api.close();
        restore();
        serve();
    }

    /// Puts all files back as they were at the beginning, where they were: machines of the provider `fake` are files.
    void restore() throws IOException {
        api.resetReleases();
        try (var all = Files.walk(folder)) {
            for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                if (!isSame(path, kept.resolve(folder.relativize(path)))) {
                    Files.delete(path);
                }
            }
        }
        copy(kept, folder);
    }

    private static boolean isSame(Path path, Path original) throws IOException {
        if (Files.isDirectory(path)) {
            return Files.isDirectory(original);
        }
        return Files.isRegularFile(original)
                && Files.getPosixFilePermissions(path)
                        .equals(Files.getPosixFilePermissions(original))
                && Files.mismatch(path, original) < 0;
    }

    /// Copies what is missing.
    static void copy(Path from, Path to) throws IOException {
        try (var all = Files.walk(from)) {
            for (Path path : all.toList()) {
                Path copy = to.resolve(from.relativize(path));
                if (!Files.exists(copy)) {
                    Files.copy(path, copy, StandardCopyOption.COPY_ATTRIBUTES);
                }
            }
        }
    }

    private static void write(Path folder, String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    CannedApi api() {
        return api;
    }

    BeltRun run() {
        return run;
    }

    /// Requests for a change that reached the nodes or the cloud since the last call.
    List<String> takeChanges() {
        var changes = new ArrayList<>(api.takeChanges());
        ocean.calls().keySet().stream()
                .filter(call -> !call.startsWith("GET "))
                .forEach(changes::add);
        ocean.forgetCalls();
        return changes;
    }

    /// Every file with its content, its rights and when it was written: replacing one by an identical file counts as a
    /// change. What a provider remembers of an account's limits is left out, since asking counts against them.
    Map<String, String> files() throws IOException {
        var files = new TreeMap<String, String>();
        try (var all = Files.walk(folder)) {
            for (Path path :
                    all.filter(path -> !path.startsWith(folder.resolve(LIMITS))).toList()) {
                Map<String, Object> facts =
                        Files.readAttributes(
                                path,
                                "unix:ino,mode,uid,gid,lastModifiedTime",
                                LinkOption.NOFOLLOW_LINKS);
                String content =
                        Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)
                                ? Base64.getEncoder().encodeToString(Files.readAllBytes(path))
                                : "";
                files.put(folder.relativize(path).toString(), new TreeMap<>(facts) + content);
            }
        }
        return files;
    }

    boolean isFolder(String file) {
        return Files.isDirectory(folder.resolve(file));
    }

    @Override
    public void close() {
        api.close();
        ocean.close();
    }
}
