package belt.http;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.codec.RecordCodec;
import belt.http.relay.Engine;
import belt.http.relay.LeaderForwarder;
import belt.http.server.ApiServer;
import belt.http.server.Listener;
import belt.http.server.Permission;
import belt.http.server.Router;
import belt.http.swarm.node.LocalTask;
import belt.http.swarm.node.OwnInfo;
import belt.http.testkit.FakeLogs;
import belt.http.testkit.ScriptedEngine;
import belt.http.testkit.StoredCluster;
import belt.http.testkit.TlsCaller;
import belt.model.NodeId;
import belt.model.ServiceSpec;
import belt.model.backup.BackupScope;
import belt.model.backup.HandoverRequest;
import belt.model.backup.RepositoryRequest;
import belt.model.backup.VolumeHandover;
import belt.model.backup.VolumeSnapshot;
import belt.model.group.GroupLabels;
import belt.model.route.ProxyLabels;
import belt.model.setting.BackupSettings;
import belt.pki.CertificateRole;
import belt.pki.ClusterCa;
import belt.pki.Credentials;
import belt.pki.IssuedCertificate;
import belt.pki.Member;
import belt.pki.Operator;
import belt.pki.OperatorCa;
import belt.pki.OperatorRole;
import belt.pki.Pem;
import belt.pki.tls.CheckingTrustManager;
import belt.pki.tls.CurrentKeyManager;
import belt.pki.tls.TlsContexts;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Who may send which request, for every route that there is. The server's TLS accepts any certificate here, so that only
/// the API itself decides.
class RightsTest {
    private static final Duration YEAR = Duration.ofDays(365);

    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.now());
    private final OperatorCa operators = OperatorCa.create(InstantSource.system());
    private final ClusterCa nodes = ClusterCa.create(InstantSource.system());
    private final StoredCluster cluster = new StoredCluster();
    @TempDir private Path folder;
    private Router api;
    private ApiServer server;

    @BeforeEach
    void begin() {
        api =
                DockerApi.of(
                        Engine.at(folder.resolve("engine")),
                        cluster,
                        new FakeLogs(),
                        new LeaderForwarder(
                                () -> {
                                    throw new AssertionError("nothing is forwarded");
                                },
                                Duration.ZERO),
                        new OwnInfo("node1", "0.1.0", "x86_64", 1, 1, List.of()),
                        now::get);
        KeyPair keys = OperatorCa.newKeyPair();
        Credentials own =
                credentials(
                        keys, operators.server(keys.getPublic(), "node1", List.of("127.0.0.1")));
        SSLContext tls =
                TlsContexts.of(
                        new CurrentKeyManager(() -> own), new CheckingTrustManager(_ -> "anybody"));
        var anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        server =
                ApiServer.start(
                        List.of(new Listener.Tls(anyPort, tls)),
                        "Docker/0.1.0",
                        Duration.ofSeconds(5),
                        api);
    }

    @AfterEach
    void end() {
        server.close();
    }

    private static Credentials credentials(KeyPair keys, IssuedCertificate issued) {
        return Credentials.of(issued.pem(), Pem.of(keys.getPrivate()));
    }

    private Credentials operator(OperatorRole role) {
        KeyPair keys = OperatorCa.newKeyPair();
        return credentials(
                keys, operators.client(keys.getPublic(), new Operator("ada", role), YEAR));
    }

    private Credentials node(CertificateRole role) {
        KeyPair keys = OperatorCa.newKeyPair();
        var member = new Member("cluster", role, "n2");
        return credentials(keys, nodes.issue(keys.getPublic(), member, List.of(), YEAR));
    }

    private TlsCaller connect(Credentials client) throws Exception {
        return TlsCaller.connect(
                TlsContexts.client(client, List.of(operators.root())),
                server.tlsAddress().orElseThrow());
    }

    /// Every route, and requests that go to the engine.
    private List<Router.Shown> everything() {
        var all = new ArrayList<>(api.routes());
        assertThat(all).hasSizeGreaterThan(50);
        for (String path : List.of("/containers/json", "/images/json", "/volumes")) {
            all.add(new Router.Shown("GET", path, Permission.READ));
        }
        for (String path :
                List.of("/containers/x/exec", "/build", "/volumes/create", "/images/create")) {
            all.add(new Router.Shown("POST", path, Permission.DEPLOY));
        }
        all.add(new Router.Shown("GET", "/containers/x/top", Permission.DEPLOY));
        all.add(new Router.Shown("GET", "/containers/x/archive", Permission.DEPLOY));
        all.add(new Router.Shown("GET", "/containers/x/attach/ws", Permission.DEPLOY));
        all.add(new Router.Shown("GET", "/volumes/..%2Fcontainers%2Fx%2Fjson", Permission.ADMIN));
        all.add(new Router.Shown("GET", "/plugins", Permission.ADMIN));
        all.add(new Router.Shown("POST", "/plugins/pull", Permission.ADMIN));
        all.add(new Router.Shown("GET", "/unheard-of", Permission.ADMIN));
        return all;
    }

    private static String target(Router.Shown route) {
        return route.pattern().replaceAll("\\{[^}]*}", "private");
    }

    @Test
    void aWorkersIdentityIsRefusedByEveryRoute() throws Exception {
        try (TlsCaller worker = connect(node(CertificateRole.WORKER))) {
            for (Router.Shown route : everything()) {
                TlsCaller.Answer answer = worker.ask(route.method(), target(route), "");
                assertThat(answer.status()).as("%s", route).isEqualTo(403);
                if (!route.method().equals("HEAD")) {
                    assertThat(answer.body())
                            .isEqualTo("{\"message\":\"worker n2 may not use the API\"}\n");
                }
            }
        }
    }

    @Test
    void aRoleIsRefusedWhatItDoesNotInclude() throws Exception {
        for (OperatorRole role :
                List.of(OperatorRole.METRICS, OperatorRole.READ, OperatorRole.DEPLOY)) {
            Permission granted = Permission.valueOf(role.name());
            int refused = 0;
            try (TlsCaller ada = connect(operator(role))) {
                for (Router.Shown route : everything()) {
                    if (route.needed().compareTo(granted) <= 0) {
                        continue;
                    }
                    refused++;
                    TlsCaller.Answer answer = ada.ask(route.method(), target(route), "");
                    assertThat(answer.status()).as("%s", route).isEqualTo(403);
                    assertThat(answer.body())
                            .contains(
                                    "operator ada has the role "
                                            + role
                                            + ", this request needs the role "
                                            + route.needed());
                }
            }
            assertThat(refused).isGreaterThan(20);
        }
    }

    @Test
    void whoeverChangesTheClusterItselfIsAnAdministrator() {
        assertThat(api.routes())
                .filteredOn(route -> !route.method().matches("GET|HEAD"))
                // Handovers change claims, and are checked by their content.
                .filteredOn(route -> !route.pattern().startsWith("/belt/v1/handovers"))
                // Networks, tasks, containers, images, binds, claims, logins and failure reports
                // belong to
                // deployments. Resources are checked by kind, and relayed requests by the node that
                // receives them. A preview changes nothing.
                .filteredOn(route ->
                        route.pattern()
                                .matches(
                                        "/(swarm|nodes|belt/v1/(?!net|tasks|containers|images|binds|claims|deployments|project-previews|history/failures|resources|relay|preview|services/.*/(login|prefetch))).*"))
                .hasSizeGreaterThan(10)
                .allMatch(route -> route.needed() == Permission.ADMIN);
        assertThat(api.routes())
                .filteredOn(route ->
                        !route.method().matches("GET|HEAD") && route.needed() == Permission.READ)
                .extracting(route -> route.pattern())
                .containsExactly("/belt/v1/preview");
    }

    @Test
    void theMetricsRoleHasOnlyWhatPrometheusNeeds() {
        assertThat(api.routes())
                .filteredOn(route -> route.needed() == Permission.METRICS)
                .extracting(route -> route.method() + " " + route.pattern())
                .containsExactlyInAnyOrder(
                        "GET /_ping", "HEAD /_ping", "GET /nodes", "GET /metrics");
    }

    @Test
    void aCertificateExpiresOnAnOpenConnection() throws Exception {
        try (TlsCaller ada = connect(operator(OperatorRole.READ))) {
            assertThat(ada.ask("GET", "/nodes", "").status()).isEqualTo(200);
            now.set(Instant.now().plus(YEAR).plusSeconds(60));
            assertThat(ada.ask("GET", "/nodes", "").body()).contains("operator ada has expired");
        }
    }

    @Test
    void onlyAdminsEnterAContainerWithHostAccess() throws Exception {
        ScriptedEngine.Script script =
                (head, connection) -> {
                    String body =
                            head.contains("/vpn/json")
                                    ? "{\"Config\":{\"Labels\":{\"belt.host-access\":\"privileged\"}}}"
                                    : "{}";
                    connection.send(
                            "HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: "
                                    + body.length()
                                    + "\r\n\r\n"
                                    + body);
                };
        try (var _ = ScriptedEngine.start(folder.resolve("engine"), script);
                TlsCaller deployer = connect(operator(OperatorRole.DEPLOY));
                TlsCaller admin = connect(operator(OperatorRole.ADMIN))) {
            for (String action : List.of("exec", "attach", "archive")) {
                assertThat(deployer.ask("POST", "/v1.41/containers/vpn/" + action, "").body())
                        .contains("has host access (privileged)");
            }
            assertThat(deployer.ask("POST", "/belt/v1/containers/vpn/exec", "").body())
                    .contains("has host access (privileged)");
            assertThat(
                            admin.ask("POST", "/containers/vpn/exec", "X-Belt-Role: deploy\r\n")
                                    .status())
                    .as("through a gateway")
                    .isEqualTo(403);
            assertThat(deployer.ask("POST", "/containers/web/exec", "").status()).isEqualTo(200);
            assertThat(admin.ask("POST", "/containers/vpn/exec", "").status()).isEqualTo(200);
        }
    }

    @Test
    void onlyAdminsConnectToTheNodeAndToBeltsOwnServices() throws Exception {
        for (String name :
                List.of("db", "host", "privileged", ProxyLabels.SERVICE, GroupLabels.SERVICE)) {
            cluster.localTasks.put(
                    name,
                    new LocalTask(
                            ServiceSpec.ofImage(name, "hello")
                                    .changeContainer(container ->
                                            container.privileged(name.equals("privileged"))),
                            name.equals("host"),
                            _ -> {
                                throw new IOException("not listening");
                            },
                            _ -> {
                                throw new ConnectException("refused");
                            }));
            try (TlsCaller ci = connect(operator(OperatorRole.DEPLOY))) {
                assertThat(ci.ask("GET", "/belt/v1/tasks/" + name + "/ports/80", "").body())
                        .contains("\"Refused\":" + !name.equals("host"));
            }
            for (OperatorRole role : OperatorRole.values()) {
                boolean allowed =
                        role == OperatorRole.ADMIN
                                || (role == OperatorRole.DEPLOY && name.equals("db"));
                try (TlsCaller ada = connect(operator(role))) {
                    assertThat(ada.ask("POST", "/belt/v1/tasks/" + name + "/ports/80", "").status())
                            .as("%s to %s", role, name)
                            .isEqualTo(allowed ? 204 : 403);
                }
            }
        }
    }

    @Test
    void onlyAdministratorsSendProbes() {
        assertThat(api.routes())
                .filteredOn(route -> route.pattern().startsWith("/belt/v1/diagnosis/"))
                .isNotEmpty()
                .allMatch(route -> route.needed() == Permission.ADMIN);
    }

    @Test
    void onlyAdminsReadTheSnapshotsOfANodesPaths() throws Exception {
        String path = "shop_bind-host-etc";
        var snapshot =
                new VolumeSnapshot(
                        "4bba301e",
                        Instant.EPOCH,
                        path,
                        BackupScope.UNKNOWN,
                        "",
                        "",
                        path,
                        VolumeSnapshot.Pass.FINAL,
                        1,
                        1,
                        true,
                        false,
                        null);
        var export =
                new RepositoryRequest(
                        new BackupSettings(path, "/backups", 0, "", "", YEAR, YEAR, YEAR),
                        RepositoryRequest.Operation.EXPORT,
                        List.of(),
                        "",
                        List.of(snapshot));
        var part = new VolumeHandover.Part("copy", null, snapshot, null, "job", "");
        var handover =
                new HandoverRequest("handover1", new NodeId("n1"), List.of(part), Map.of(), false);
        try (TlsCaller deployer = connect(operator(OperatorRole.DEPLOY))) {
            for (TlsCaller.Answer answer :
                    List.of(
                            deployer.ask(
                                    "PUT",
                                    "/belt/v1/resources/repository-request/job?version=0",
                                    "Content-Type: application/json\r\n",
                                    payload(
                                            RecordCodec.of(RepositoryRequest.class)
                                                    .encode(export))),
                            deployer.ask(
                                    "POST",
                                    "/belt/v1/handovers",
                                    "Content-Type: application/json\r\n",
                                    payload(
                                            RecordCodec.of(HandoverRequest.class)
                                                    .encode(handover))))) {
                assertThat(answer.status()).as(answer.body()).isEqualTo(403);
                assertThat(answer.body()).contains("needs the role admin");
            }
        }
    }

    private static String payload(byte[] bytes) {
        return "{\"Payload\":\"" + Base64.getEncoder().encodeToString(bytes) + "\"}";
    }
}
