package belt.daemon.api;

import static org.assertj.core.api.Assertions.assertThat;

import belt.daemon.testkit.TestCluster;
import belt.daemon.testkit.TestNode;
import belt.http.json.JsonBodies;
import belt.http.server.ClientRights;
import belt.http.testkit.TlsCaller;
import belt.model.OperatorCertificate;
import belt.pki.Credentials;
import belt.pki.IssuedCertificate;
import belt.pki.Operator;
import belt.pki.OperatorCa;
import belt.pki.OperatorRole;
import belt.pki.Pem;
import belt.pki.tls.TlsContexts;
import belt.spec.json.ServiceSpecJson;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// What operators read of a cluster, and until when.
class OperatorRightsTest {
    private static final String WEB =
            """
            {"Name":"private","TaskTemplate":{"ContainerSpec":{"Image":"x","Env":["A=hidden"]}}}\
            """;

    private static final Duration YEAR = Duration.ofDays(365);

    @AutoClose private final TestCluster cluster = TestCluster.start(1, 0);
    private final TestNode node = cluster.node("node1");

    private Credentials operator(OperatorRole role) {
        KeyPair keys = OperatorCa.newKeyPair();
        IssuedCertificate issued =
                cluster.operatorCa().client(keys.getPublic(), new Operator("ada", role), YEAR);
        return Credentials.of(issued.pem(), Pem.of(keys.getPrivate()));
    }

    private Credentials manager() {
        return node.membership().identity().get().credentials();
    }

    private TlsCaller connect(Credentials client) throws Exception {
        return TlsCaller.connect(
                TlsContexts.client(client, List.of(cluster.operatorCa().root())),
                node.apiAddress());
    }

    private static String serial(Credentials client) {
        return client.certificate().getSerialNumber().toString(16);
    }

    @Test
    void readersSeeTheClusterAndAdministratorsItsTokens() throws Exception {
        cluster.control()
                .createService(
                        ServiceSpecJson.read(
                                JsonBodies.parse(WEB.getBytes(StandardCharsets.UTF_8))));
        try (TlsCaller reader = connect(operator(OperatorRole.READ));
                TlsCaller admin = connect(operator(OperatorRole.ADMIN));
                TlsCaller manager = connect(manager())) {
            assertThat(reader.ask("GET", "/v1.44/services", "").body()).contains("\"private\"");
            assertThat(reader.ask("GET", "/info", "").body()).contains("TrustRoot");
            assertThat(reader.ask("GET", "/v1.44/swarm", "").status()).isEqualTo(403);
            assertThat(admin.ask("GET", "/swarm", "").body()).contains("SWMTKN");
            assertThat(manager.ask("GET", "/swarm", "").body()).contains("SWMTKN");
        }
    }

    @Test
    void aRevokedCertificateIsRefusedOnAnOpenConnection() throws Exception {
        Credentials ada = operator(OperatorRole.ADMIN);
        try (TlsCaller open = connect(ada);
                TlsCaller manager = connect(manager())) {
            assertThat(open.ask("GET", "/nodes", "").status()).isEqualTo(200);
            String forwarded = ClientRights.OPERATOR + ": " + serial(ada) + "\r\n";
            assertThat(manager.ask("GET", "/nodes", forwarded).status()).isEqualTo(200);

            Instant made = Instant.now();
            cluster.control()
                    .addOperator(
                            new OperatorCertificate(
                                    serial(ada), "ada", "admin", made, made.plus(YEAR), null));
            cluster.control().revokeOperator(serial(ada));

            for (String path : List.of("/nodes", "/_ping", "/containers/json")) {
                TlsCaller.Answer answer = open.ask("GET", path, "");
                assertThat(answer.status()).isEqualTo(403);
                assertThat(answer.body()).contains("the certificate of operator ada was revoked");
            }
            assertThat(manager.ask("GET", "/nodes", forwarded).body()).contains("was revoked");
            assertThat(manager.ask("GET", "/nodes", "").status()).isEqualTo(200);
        }
    }

    private static String web(String members) {
        return "{\"Name\":\"web\",\"Mode\":{\"Replicated\":{\"Replicas\":0}},\"TaskTemplate\":{\"ContainerSpec\":{\"Image\":\"x\","
                + members
                + "}}}";
    }

    private static TlsCaller.Answer post(
            TlsCaller caller, String target, String agent, String members) throws Exception {
        return caller.ask(
                "POST",
                "/v1.41" + target,
                "Content-Type: application/json\r\nUser-Agent: " + agent + "\r\n",
                web(members));
    }

    /// Repeats the request if a control loop has changed the service since it was read.
    private static TlsCaller.Answer update(
            TlsCaller caller, String query, String agent, String members) throws Exception {
        while (true) {
            long version =
                    JsonBodies.parse(
                                    caller.ask("GET", "/services/web", "")
                                            .body()
                                            .getBytes(StandardCharsets.UTF_8))
                            .object("Version")
                            .number("Index");
            TlsCaller.Answer answer =
                    post(caller, "/services/web/update?version=" + version + query, agent, members);
            if (!answer.body().contains("out of sequence")) {
                return answer;
            }
        }
    }

    @Test
    void onlyAdminsGrantChangeOrRestoreHostAccess() throws Exception {
        String plain = "\"User\":\"app\",\"BeltComplete\":true";
        try (TlsCaller deployer = connect(operator(OperatorRole.DEPLOY));
                TlsCaller admin = connect(operator(OperatorRole.ADMIN))) {
            assertThat(post(deployer, "/services/create", "belt/1", plain).status()).isEqualTo(201);
            for (String access :
                    List.of(
                            "\"Privileged\":true",
                            "\"PidMode\":\"host\"",
                            "\"IpcMode\":\"host\"",
                            "\"OciRuntime\":\"nvidia\"",
                            "\"DeviceRequests\":[{\"Count\":1}]",
                            "\"Devices\":[{\"PathOnHost\":\"/a\",\"PathInContainer\":\"/a\",\"CgroupPermissions\":\"r\"}]")) {
                assertThat(post(deployer, "/services/create", "belt/1", access).body())
                        .contains("has host access", "needs the role admin");
                assertThat(update(deployer, "", "belt/1", access).status()).isEqualTo(403);
                assertThat(update(admin, "", "belt/1", access).status()).isEqualTo(200);
                assertThat(update(deployer, "", "Docker-Client/20", plain).status()).isEqualTo(403);
                assertThat(update(admin, "", "belt/1", plain).status()).isEqualTo(200);
                assertThat(update(deployer, "&rollback=previous", "belt/1", plain).status())
                        .isEqualTo(403);
                assertThat(update(deployer, "", "belt/1", "\"IpcMode\":\"shareable\"").status())
                        .isEqualTo(200);
            }
        }
    }

    @Test
    void otherClientsKeepTheContainerSettingsThatTheyOmit() throws Exception {
        try (TlsCaller admin = connect(operator(OperatorRole.ADMIN))) {
            post(
                    admin,
                    "/services/create",
                    "belt/1",
                    "\"Privileged\":true,\"Domainname\":\"lan\",\"Privileges\":{\"NoNewPrivileges\":true}");

            update(
                    admin,
                    "&registryAuthFrom=spec",
                    "Docker-Client/20",
                    "\"User\":\"app\",\"Privileged\":false");

            var container =
                    ServiceSpecJson.read(
                                    JsonBodies.parse(
                                                    admin.ask("GET", "/services/web", "")
                                                            .body()
                                                            .getBytes(StandardCharsets.UTF_8))
                                            .object("Spec"))
                            .container();
            assertThat(container.user()).isEqualTo("app");
            assertThat(container.domainname()).isEqualTo("lan");
            assertThat(container.privileges().noNewPrivileges()).isTrue();
            assertThat(container.privileged()).isFalse();
        }
    }
}
