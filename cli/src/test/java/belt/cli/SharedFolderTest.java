package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.cli.fake.ServedCluster;
import belt.cli.term.Io;
import belt.cli.term.TerminalPrompt;
import belt.cli.term.Terminals;
import belt.client.ChangePolicy;
import belt.client.ClusterClient;
import belt.client.Credentials;
import belt.client.SharedFile;
import belt.client.link.Patience;
import belt.client.link.Route;
import belt.core.BeltException;
import belt.core.Bytes;
import belt.core.StopRequest;
import belt.core.testkit.Ports;
import belt.daemon.testkit.Await;
import belt.model.state.MirrorPart;
import belt.operations.access.AccessWiring;
import belt.operations.access.mirror.ClusterLock;
import belt.operations.access.mirror.MirroredFolder;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.invocation.CommandSession;
import belt.operations.workspace.invocation.Connections;
import belt.operations.workspace.invocation.Invocation;
import belt.operations.workspace.invocation.Limits;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.state.Access;
import belt.operations.workspace.state.ClusterState;
import belt.pki.Operator;
import belt.pki.OperatorCa;
import belt.pki.OperatorRole;
import belt.pki.Pem;
import belt.provider.Machine;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Several folders and one real cluster.
class SharedFolderTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    @TempDir private Path top;

    private BeltRun owner;
    private ServedCluster served;
    private ClusterClient api;

    @BeforeEach
    void begin() throws IOException {
        ServedWorld world = ServedWorld.in(Files.createDirectory(top.resolve("owner")), 1);
        owner = world.run();
        served = world.served();
        api = served.nodes().api();
    }

    @AfterEach
    void end() {
        served.close();
    }

    private Path state(String folder) {
        return top.resolve(folder).resolve(".belt/demo");
    }

    private BeltRun in(String folder) throws IOException {
        var run = new BeltRun(Files.createDirectories(top.resolve(folder)));
        run.env.put("BELT_API_PORT", Integer.toString(served.port()));
        return run;
    }

    /// An operator's folder as release 0.1 handed it over: the machines of that moment and a certificate.
    private BeltRun operator(String name, OperatorRole role) throws IOException {
        Path certs = Files.createDirectories(state(name).resolve("certs"));
        for (String file : List.of("config.yml", "machines.jsonl")) {
            Files.copy(state("owner").resolve(file), state(name).resolve(file));
        }
        OperatorCa ca = served.nodes().operatorCa();
        var pair = OperatorCa.newKeyPair();
        Files.writeString(certs.resolve("ca.pem"), ca.rootPem());
        Files.writeString(certs.resolve("key.pem"), Pem.of(pair.getPrivate()).reveal());
        Files.writeString(
                certs.resolve("cert.pem"),
                ca.client(pair.getPublic(), new Operator(name, role)).pem());
        BeltRun run = in(name);
        run.belt(0, "use", "demo");
        return run;
    }

    private BeltRun admin(String name) throws IOException {
        BeltRun run = operator(name, OperatorRole.ADMIN);
        Files.createSymbolicLink(state(name).resolve("fake"), state("owner").resolve("fake"));
        return run;
    }

    private static void create(BeltRun run, String names) {
        run.belt(0, "create", "512mb", names, "--bare");
    }

    private static void remove(int exit, BeltRun run, String name) {
        run.belt(exit, "rm", "-y", "--accept-risk", "data-loss,lose-quorum", name);
    }

    private List<String> recorded(String folder) {
        return new ClusterState(state(folder), Access.READ_ONLY)
                .inventory().machines().stream().map(Machine::name).toList();
    }

    @Test
    void foldersOfTheReleasedVersionAreTakenOver() throws Exception {
        create(owner, "old");
        BeltRun ada = admin("ada");
        BeltRun bob = operator("bob", OperatorRole.READ);
        remove(0, owner, "old");

        create(ada, "new");
        bob.belt(0, "ls", "-q");

        assertThat(bob.out.lines()).containsExactly("new", "node1");
        assertThat(recorded("ada")).containsExactly("new", "node1");
        assertThat(state("ada").resolve("pki/ca-key.pem")).doesNotExist();
        assertThat(state("ada").resolve("id_ed25519")).doesNotExist();
    }

    @Test
    void aMachineThatIsRecreatedDuringThePromptKeepsItsRecord() throws Exception {
        create(owner, "w1");
        BeltRun waiting = in("owner");
        waiting.confirmAfter(() -> {
            remove(0, owner, "w1");
            create(owner, "w1");
        });

        waiting.belt(6, "rm", "w1");

        assertThat(waiting.err).contains("the machines of cluster demo changed");
        assertThat(recorded("owner")).contains("w1");
    }

    @Test
    void aSecondCommandWaitsForTheFirst() throws Exception {
        create(owner, "w1");
        BeltRun ada = admin("ada");
        api.mirror().lease("other", "", "bob@laptop", "upgrade", MINUTE);

        ada.belt(6, "create", "512mb", "w2", "--bare", "--timeout", "1s");
        assertThat(ada.err).contains("state.leased", "'upgrade' of bob@laptop");
        assertThat(state("owner").resolve("fake/w2")).doesNotExist();

        var waiting = CompletableFuture.runAsync(() -> create(ada, "w2"));
        Await.until(
                "the wait is said",
                () ->
                        ada.errSoFar().contains("waiting: cluster demo")
                                && !ada.errSoFar().contains("state.leased"));
        api.mirror().write("other", Duration.ZERO, Map.of());
        waiting.get();
        assertThat(recorded("ada")).contains("w2");
    }

    @Test
    void twoFoldersMakeMachinesAtOnce() throws Exception {
        create(owner, "w1");
        BeltRun ada = admin("ada");

        var first = CompletableFuture.runAsync(() -> create(ada, "a[1:5]"));
        create(owner, "o[1:5]");
        first.get();

        owner.belt(0, "ls", "--refresh");
        ada.belt(0, "ip", "o5");
        assertThat(recorded("owner")).hasSize(12).isEqualTo(recorded("ada"));
        assertThat(new ClusterState(state("ada"), Access.READ_ONLY).inventory().machines())
                .extracting(Machine::addresses)
                .doesNotHaveDuplicates();
    }

    @Test
    void theLeaseOfAKilledCommandEndsAtOnceForItsFolderAndByItselfForOthers() throws Exception {
        create(owner, "w1");
        api.mirror().lease("killed", "", "me", "create", MINUTE);
        Files.writeString(state("owner").resolve("lease"), "killed\n");

        owner.belt(0, "create", "512mb", "w2", "--bare", "--timeout", "1s");
        assertThat(state("owner").resolve("lease")).doesNotExist();

        assertThat(
                        api.mirror()
                                .lease("killed too", "", "me", "create", Duration.ofSeconds(1))
                                .granted())
                .isTrue();
        create(admin("ada"), "w3");
        assertThatThrownBy(() ->
                        api.mirror()
                                .write(
                                        "killed too",
                                        MINUTE,
                                        Map.of("open-1", Bytes.of(new byte[1]))))
                .isInstanceOf(BeltException.Conflict.class);
    }

    @Test
    void aCommandThatChoseFromAnOutdatedFolderDoesNothing() throws Exception {
        create(owner, "w1");
        create(admin("ada"), "w2");

        remove(6, owner, "w1"); // it has not heard of another folder yet
        assertThat(owner.err).contains("state.outdated");
        assertThat(recorded("owner")).containsExactly("node1", "w1", "w2");

        remove(0, owner, "w1");
    }

    @Test
    void updatingTheConfigurationKeepsAnotherOperatorsChange() throws Exception {
        create(owner, "w1");
        admin("ada").belt(0, "cluster", "update", "region=sgp1");

        int exit = owner.run("cluster", "update", "image=123456");

        Path config = state("owner").resolve("config.yml");
        assertThat(config).content().contains("sgp1").doesNotContain("123456");
        assertThat(exit).isEqualTo(6);
        assertThat(owner.err).contains("state.outdated");

        owner.belt(0, "cluster", "update", "image=123456");

        assertThat(config).content().contains("sgp1", "123456");
    }

    @Test
    void withoutAManagerTheFolderWorksAndCatchesUpLater() throws Exception {
        create(owner, "w1");
        BeltRun ada = admin("ada");
        create(ada, "w2");
        owner.belt(0, "ls", "--refresh");
        owner.env.put("BELT_API_PORT", Integer.toString(Ports.free()));

        create(owner, "w3");
        assertThat(owner.err)
                .contains("no manager is responding: using only the local cluster directory");
        remove(0, ada, "w1");
        owner.env.put("BELT_API_PORT", Integer.toString(served.port()));
        owner.belt(0, "ls", "--refresh");

        ada.belt(0, "ip", "w3");
        assertThat(recorded("ada"))
                .containsExactly("node1", "w2", "w3")
                .isEqualTo(recorded("owner"));
    }

    @Test
    void gcRemovesOnlyMachinesThatTheManagersDoNotKnow() throws Exception {
        create(owner, "w1");
        BeltRun ada = admin("ada");
        create(owner, "w2");
        Path atProvider = state("owner").resolve("fake/w2");
        ada.env.put("BELT_API_PORT", Integer.toString(Ports.free()));

        ada.belt(6, "gc", "-y", "--accept-risk", "data-loss");
        assertThat(atProvider).exists();

        ada.env.put("BELT_API_PORT", Integer.toString(served.port()));
        String machine = Files.readString(atProvider);
        remove(0, owner, "w2");
        ada.belt(0, "ls", "--refresh");
        Files.writeString(atProvider, machine);
        BeltRun reader = operator("reader", OperatorRole.READ);
        Files.createSymbolicLink(state("reader").resolve("fake"), atProvider.getParent());
        reader.belt(4, "gc", "-y", "--accept-risk", "data-loss");
        ada.belt(0, "gc", "-y", "--accept-risk", "data-loss");
        assertThat(atProvider).doesNotExist();
    }

    @Test
    void aListThatNoManagerConfirmsSaysSo() throws Exception {
        BeltRun ada = admin("ada");
        ada.belt(0, "ls");
        assertThat(ada.err).isEmpty();

        ada.env.put("BELT_API_PORT", Integer.toString(Ports.free()));
        ada.belt(0, "ls");
        assertThat(ada.err)
                .contains("may be missing; to query the providers, run belt ls --refresh");
    }

    @Test
    void aFolderThatIsNotSharedAsksNobodyToRead() throws Exception {
        create(owner, "w1");
        try (var manager = new ServerSocket(0, 5, InetAddress.getByName("127.99.0.1"))) {
            owner.env.put("BELT_API_PORT", Integer.toString(manager.getLocalPort()));
            owner.belt(0, "ls");
            owner.belt(0, "ip", "w1");

            manager.setSoTimeout(1);
            assertThatThrownBy(manager::accept).isInstanceOf(SocketTimeoutException.class);
        }
    }

    @Test
    @Tag("full")
    void silentManagersAreWaitedForOnlyOnce() throws Exception {
        BeltRun ada = admin("ada");
        try (var manager = new ServerSocket(0, 50, InetAddress.getByName("127.99.0.1"))) {
            ada.env.put("BELT_API_PORT", Integer.toString(manager.getLocalPort()));
            ada.belt(0, "ip", "node1");
            ada.env.put("BELT_API_PORT", Integer.toString(served.port()));
            create(owner, "w1");
            ada.belt(5, "ip", "w1");

            ada.clock = InstantSource.offset(ada.clock, Duration.ofMinutes(2));
            ada.belt(0, "ip", "w1");
        }
    }

    @Test
    void dockersApiKnowsNothingOfTheMirrorAndOnlyAdminsGetItsKeys() throws Exception {
        create(owner, "w1");
        operator("ci", OperatorRole.DEPLOY);
        String id =
                served.nodes()
                        .store()
                        .read(view -> view.resources(MirrorPart.KIND).iterator().next().secretId());

        assertThat(api.files().list(SharedFile.Kind.SECRET)).isEmpty();
        assertThatThrownBy(() -> api.files().remove(SharedFile.Kind.SECRET, id))
                .isInstanceOf(BeltException.NotFound.class);
        assertThatThrownBy(() -> api.files().remove(SharedFile.Kind.SECRET, ".mirror/open-head"))
                .isInstanceOf(BeltException.NotFound.class);
        try (var ci =
                ClusterClient.of(
                        Credentials.read(state("ci").resolve("certs")),
                        "127.99.0.1",
                        served.port(),
                        Route.DIRECT,
                        Patience.of(MINUTE, MINUTE),
                        ChangePolicy.allowedFor(""))) {
            assertThat(ci.mirror().read(List.of("open"), 0).versions().keySet())
                    .isNotEmpty()
                    .allMatch(name -> name.startsWith("open-"));
            assertThatThrownBy(() -> ci.mirror().read(List.of("keys"), 0))
                    .hasMessageContaining("needs the role admin");
            assertThatThrownBy(() -> ci.mirror().lease("ci", "", "ci", "rm", MINUTE))
                    .hasMessageContaining("needs the role admin");
        }
    }

    @Test
    @Tag("full")
    void aBackupRebuildsTheFolderWhichThenLearnsWhatHappenedSince() throws Exception {
        create(owner, "w1");
        BeltRun heir = in("heir");
        for (BeltRun each : List.of(owner, heir)) {
            each.env.put("PHRASE", "correct horse");
            each.env.put("BELT_BACKUP_PASSPHRASE", "env:PHRASE");
        }
        owner.belt(0, "cluster", "backup", "../demo.backup");
        remove(0, owner, "w1");

        heir.belt(0, "adopt", "backup:../demo.backup", "--plan");
        assertThat(top.resolve("heir/.belt")).doesNotExist();
        heir.belt(0, "adopt", "backup:../demo.backup");

        assertThat(recorded("heir")).containsExactly("node1");
        for (String key : List.of("id_ed25519", "pki/ca-key.pem")) {
            assertThat(state("heir").resolve(key))
                    .hasSameBinaryContentAs(state("owner").resolve(key));
            assertThat(
                            PosixFilePermissions.toString(
                                    Files.getPosixFilePermissions(state("heir").resolve(key))))
                    .isEqualTo("rw-------");
        }
        heir.belt(0, "node", "ls");
        heir.belt(6, "adopt", "backup:../demo.backup");
    }

    private Invocation invocation(String folder, Connections connections) throws IOException {
        var nowhere =
                new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);
        var io =
                new Io(
                        InputStream.nullInputStream(),
                        nowhere,
                        nowhere,
                        Terminals.NONE,
                        in(folder).env,
                        top.resolve(folder),
                        top,
                        InstantSource.system(),
                        () -> 0);
        return new CommandSession(
                io.environment(),
                Reporter.SILENT,
                new TerminalPrompt(io, true, List.of()),
                StopRequest.NEVER,
                Access.READ_WRITE,
                new Limits(4, MINUTE, 100, 0, null, true),
                new Invocation.Selection(Optional.empty(), List.of()),
                false,
                List.of("test"),
                connections);
    }

    @Test
    @Tag("full")
    void aCommandThatLosesItsLeaseIsStoppedAndWritesNothingToTheCluster() throws Exception {
        create(owner, "w1");
        try (var connections = new Connections()) {
            Invocation invocation = invocation("owner", connections);
            ClusterContext context = ClusterContext.of(invocation, invocation.cluster());
            ClusterLock lock = new AccessWiring(context).locks().take("test");
            api.mirror()
                    .lease(
                            "other",
                            Files.readString(state("owner").resolve("lease")).strip(),
                            "bob@laptop",
                            "up",
                            MINUTE);
            context.cluster().inventory().remove(List.of("w1"));

            Await.until("the work is to stop", () -> context.interrupts().requested());

            assertThatThrownBy(lock::close)
                    .isInstanceOf(BeltException.Conflict.class)
                    .hasMessageContaining("'up', run by bob@laptop");
            assertThat(MirroredFolder.fetch(api).machines()).contains("w1");
            api.mirror().write("other", Duration.ZERO, Map.of());
        }
        remove(0, owner, "w1");
        assertThat(MirroredFolder.fetch(api).machines()).containsExactly("node1");
    }
}
