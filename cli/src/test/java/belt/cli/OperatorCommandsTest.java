package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.fake.ServedCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Operators of a real cluster, each with the folder that it was given.
class OperatorCommandsTest {
    @TempDir private Path folder;
    private BeltRun owner;
    private ServedCluster served;

    @BeforeEach
    void begin() {
        ServedWorld world = ServedWorld.in(folder, 1);
        owner = world.run();
        served = world.served();
    }

    @AfterEach
    void end() {
        served.close();
    }

    private BeltRun operator(String name, String role) {
        owner.belt(0, "operator", "create", name, "--role", role);
        Path given = Path.of(owner.out.strip());
        assertThat(given).isEqualTo(folder.resolve(".belt/demo/operators").resolve(name));
        var run = new BeltRun(given);
        run.env.put("BELT_API_PORT", Integer.toString(served.port()));
        return run;
    }

    @Test
    void eachDoesWhatItsRoleAllowsUntilItIsRevoked() throws Exception {
        BeltRun ada = operator("ada", "read");
        BeltRun ci = operator("ci", "deploy");

        ci.belt(0, "service", "create", "--name", "web", "--detach", "hello");
        ada.belt(0, "service", "ls");
        assertThat(ada.out).contains("web");
        ada.belt(4, "service", "rm", "web");
        assertThat(ada.err)
                .contains("operator ada has the role read, this request needs the role deploy");
        ci.belt(4, "node", "update", "--availability", "drain", "node1");
        assertThat(ci.err).contains("needs the role admin");
        ci.belt(4, "operator", "ls");
        ada.belt(4, "swarm", "join-token", "worker");
        assertThat(ada.out).doesNotContain("SWMTKN");

        owner.belt(0, "operator", "revoke", "ada");
        ada.belt(4, "service", "ls");
        assertThat(ada.err).contains("the certificate of operator ada was revoked");
        owner.belt(0, "operator", "ls");
        assertThat(owner.out).containsPattern("ada.*revoked").containsPattern("ci.*valid");
    }

    @Test
    void theFolderHoldsWhatDockerNeedsAndNoOtherKey() throws Exception {
        operator("ada", "read");
        Path given = folder.resolve(".belt/demo/operators/ada/.belt/demo");
        for (String file : new String[] {"ca.pem", "cert.pem", "key.pem"}) {
            assertThat(given.resolve("certs").resolve(file)).exists();
        }
        assertThat(Files.getPosixFilePermissions(given.resolve("certs/key.pem")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(given.resolve("pki")).doesNotExist();
        assertThat(given.resolve("id_ed25519")).doesNotExist();
    }

    @Test
    void beltReplacesItsOwnCertificateIfThatIsRevoked() throws Exception {
        owner.belt(0, "node", "ls");
        Path own = folder.resolve(".belt/demo/certs");
        Path copy = Files.createDirectory(folder.resolve("copy")).resolve("cert.pem");
        Files.copy(own.resolve("cert.pem"), copy);

        owner.belt(0, "operator", "revoke", "--certificate", "copy/cert.pem");

        assertThat(own.resolve("cert.pem")).content().isNotEqualTo(Files.readString(copy));
        owner.belt(0, "node", "ls");
    }

    @Test
    void theDeployRoleClaimsAndReleasesASharedVolume(@TempDir Path project) throws Exception {
        BeltRun ci = operator("ci", "deploy");
        String file =
                """
                services:
                  a: {image: a, volumes: ['data:/data']}
                  b: {image: b, volumes: ['data:/data'], deploy: {placement: {constraints: [node.role==manager]}}}
                volumes: {data: {%s}}
                """;
        Path compose = Files.writeString(project.resolve("compose.yaml"), file.formatted(""));
        String[] deploy = {
            "stack", "deploy", "-d", "--resolve-image", "never", "-c", compose.toString(), "shop"
        };
        ci.belt(0, deploy);
        ci.belt(0, "service", "rm", "-y", "shop_a", "shop_b");
        ci.belt(0, "volume", "ls");
        assertThat(ci.out).contains("shop_data");
        Files.writeString(compose, file.formatted("x-belt: {claim: false}"));
        ci.belt(0, deploy);
        ci.belt(0, "volume", "ls");
        assertThat(ci.out).doesNotContain("shop_data");
    }

    @Test
    void aProjectWithHostAccessIsRejectedBeforeAnythingIsCreated() throws Exception {
        Path file =
                Files.writeString(
                        folder.resolve("compose.yaml"),
                        "services: {app: {image: hello}, vpn: {image: hello, privileged: true}}");
        BeltRun ci = operator("ci", "deploy");

        ci.belt(4, "compose", "up", "-d", "-p", "home", "-f", file.toString());

        assertThat(ci.err).contains("needs the role admin", "have host access: home_vpn");
        assertThat(served.nodes().api().services().list()).isEmpty();
    }
}
