package belt.operations.up;

import static belt.operations.machines.firewall.FirewallWorld.AWS;
import static belt.operations.machines.firewall.FirewallWorld.EAST;
import static belt.operations.machines.firewall.FirewallWorld.OCEAN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.client.PublishedPort;
import belt.core.BeltException;
import belt.model.ServiceSpec;
import belt.operations.applications.deploy.DeploymentPorts;
import belt.operations.applications.deploy.PortRules;
import belt.operations.machines.MachinesWiring;
import belt.operations.machines.firewall.FirewallWorld;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.up.clusterfile.ClusterFileReader;
import belt.operations.workspace.invocation.Risks;
import belt.operations.workspace.plan.Exclusive;
import belt.operations.workspace.plan.PlannedChange;
import belt.operations.workspace.state.Access;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The ports of a cluster's file at the clouds' firewalls.
class FileRulesTest {
    @TempDir Path folder;
    private FirewallWorld world;
    private final Map<String, List<PublishedPort>> deployed = new HashMap<>();

    @BeforeEach
    void begin() {
        world = new FirewallWorld(folder);
    }

    @AfterEach
    void end() {
        world.close();
    }

    private FileRules rules(String provider, String ports, String more)
            throws InterruptedException {
        ClusterFile file =
                ClusterFileReader.parse(
                        "belt.yaml",
                        """
                        cluster: demo
                        provider: %s
                        machines: [{name: a, role: manager, size: any}]
                        services: {web: {image: hello, ports: [%s]}}
                        %s
                        """
                                .formatted(provider, ports, more));
        return new UpWiring(world.context)
                .fileRules(
                        file,
                        ComposePart.of(
                                world.context.environment(), world.context.out(), file, false));
    }

    private static List<String> lines(List<UpStep> steps) {
        return steps.stream().map(step -> step.planned().aligned().line()).toList();
    }

    /// @return the plan's lines
    private List<String> up(String provider, String ports) throws InterruptedException {
        FileRules rules = rules(provider, ports, "");
        List<UpStep> steps = rules.ports(FileRules.Live.NONE);
        for (UpStep step : steps) {
            rules.apply(((UpStep.SetPorts) step).change());
        }
        rules.recordExisting();
        return lines(steps);
    }

    @Test
    void anotherEnvironmentKeepsItsOpenPortsAndGetsNoOthers() throws InterruptedException {
        world.create(AWS, EAST, "a");
        up(AWS, "'80:80'");
        var other =
                Map.of(
                        "other_web",
                        List.of(PublishedPort.parse("80:80"), PublishedPort.parse("5432:5432")));
        FileRules rules = rules(AWS, "'8080:80'", "");

        assertThat(lines(rules.ports(new FileRules.Live(other, other.keySet()))))
                .containsExactly("+ firewall aws  open 8080/tcp to everybody");
        assertThat(lines(rules.ports(new FileRules.Live(other, Set.of()))).toString())
                .contains("close 80/tcp");
    }

    @Test
    void portsAreOpenWhileTheFileHasThem() throws InterruptedException {
        world.create(AWS, EAST, "a");
        List<String> before = world.ec2Rules(EAST);
        assertThat(up(AWS, "'80:80', '53:53/udp'"))
                .containsExactly("+ firewall aws  open 80/tcp, 53/udp to everybody");
        assertThat(world.ec2Rules(EAST))
                .containsAll(before)
                .contains("tcp 80 from 0.0.0.0/0", "udp 53 from ::/0", "icmp 3-4 from 0.0.0.0/0");
        assertThat(up(AWS, "'80:80', '53:53/udp'")).isEmpty();
        assertThat(up(AWS, "'80:80', '443:80@host'"))
                .containsExactly(
                        "~ firewall aws  open 443/tcp to everybody; close 53/udp to everybody");
        assertThat(up(AWS, ""))
                .containsExactly("- firewall aws  close 80/tcp, 443/tcp to everybody");
        assertThat(world.ec2Rules(EAST)).isEqualTo(before);
    }

    @Test
    void theSameAtDigitalOcean() throws InterruptedException {
        world.create(OCEAN, "fra1", "a");
        List<String> before = world.oceanRules();
        up(OCEAN, "'53:53/udp'");
        assertThat(world.oceanRules()).contains("udp 53 from { addresses :[ 0.0.0.0/0 , ::/0 ]}");
        assertThat(world.oceanRules()).anyMatch(rule -> rule.matches("icmp .*0.0.0.0/0.*"));
        assertThat(up(OCEAN, "'53:53/udp'")).isEmpty();
        up(OCEAN, "");
        assertThat(world.oceanRules()).containsExactlyInAnyOrderElementsOf(before);
    }

    @Test
    void whatTheOperatorOpenedStaysWhetherBeforeOrAfterTheFile() throws InterruptedException {
        world.create(AWS, EAST, "a");
        world.apply(AWS, "192.0.2.7/32", Optional.of(List.of("80", "5000/udp")));
        assertThat(up(AWS, "'80:80', '81:80', '82:80'"))
                .containsExactly("+ firewall aws  open 81/tcp, 82/tcp to everybody");
        world.apply(AWS, "192.0.2.7/32", Optional.of(List.of("80", "81", "5000/udp")));
        world.apply(AWS, "192.0.2.8/32", Optional.empty());
        assertThat(world.ec2Rules(EAST)).contains("tcp 82 from 0.0.0.0/0");
        assertThat(up(AWS, "")).containsExactly("- firewall aws  close 82/tcp to everybody");
        assertThat(world.ec2Rules(EAST))
                .contains("tcp 80 from 0.0.0.0/0", "tcp 81 from ::/0", "udp 5000 from 0.0.0.0/0")
                .contains("icmp 3-4 from 0.0.0.0/0");
    }

    @Test
    void aNewRegionGetsThePorts() throws InterruptedException {
        world.create(AWS, EAST, "a");
        up(AWS, "'80:80'");
        world.create(AWS, "eu-west-1", "b");
        assertThat(world.ec2Rules("eu-west-1")).contains("tcp 80 from 0.0.0.0/0");
    }

    @Test
    void opensNoPortThatLeadsPastAProtectedRoute() throws IOException, InterruptedException {
        Path compose =
                Files.writeString(
                        folder.resolve("compose.yaml"),
                        """
                        services:
                          app:
                            image: hello
                            ports: ["3000:3000", "2222:22"]
                            x-belt: {routes: [{host: git.test, port: 3000, https: false, allow: [10.0.0.1]}]}
                        """);
        FileRules rules = rules(AWS, "", "compose: " + compose);
        assertThat(String.join("\n", lines(rules.around(List.of(), CurrentState.NOTHING))))
                .contains("2222")
                .doesNotContain("3000");
    }

    @Test
    void theStacksPortsCountExceptThoseForOneAddress() throws IOException, InterruptedException {
        Path compose =
                Files.writeString(
                        folder.resolve("compose.yaml"),
                        """
                        services:
                          app:
                            image: hello
                            ports: ["9000-9099:9000-9099/udp", "127.0.0.1:5432:5432", "80", "22:22"]
                        """);
        FileRules rules = rules(AWS, "", "compose: " + compose);
        assertThat(lines(rules.around(List.of(), CurrentState.NOTHING)))
                .containsExactly(
                        "+ firewall aws  open 9000-9099/udp to everybody",
                        "+ firewall aws  open the ports that the cluster chooses for demo_app to everybody");
        assertThat(world.said)
                .contains(
                        "warning: port 22/tcp of demo_app stays closed at aws: the nodes use it themselves");
        world.create(AWS, EAST, "a");
        var live =
                new FileRules.Live(
                        Map.of("demo_app", List.of(new PublishedPort(30_000, 80, "tcp", false))),
                        Set.of());
        rules.openChosenPorts(AWS, live);
        assertThat(world.ec2Rules(EAST))
                .filteredOn(rule -> rule.endsWith("::/0"))
                .containsExactlyInAnyOrder("tcp 30000 from ::/0", "udp 9000-9099 from ::/0");
        assertThat(rules.ports(live)).isEmpty();
    }

    private static DeploymentPorts.Request request(
            boolean rollback, boolean consent, String... ports) {
        return new DeploymentPorts.Request(
                Map.of("shop_web", Stream.of(ports).map(PublishedPort::parse).toList()),
                Set.of(),
                Set.of("shop_web"),
                rollback,
                consent);
    }

    private DeploymentPorts ports(boolean admin, DeploymentPorts.Request request)
            throws InterruptedException {
        world.said.clear();
        return new DeploymentPorts(
                new PortRules(new MachinesWiring(world.context).keptRules(), world),
                () -> Map.copyOf(deployed),
                admin,
                request);
    }

    /// Runs everything that precedes the first step. Risks are reported instead of being asked.
    ///
    /// @return the plan's lines
    private List<String> prepare(DeploymentPorts ports) throws InterruptedException {
        List<String> plan = PlannedChange.lines(ports.plan());
        ports.confirm(
                new Risks(Access.READ_ONLY, world, world.context.prompt()),
                DeploymentPorts.Question.NONE);
        ports.closeAbandoned(Exclusive.Section::run);
        return plan;
    }

    /// Deploys the service `shop_web` without the cluster file.
    private List<String> deploy(boolean admin, boolean consent, String... published)
            throws InterruptedException {
        DeploymentPorts.Request request = request(false, consent, published);
        DeploymentPorts ports = ports(admin, request);
        List<String> plan = prepare(ports);
        deployed.putAll(request.published());
        ports.update(DeploymentPorts.Question.NONE, Exclusive.Section::run);
        return plan;
    }

    @Test
    void plansListTheFirewallChanges() throws InterruptedException {
        world.create(AWS, EAST, "a");
        deploy(true, true, "8080:80");

        assertThat(deploy(true, true, "8090:80"))
                .containsExactly(
                        "~ firewall aws  open 8090/tcp to everybody; close 8080/tcp to everybody");
        assertThat(world.said).isEmpty();
        assertThat(deploy(true, true, "8090:80")).isEmpty();
        var removal =
                new DeploymentPorts.Request(Map.of(), Set.of("shop_web"), Set.of(), false, false);
        assertThat(prepare(ports(true, removal)))
                .containsExactly("- firewall aws  close 8090/tcp to everybody");
        assertThat(world.ec2Rules(EAST))
                .contains("tcp 8090 from ::/0")
                .doesNotContain("tcp 8080 from ::/0");
    }

    @Test
    void theRuleOfARemovedServiceIsNotInheritedWithoutConsent() throws InterruptedException {
        world.create(AWS, EAST, "a");
        List<String> before = world.ec2Rules(EAST);
        deploy(true, true, "8081:80");
        deployed.clear();

        assertThat(prepare(ports(true, request(false, true, "8081:80")))).isEmpty();
        assertThat(prepare(ports(false, request(false, false, "8081:80")))).isEmpty();
        assertThat(world.said).singleElement().asString().contains("risk expose", "8081/tcp");

        assertThat(prepare(ports(true, request(false, false, "8081:80"))))
                .containsExactly("- firewall aws  close 8081/tcp to everybody");
        assertThat(world.said).singleElement().asString().contains("is closed for 8081/tcp;");
        assertThat(world.ec2Rules(EAST)).isEqualTo(before);
    }

    @Test
    void aPortOfTheFileNeedsConsentOnlyForAnotherService() throws InterruptedException {
        world.create(AWS, EAST, "a");
        up(AWS, "'80:80'");

        prepare(ports(true, request(false, false, "80:5432")));
        assertThat(world.said).singleElement().asString().contains("risk expose", "80/tcp");
        prepare(ports(true, request(false, true, "80:5432")));
        assertThat(world.said).isEmpty();
        assertThat(createService("web", "80:80")).isEmpty();
        assertThat(createService("db", "80:5432"))
                .singleElement()
                .asString()
                .contains("risk expose");
    }

    @Test
    void aSingleServiceNeedsConsentToInheritTheRuleOfADeployment() throws InterruptedException {
        world.create(AWS, EAST, "a");
        deploy(true, true, "8081:80");
        assertThat(createService("shop_web", "8081:80")).isEmpty();
        deployed.clear();

        assertThat(createService("db", "8082:5432")).isEmpty();
        assertThat(createService("db", "8081:5432"))
                .singleElement()
                .asString()
                .contains("risk expose", "8081/tcp");
    }

    @Test
    void aRollbackAwayFromAPortOfTheFileNeedsConsent() throws InterruptedException {
        world.create(AWS, EAST, "a");
        up(AWS, "'8090:80'");
        deploy(true, true, "8090:80");

        prepare(ports(true, request(true, false, "8080:80")));
        assertThat(world.said).singleElement().asString().contains("risk expose", "8080/tcp");
    }

    /// @return the warnings of a dry run
    private List<String> createService(String name, String port) throws InterruptedException {
        var published = Map.of(name, List.of(PublishedPort.parse(port)));
        ports(true, new DeploymentPorts.Request(published, Set.of(), Set.of(), false, false))
                .confirmInherited(new Risks(Access.READ_ONLY, world, world.context.prompt()));
        return world.said;
    }

    @Test
    void aRollbackNeedsConsentOnlyToReplaceAnOpenPort() throws InterruptedException {
        world.create(AWS, EAST, "a");
        deploy(true, false, "8090:80");
        assertThat(prepare(ports(true, request(true, false, "8080:80")))).isEmpty();
        assertThat(world.said).singleElement().asString().contains("is closed for 8080/tcp;");

        deploy(true, true, "8090:80");
        List<String> before = world.ec2Rules(EAST);
        assertThat(prepare(ports(true, request(true, false, "8080:80"))))
                .containsExactly(
                        "~ firewall aws  open 8080/tcp to everybody; close 8090/tcp to everybody");
        assertThat(world.said).singleElement().asString().contains("risk expose", "8080/tcp");
        assertThat(world.ec2Rules(EAST)).isEqualTo(before);
    }

    @Test
    void anotherDeploymentOpensPortsOnlyWithConsentAndWhileTheyArePublished()
            throws InterruptedException {
        world.create(AWS, EAST, "a");
        world.apply(AWS, "192.0.2.7/32", Optional.of(List.of("7000-7099")));
        up(AWS, "'80:80'");
        List<String> before = world.ec2Rules(EAST);

        deploy(true, false, "8080:80", "7001:80");
        assertThat(world.said).singleElement().asString().contains("is closed for 8080/tcp;");
        assertThat(world.ec2Rules(EAST)).isEqualTo(before);

        deploy(true, true, "8080:80", "7001:80", "2376:80@host");
        assertThat(world.ec2Rules(EAST))
                .filteredOn(rule -> !before.contains(rule))
                .containsExactlyInAnyOrder("tcp 8080 from 0.0.0.0/0", "tcp 8080 from ::/0");
        assertThat(rules(AWS, "'80:80'", "").ports(new FileRules.Live(deployed, Set.of())))
                .isEmpty();
        deploy(true, false, "8080:80");
        assertThat(world.said).isEmpty();

        deploy(true, false, "8081:80");
        assertThat(world.ec2Rules(EAST)).isEqualTo(before);
    }

    @Test
    void aPipelineIsToldOnceThatANewPortIsClosed() throws InterruptedException {
        world.create(AWS, EAST, "a");
        List<String> before = world.ec2Rules(EAST);

        deploy(false, true, "8080:80");
        assertThat(world.said).singleElement().asString().contains("is closed for 8080/tcp unless");
        deploy(false, true, "8080:80");
        assertThat(world.said).isEmpty();
        assertThat(world.ec2Rules(EAST)).isEqualTo(before);
    }

    @Test
    void aClusterWithoutAFirewallGetsNone() throws InterruptedException {
        world.create(AWS, EAST, "a");
        world.ec2.removeGroup(EAST, "belt-demo");
        assertThat(up(AWS, "'80:80'")).isEmpty();
        assertThat(world.said)
                .contains(
                        "warning: the cluster has no belt-managed firewall at aws; if you use your own, open 80/tcp to everybody");
    }

    @Test
    void aDamagedRecordIsNamed() throws InterruptedException {
        world.context.cluster().write("firewall.json", "{");
        FileRules rules = rules(AWS, "'80:80'", "");
        assertThatThrownBy(() -> rules.ports(FileRules.Live.NONE))
                .isInstanceOf(BeltException.class)
                .hasMessageContaining("firewall.json cannot be read");
    }

    @Test
    void aNewPortThatStaysClosedIsNotServedUntilTheOperatorRepeatsTheDeployment()
            throws InterruptedException {
        world.create(AWS, EAST, "a");
        DeploymentPorts.Request request = request(false, false, "8080:80");
        DeploymentPorts first = ports(true, request);
        prepare(first);
        assertThatThrownBy(first::requireOpen).hasMessageContaining("8080/tcp at aws");

        deployed.putAll(request.published());
        DeploymentPorts second = ports(true, request);
        prepare(second);
        second.requireOpen();
    }

    @Test
    void onlyAnEditOfThePortsNeedsAnAdmin() {
        PublishedPort port = PublishedPort.parse("8080:80");
        ServiceSpec web = ServiceSpec.ofImage("web", "hello").withPorts(List.of(port.config()));
        var state = List.of(new CurrentState.PresentService("1", web, 1, 1));

        assertThat(FileRules.changesPorts(Map.of("web", List.of(port)), state)).isFalse();
        assertThat(FileRules.changesPorts(Map.of("web", List.of()), state)).isTrue();
        assertThat(
                        FileRules.changesPorts(
                                Map.of("web", List.of(port, PublishedPort.parse("81:80"))), state))
                .isTrue();
    }
}
