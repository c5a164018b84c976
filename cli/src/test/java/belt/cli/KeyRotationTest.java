package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.Secret;
import belt.model.Cluster;
import belt.model.ServiceSpec;
import belt.operations.access.mirror.MirroredFolder;
import belt.operations.access.ssh.AdminKeys;
import belt.operations.workspace.cluster.StagedKeys;
import belt.operations.workspace.state.Access;
import belt.operations.workspace.state.ClusterState;
import belt.pki.storage.DataKey;
import belt.pki.storage.IdentityFolder;
import belt.provision.ssh.key.SshKeyPair;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Key rotation together with the monitor, locked managers, restores and other admins.
@Tag("slow")
class KeyRotationTest {
    private static final String ROTATE = "cluster rotate-keys ";

    @SuppressWarnings("NullAway.Init") // started by each test
    @AutoClose
    private HostedCluster cluster;

    @Test
    void leavesAUsersOwnMonitorStackAlone() throws Exception {
        startWithExamples();
        String create =
                "service create -d --label com.docker.stack.namespace=monitor --name monitor_";
        cluster.belt(create + "prometheus hello");
        cluster.belt(create + "grafana --constraint 'node.hostname == node1' -p 3000:3000 hello");
        ServiceSpec before = grafana();

        cluster.belt(ROTATE + "operators monitor");

        assertThat(grafana()).isEqualTo(before);
        assertThat(cluster.belt("history").out)
                .contains("keys rotated: operators", "keys rotated: monitor");
    }

    @Test
    void deploysNewCredentialsForBothMonitors() throws Exception {
        startWithExamples();
        cluster.belt("monitor up -d --port 3001 node1");
        String key = read("monitor/key.pem");
        cluster.belt(ROTATE + "operators");
        assertThat(secrets()).contains(read("monitor/key.pem").strip()).doesNotContain(key.strip());

        cluster.belt("monitor up -d --influxdb --port 3001 node1");
        List<String> old = passwords();
        cluster.belt(ROTATE + "monitor");

        assertThat(secrets())
                .contains(passwords())
                .contains("&p=" + read("monitor/influxdb-writer"))
                .doesNotContain(old);
        assertThat(grafana().container().configs()).hasSize(4);
        assertThat(grafana().container().command()).endsWith("/reset-password.sh");
        cluster.belt("monitor up --plan --exit-code --influxdb --port 3001 node1");
    }

    @Test
    void anAdminContinuesOnceALockedManagerIsBack() throws Exception {
        cluster = HostedCluster.start(3, "swarm join --manager node1 'node[2:3]'");
        cluster.api().cluster().change(spec -> spec.withAutoLock(true));
        Secret key = Objects.requireNonNull(stored().lock()).key();
        createAda();
        var ada = new BeltRun(state().folder().resolve("operators/ada"));
        ada.env.putAll(cluster.operator().env);
        var follower = cluster.hosts().nodes().node(cluster.follower());
        cluster.await(
                "its keys are locked",
                new IdentityFolder(follower.config().stateDir().resolve("certificates"))::isLocked);
        follower.restart();

        String[] rotate = HostedCluster.words(ROTATE + "log node-ca secrets");
        ada.belt(6, rotate);
        assertThat(ada.err).contains("--host " + follower.name() + " docker swarm unlock");
        follower.membership().stored().unlock(key);
        cluster.hosts().nodes().awaitReady();
        ada.belt(0, rotate);

        assertThat(ada.err).contains("the unlock key is not replaced");
        follower.restart();
        follower.membership().stored().unlock(key);
        Cluster expected = stored();
        cluster.await(
                "it has read its log",
                () ->
                        follower.manager()
                                .store()
                                .<Boolean>read(view -> expected.equals(view.cluster())));
        assertThat(state().filesBelow("", 8)).noneMatch(file -> read(file).contains(key.reveal()));
    }

    @Test
    void restoresAnEarlierBackupAndDropsTheAdminsThatItLacks() throws Exception {
        cluster = HostedCluster.startAlone();
        Files.writeString(cluster.folder().resolve("value"), "hunter2");
        cluster.belt("secret create password value");
        withPassphrase("cluster backup demo.backup");
        createAda();
        cluster.belt(ROTATE + "log node-ca secrets");

        cluster.api("node1").membership().leave(true);
        assertThat(withPassphrase(10, "cluster restore demo.backup node1"))
                .contains("predates a key rotation", "expose");
        assertThat(withPassphrase("cluster restore --accept-risk expose demo.backup node1"))
                .contains("belt cluster rotate-keys");
        assertThat(secrets()).contains("hunter2");
        assertThat(new AdminKeys(state()).all()).hasSize(1);
        cluster.belt(ROTATE + "operators");
        assertThat(new AdminKeys(state()).all()).isEmpty();

        SshKeyPair next = SshKeyPair.generate("next");
        StagedKeys staged = StagedKeys.ssh(state());
        staged.stage(
                () -> new StagedKeys.Pair(next.publicLine(), next.privateKey()),
                _ -> Optional.empty());
        staged.activate();
        assertThat(restore()).contains("predates a key rotation");
        assertThat(MirroredFolder.fetch(cluster.api()).findFile(staged.publicFile()))
                .contains(next.publicLine());
    }

    @Test
    void warnsOfKeysImportedFromDockerMachine() throws Exception {
        cluster = HostedCluster.startAlone();
        state().writePrivate("imported/node1/key.pem", new byte[] {'x'});
        state().writePrivate("imported/node1/id_rsa", new byte[] {'x'});

        assertThat(cluster.belt(ROTATE + "--plan").err)
                .contains("can use the engines of node1", "will be removed from node1");
    }

    private void startWithExamples() throws Exception {
        cluster = HostedCluster.startAlone();
        Files.createSymbolicLink(
                cluster.folder().resolve("examples"), Path.of("../examples").toRealPath());
    }

    /// These hosts have no `authorized_keys`, so the key is not delivered.
    private void createAda() {
        cluster.hosts().all().forEach(host -> host.acceptLogins(false));
        cluster.belt("operator create ada --role admin");
    }

    private String restore() {
        cluster.api("node1").membership().leave(true);
        return withPassphrase("cluster restore --accept-risk expose demo.backup node1");
    }

    private String withPassphrase(String line) {
        return withPassphrase(0, line);
    }

    private String withPassphrase(int exit, String line) {
        BeltRun run = cluster.operator();
        run.env.putAll(Map.of("BELT_BACKUP_PASSPHRASE", "env:PHRASE", "PHRASE", "correct horse"));
        run.belt(exit, HostedCluster.words(line));
        return run.err;
    }

    private ServiceSpec grafana() {
        return cluster.api().services().require("monitor_grafana").spec();
    }

    private List<String> passwords() {
        return Stream.of("password", "influxdb-reader", "influxdb-writer")
                .map(name -> read("monitor/" + name))
                .toList();
    }

    /// The content of all secrets and configs.
    private String secrets() {
        DataKey key = DataKey.of(stored().dataKey());
        return cluster.hosts().nodes().store().read(view -> List.copyOf(view.files())).stream()
                .map(file ->
                        new String(
                                key.open(file.sealed(), file.id()).toArray(),
                                StandardCharsets.UTF_8))
                .collect(Collectors.joining("\n"));
    }

    private Cluster stored() {
        return cluster.hosts().nodes().store().read(view -> Objects.requireNonNull(view.cluster()));
    }

    private ClusterState state() {
        return new ClusterState(cluster.folder().resolve(".belt/demo"), Access.READ_WRITE);
    }

    private String read(String file) {
        return state().read(file).orElseThrow();
    }
}
