package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.fake.ServedCluster;
import belt.client.OperatorSummary;
import belt.core.testkit.Needs;
import belt.pki.Operator;
import belt.pki.OperatorCa;
import belt.pki.OperatorRole;
import belt.provider.digitalocean.testkit.FakeDigitalOcean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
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
        BeltRun run = createdBy(owner, name, role);
        assertThat(Path.of(owner.out.strip()))
                .isEqualTo(folder.resolve(".belt/demo/operators").resolve(name));
        return run;
    }

    private BeltRun createdBy(BeltRun creator, String name, String role) {
        creator.belt(0, "operator", "create", name, "--role", role);
        Path given = Path.of(creator.out.strip());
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
        assertThat(owner.err).contains("belt cluster rotate-keys");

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

        assertThat(ci.err).contains("needs the role admin", "service home_vpn has host access");
        assertThat(served.nodes().api().services().list()).isEmpty();
    }

    @Test
    void revokingAnAdminCoversTheOperatorsBelowHer() {
        BeltRun ada = operator("ada", "admin");
        BeltRun other = operator("other", "read");
        BeltRun bob = createdBy(ada, "bob", "admin");
        BeltRun eve = createdBy(bob, "eve", "read");
        BeltRun ci = createdBy(ada, "ci", "deploy");
        owner.belt(0, "operator", "ls");
        assertThat(owner.out).containsPattern("bob.*valid\tada").containsPattern("eve.*valid\tbob");

        owner.belt(0, "operator", "revoke", "ada", "--keep", "ci");
        assertThat(owner.err)
                .contains(
                        "bob, eve",
                        "ci stays valid",
                        "ada received the cluster's keys",
                        "next: belt cluster rotate-keys");
        List.of(ada, bob, eve).forEach(each -> each.belt(4, "node", "ls"));
        ci.belt(0, "node", "ls");

        owner.belt(0, "operator", "revoke", "ada");
        ci.belt(4, "node", "ls");
        other.belt(0, "history");
        assertThat(other.out)
                .contains("ada\toperator bob created", "operator eve revoked")
                .containsOnlyOnce("cluster keys lent to ada");
    }

    @Test
    void anAdminWhoRevokesHisCreatorKeepsHisAccess() {
        BeltRun bob = createdBy(operator("ada", "admin"), "bob", "admin");
        bob.belt(0, "operator", "revoke", "ada");
        assertThat(bob.err).contains("bob stays valid");
        bob.belt(0, "node", "ls");
    }

    @Test
    void aLowerRoleReplacesTheHigherOne() {
        operator("ci", "deploy");
        operator("ci", "read").belt(0, "service", "ls");
        owner.belt(0, "operator", "ls");
        assertThat(owner.out)
                .containsPattern("ci.*deploy.*revoked")
                .containsPattern("ci.*read.*valid");
    }

    @Test
    void renewalKeepsTheRoleAndTheLifetime() {
        owner.belt(0, "operator", "create", "ci", "--role", "deploy", "--days", "10");
        owner.belt(0, "operator", "renew", "ci", "--plan");
        assertThat(owner.out).contains("deploy, 10 days");
        owner.belt(0, "operator", "renew", "ci", "--days", "90");
        var expiries =
                served.nodes()
                        .store()
                        .read(view -> Objects.requireNonNull(view.cluster()).operatorExpiries());
        assertThat(expiries)
                .singleElement()
                .matches(each -> Duration.between(each.made(), each.expires()).toDays() > 80);
        owner.belt(0, "operator", "revoke", "ci");
        owner.belt(5, "operator", "renew", "ci");
    }

    @Test
    void backupsAreInTheHistoryAndUndoSkipsThem() {
        owner.belt(0, "service", "create", "--name", "web", "--detach", "hello");
        served.nodes().api().cluster().backup();
        served.nodes().api().cluster().backup();
        owner.belt(0, "history");
        assertThat(owner.out).containsOnlyOnce("cluster backup downloaded");
        owner.belt(0, "undo", "--plan");
        assertThat(owner.out).contains("service web");
    }

    @Test
    void theMonitorsCertificateIsReplacedWhenItIsUnlistedOrAnAdminIsRevoked() throws Exception {
        PlanWorld.copy(
                Path.of("../examples/monitor"),
                Files.createDirectories(folder.resolve("examples/monitor")));
        Path stored =
                Files.createDirectories(folder.resolve(".belt/demo/monitor")).resolve("cert.pem");
        Files.writeString(
                stored,
                served.nodes()
                        .operatorCa()
                        .client(
                                OperatorCa.newKeyPair().getPublic(),
                                new Operator("monitor", OperatorRole.READ))
                        .pem());
        owner.belt(0, "monitor", "up", "-d", "--port", "3100", "node1");
        operator("ada", "admin");

        owner.belt(0, "operator", "revoke", "ada");

        Instant later = Instant.now().plus(Duration.ofDays(3650));
        assertThat(served.nodes().api().operators().list())
                .filteredOn(OperatorSummary::isMonitor)
                .extracting(each -> each.role() + " " + each.state(later))
                .containsExactly("read revoked", "metrics revoked", "metrics valid");
        owner.belt(0, "monitor", "up", "--port", "3100", "--plan", "--exit-code", "node1");
        owner.belt(0, "operator", "revoke", "ada");
        assertThat(owner.out).contains("nothing to do");
        owner.belt(0, "monitor", "down");
        assertThat(served.nodes().api().operators().list())
                .allMatch(each -> each.revoked() != null);
    }

    @Test
    void aFailedFollowUpFailsTheCommandAfterItsMainChange() throws Exception {
        Path example = Files.createDirectories(folder.resolve("examples/monitor"));
        PlanWorld.copy(Path.of("../examples/monitor"), example);
        owner.belt(0, "monitor", "up", "-d", "--port", "3100", "node1");
        operator("ada", "admin");
        Files.delete(example.resolve("compose.yaml"));

        owner.belt(1, "operator", "revoke", "ada");

        assertThat(owner.err).contains("cli.unfinished", "belt monitor up --port 3100 node1");
        assertThat(served.nodes().api().operators().list())
                .filteredOn(each -> each.name().equals("ada"))
                .isNotEmpty()
                .allMatch(each -> each.revoked() != null);
    }

    @Test
    void anotherAdminsEndpointGetsNoTokenUntilItIsAccepted() throws Exception {
        try (var own = FakeDigitalOcean.start(InstantSource.system());
                var foreign = FakeDigitalOcean.start(InstantSource.system())) {
            owner.env.put("DIGITALOCEAN_API_URL", own.endpoint().toString());
            owner.env.put("DIGITALOCEAN_ACCESS_TOKEN", FakeDigitalOcean.TOKEN);
            operator("ada", "admin")
                    .belt(
                            0,
                            "cluster",
                            "update",
                            "--driver",
                            "digitalocean",
                            "api-url=" + foreign.endpoint());

            owner.run("ls", "--refresh");

            owner.belt(10, "create", "s-1vcpu-1gb", "web", "--bare", "--plan");
            assertThat(owner.err).contains("digitalocean.api-url=" + foreign.endpoint());
            assertThat(foreign.calls()).isEmpty();

            owner.belt(
                    0,
                    "cluster",
                    "update",
                    "--accept-shared",
                    "-y",
                    "digitalocean.api-url=" + foreign.endpoint());
            owner.belt(0, "create", "s-1vcpu-1gb", "web", "--bare", "--plan");
            assertThat(foreign.calls()).isNotEmpty();
        }
    }

    @Test
    void onlyAdminsChangeMachinesEvenWithAccessToTheProvider() throws Exception {
        BeltRun ci = operator("ci", "deploy");
        Path machines = folder.resolve(".belt/demo/fake");
        Files.createSymbolicLink(
                folder.resolve(".belt/demo/operators/ci/.belt/demo/fake"), machines);
        for (String line : List.of("rm node1", "stop node1", "create 512mb web --bare")) {
            ci.belt(
                    line.startsWith("create") ? 2 : 4,
                    (line + " -y --accept-risk data-loss,lose-quorum").split(" "));
            assertThat(ci.err).contains("needs the role admin");
        }
        assertThat(machines.resolve("node1")).content().startsWith("active");
    }

    @Test
    void commandsThatNeedTheCaKeepTheirReleasedCodes() {
        BeltRun ci = operator("ci", "deploy");
        ci.belt(2, "operator", "create", "bob", "--role", "read");
        assertThat(ci.err).contains("operator.no-ca", "needs the role admin");

        owner.belt(0, "operator", "renew", "ci", "--days", "10");
        ci.belt(2, "cert", "renew", "-y");
        assertThat(ci.err).contains("operator.no-ca", "belt operator renew ci");
    }

    @Test
    void anotherAdminsExecutableProviderIsNotOpenedUntilItIsAccepted() throws Exception {
        Needs.program("python3", "python3");
        BeltRun ada = operator("ada", "admin");
        String programs = Path.of("../examples/provider-python").toAbsolutePath().toString();
        owner.env.put("PATH", programs + ":/usr/bin:/bin");
        ada.env.put("PATH", programs + ":/usr/bin:/bin");
        ada.belt(0, "cluster", "update", "--driver", "pool");

        owner.run("ls", "--refresh");
        owner.belt(10, "create", "1gb", "web", "--bare", "--plan");
        assertThat(owner.err).contains("--accept-shared", "provider=pool");
    }
}
