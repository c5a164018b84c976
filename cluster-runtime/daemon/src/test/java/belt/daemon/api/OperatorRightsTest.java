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
}
