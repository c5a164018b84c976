package belt.provision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.BeltException;
import belt.core.Secret;
import belt.provider.MachineNetwork;
import belt.provision.NodeSpec.BundleSource;
import belt.provision.NodeSpec.EngineSpec;
import belt.provision.NodeSpec.Supervision;
import belt.provision.facts.HostFacts;
import belt.provision.image.HelloImage;
import belt.provision.image.ImageArchive;
import belt.provision.image.NodeImage;
import belt.provision.problem.ProvisionProblem;
import belt.provision.step.NodeBundle;
import belt.provision.step.Plan;
import belt.provision.step.Step;
import belt.provision.system.NodePaths;
import belt.templates.NodeFileRenderer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Facts and a spec in, steps out: without a machine.
class NodePlannerTest {
    private static final NodeBundle BUNDLE =
            new NodeBundle(Path.of("beltd.tar.gz"), "ab".repeat(32), "1.0", "x86_64");
    private static final NodeFileRenderer RENDERER = new NodeFileRenderer();

    private EngineSpec engine = new EngineSpec.FromDistribution();
    private BundleSource bundles = BundleSource.of(BUNDLE);
    private NodeSpec.TlsSource tls = NodeSpec.TlsSource.none();
    private List<NodeImage> images = List.of();

    private NodeSpec spec() {
        return new NodeSpec(
                "node1",
                "10.77.1.1",
                List.of("provider=local"),
                new NodeSpec.Software(engine, bundles, Supervision.AUTO, images),
                new SysctlProfile(3, 100),
                tls);
    }

    private Plan plan(TestFacts facts) {
        return new NodePlanner(RENDERER, facts.build(), spec(), "root").plan().plan();
    }

    private static List<String> summaries(Plan plan) {
        return plan.steps().stream().map(Step::summary).toList();
    }

    @Test
    void plansAFreshMachineWithoutSystemd() {
        assertThat(summaries(plan(new TestFacts())))
                .containsExactly(
                        "record how the machine was found",
                        "write /etc/sysctl.d/90-belt.conf (0644)",
                        "make /etc/docker (0755)",
                        "install docker.io, ca-certificates",
                        "write /etc/belt/supervise (0755)",
                        "write /etc/belt/daemon.json.next (0600)",
                        "let the engine check and use a new /etc/docker/daemon.json",
                        "start dockerd under belt's supervisor",
                        "wait for /run/docker.sock",
                        "install iproute2, nftables",
                        "install dnsmasq-base",
                        "install the node bundle 1.0",
                        "point /opt/belt/current to 1.0",
                        "write /etc/belt/beltd.yaml (0644)",
                        "start beltd under belt's supervisor",
                        "write /etc/belt/.applied (0644)",
                        "wait for /run/belt/docker.sock");
    }

    @Test
    void plansAFreshMachineWithSystemd() {
        assertThat(summaries(plan(new TestFacts().systemd().hostname("ip-10-0-0-1"))))
                .containsExactly(
                        "record how the machine was found",
                        "set the host name to node1",
                        "write /etc/sysctl.d/90-belt.conf (0644)",
                        "make /etc/docker (0755)",
                        "install docker.io, ca-certificates",
                        "write /etc/belt/daemon.json.next (0600)",
                        "let the engine check and use a new /etc/docker/daemon.json",
                        "start and enable docker",
                        "wait for /run/docker.sock",
                        "install iproute2, nftables",
                        "install dnsmasq-base",
                        "install the node bundle 1.0",
                        "point /opt/belt/current to 1.0",
                        "write /etc/belt/beltd.yaml (0644)",
                        "write /etc/systemd/system/beltd.service (0644)",
                        "make /etc/systemd/system/docker-.scope.d (0755)",
                        "write /etc/systemd/system/docker-.scope.d/belt.conf (0644)",
                        "make /etc/needrestart/conf.d (0755)",
                        "write /etc/needrestart/conf.d/belt.conf (0644)",
                        "start and enable beltd",
                        "write /etc/belt/.applied (0644)",
                        "wait for /run/belt/docker.sock");
    }

    @Test
    void findsNothingToDoOnAMachineThatIsAsWanted() {
        TestFacts facts = converged(new TestFacts());

        assertThat(plan(facts).lines()).containsExactly("node1: nothing to do");
    }

    @Test
    void tunesTheKernelOnlyUntilBeltdMaintainsIt() {
        TestFacts fresh = new TestFacts().kernel("net.core.somaxconn", "100");
        assertThat(summaries(plan(fresh)))
                .containsSequence(
                        "set net.core.somaxconn=4096", "write /etc/sysctl.d/90-belt.conf (0644)");

        assertThat(plan(converged(fresh).file(NodePaths.SYSCTL, "# by beltd\n", 0644)).steps())
                .isEmpty();
    }

    @Test
    void leavesKernelValuesAloneThatTheOperatorSetBack() {
        Plan plan =
                plan(
                        new TestFacts()
                                .kernel("net.core.somaxconn", "100")
                                .file(NodePaths.SYSCTL_OFF, "", 0644));

        assertThat(summaries(plan))
                .noneMatch(step -> step.contains("somaxconn") || step.contains("sysctl"));
        assertThat(plan.notes()).contains("kernel tuning is skipped after belt tune --revert");
    }

    @Test
    void copiesTheUnchangedFilesOfANewBundleFromThePresentOne() {
        TestFacts facts =
                new TestFacts()
                        .beltd(
                                new HostFacts.Beltd(
                                        Map.of("0.9", "another"), "0.9", true, true, "", false));

        assertThat(plan(facts).steps())
                .filteredOn(step -> step instanceof Step.InstallBundle)
                .singleElement()
                .isEqualTo(new Step.InstallBundle(BUNDLE, "", "0.9"));
    }

    @Test
    void restartsBeltdWhereSomebodyEditedItsConfiguration() {
        TestFacts facts = converged(new TestFacts());
        facts.file(NodePaths.CONFIG, "log-level: debug\n", 0644);

        assertThat(summaries(plan(facts)))
                .startsWith(
                        "write /etc/belt/beltd.yaml (0644)",
                        "restart beltd under belt's supervisor");
    }

    @Test
    void restartsAnUnchangedBeltdOnRequest() {
        NodeSpec usual = spec();
        var software =
                new NodeSpec.Software(
                        Optional.empty(), engine, bundles, Supervision.AUTO, images, true);
        var asked =
                new NodeSpec(
                        usual.name(),
                        usual.network(),
                        usual.labels(),
                        software,
                        usual.kernel(),
                        tls);

        Plan plan =
                new NodePlanner(RENDERER, converged(new TestFacts()).build(), asked, "root")
                        .plan()
                        .plan();

        assertThat(summaries(plan)).first().isEqualTo("restart beltd under belt's supervisor");
    }

    /// Converts a plan's writes to facts, as if it had been executed.
    private TestFacts converged(TestFacts facts) {
        Plan plan = plan(facts);
        String applied = "";
        facts.file(NodePaths.NFT, "a program", 0755);
        facts.file(NodePaths.DNSMASQ, "a program", 0755);
        for (Step step : plan.steps()) {
            switch (step) {
                case Step.WriteFile(String path, String content, int mode) -> {
                    facts.file(
                            path.equals(NodePaths.ENGINE_CONFIG_NEXT)
                                    ? NodePaths.ENGINE_CONFIG
                                    : path,
                            content,
                            mode);
                    applied = path.equals(NodePaths.APPLIED) ? content.strip() : applied;
                }
                case Step.WriteSecret(String path, Secret content, int mode) ->
                        facts.file(path, content.reveal(), mode);
                case Step.Directory(String path, int mode) -> facts.folder(path, mode);
                default -> {}
            }
        }
        Map<String, String> there = Map.of("1.0", BUNDLE.sha256());
        return facts.engine(true, true, true)
                .beltd(new HostFacts.Beltd(there, "1.0", true, true, applied, true));
    }

    @Test
    void certificatesThatBeltdObtainedItselfNeedNoRestart() {
        TestFacts facts =
                converged(new TestFacts())
                        .file(NodePaths.TLS_CA, "CA", 0644)
                        .file(NodePaths.TLS_SERVER, "CERT", 0644)
                        .file(NodePaths.TLS_KEY, "KEY", 0600);
        assertThat(plan(facts).steps()).isEmpty();

        tls = _ -> Optional.of(new NodeSpec.TlsMaterial("CA", "NEW", Secret.of("KEY"), ""));
        assertThat(summaries(plan(facts))).contains("restart beltd under belt's supervisor");
    }

    @Test
    void aNewCertificateLeavesTheVersionAlone() {
        TestFacts facts = converged(new TestFacts());
        var newer = new NodeBundle(Path.of("beltd.tar.gz"), "cd".repeat(32), "2.0", "x86_64");
        bundles = BundleSource.of(newer).keepingInstalled();
        assertThat(plan(facts).steps()).isEmpty();

        tls = _ -> Optional.of(new NodeSpec.TlsMaterial("CA", "CERT", Secret.of("KEY"), ""));
        assertThat(summaries(plan(facts)))
                .contains("restart beltd under belt's supervisor")
                .noneMatch(step -> step.contains("2.0"));
    }

    @Test
    void aNewerVersionStaysAlsoIfTheConfigurationChanges() {
        TestFacts facts = converged(new TestFacts());
        facts.file(NodePaths.CONFIG, "name: other\n", 0644);
        var older = new NodeBundle(Path.of("beltd.tar.gz"), "cd".repeat(32), "0.0.9", "x86_64");
        bundles = BundleSource.of(older);
        assertThat(summaries(plan(facts))).anyMatch(step -> step.contains("0.0.9"));

        bundles = bundles.keepingInstalled();
        assertThat(summaries(plan(facts))).noneMatch(step -> step.contains("0.0.9"));
    }

    @Test
    void refusesAMachineForWhichThereIsNoBundle() {
        bundles = BundleSource.of(new NodeBundle(Path.of("b"), "ab".repeat(32), "1.0", "aarch64"));

        assertThatThrownBy(() -> plan(new TestFacts()))
                .isInstanceOf(BeltException.NotFound.class)
                .hasMessage("node1 cannot become a node: there is no node bundle for x86_64")
                .hasFieldOrPropertyWithValue("code", ProvisionProblem.NO_BUNDLE);
    }

    @Test
    void promisesWhatTheNodeIsToHave() {
        assertThat(promises()).containsExactly("/run/docker.sock", "/run/belt/docker.sock");
        engine = new EngineSpec.None();
        assertThat(promises()).containsExactly("/run/belt/docker.sock");
        bundles = BundleSource.none();
        assertThat(promises()).isEmpty();
    }

    private List<String> promises() {
        return new NodePlanner(RENDERER, new TestFacts().build(), spec(), "root")
                .plan().promises().stream()
                        .map(promise -> promise.until().condition().describe())
                        .toList();
    }

    /// It may still be starting: on a busy host that takes time.
    @Test
    void leavesADaemonAloneThatWasStartedAndHasNotAnsweredYet() {
        List<Step> steps = plan(new TestFacts()).steps();
        int start = summaries(plan(new TestFacts())).indexOf("start beltd under belt's supervisor");

        assertThat(steps.get(start + 1))
                .isInstanceOfSatisfying(
                        Step.WriteFile.class,
                        file -> assertThat(file.path()).isEqualTo(NodePaths.APPLIED));
    }

    @Test
    void restartsTheDaemonWhenItsBundleIsNew() {
        TestFacts facts = converged(new TestFacts());
        bundles = BundleSource.of(new NodeBundle(Path.of("b"), "cd".repeat(32), "1.1", "x86_64"));

        assertThat(summaries(plan(facts)))
                .containsExactly(
                        "write /opt/belt/.fallback (0644)",
                        "install the node bundle 1.1",
                        "point /opt/belt/current to 1.1",
                        "restart beltd under belt's supervisor",
                        "write /etc/belt/.applied (0644)",
                        "wait for /run/belt/docker.sock",
                        "remove /opt/belt/.fallback, /opt/belt/.replaced");
    }

    @Test
    void leavesTheBuildThatAWorkerHasInstalledUnderAnotherName() {
        TestFacts facts = converged(new TestFacts());
        HostFacts.Beltd before = facts.build().beltd();
        Map<String, String> installed =
                Map.of("1.0", "b", "1.0-abababababab", before.bundles().getOrDefault("1.0", ""));
        facts.beltd(
                new HostFacts.Beltd(
                        installed, "1.0-abababababab", true, true, before.applied(), true));

        assertThat(summaries(plan(facts))).isEmpty();
    }

    @Test
    void aRepairEndsAWorkersTrialAndOtherCommandsDoNot() {
        TestFacts facts = converged(new TestFacts()).file(NodePaths.ON_TRIAL, "u1\n", 0644);

        assertThat(summaries(plan(facts)))
                .startsWith(
                        "point /opt/belt/current to 1.0", "restart beltd under belt's supervisor");
        bundles = bundles.keepingInstalled();
        assertThat(summaries(plan(facts))).isEmpty();
    }

    @Test
    void keepsAReplacedBuildUntilTheNewOneResponds() {
        TestFacts facts = converged(new TestFacts());
        bundles = BundleSource.of(new NodeBundle(Path.of("b"), "cd".repeat(32), "1.0", "x86_64"));

        assertThat(summaries(plan(facts)))
                .endsWith(
                        "wait for /run/belt/docker.sock",
                        "remove /opt/belt/.fallback, /opt/belt/.replaced");
    }

    @Test
    void interruptedUpgradesRollBackToTheLastWorkingBuild() {
        TestFacts facts =
                converged(new TestFacts())
                        .file(NodePaths.FALLBACK, "1.0\n", 0644)
                        .folder(NodePaths.REPLACED, 0755)
                        .beltd(
                                new HostFacts.Beltd(
                                        Map.of("1.0", "b", "2.0", "c"),
                                        "2.0",
                                        true,
                                        true,
                                        "",
                                        true));
        for (String version : List.of("1.0", "2.0", "3.0")) {
            bundles =
                    BundleSource.of(
                            new NodeBundle(Path.of("b"), "cd".repeat(32), version, "x86_64"));
            NodePlan planned = new NodePlanner(RENDERER, facts.build(), spec(), "root").plan();

            assertThat(summaries(planned.plan()))
                    .doesNotContain("write /opt/belt/.fallback (0644)", "remove /opt/belt/1.0");
            assertThat(planned.rollback().orElseThrow().resumed()).isTrue();
            assertThat(planned.rollback().orElseThrow().steps())
                    .extracting(Step::summary)
                    .containsSequence(
                            "restore the previous build of beltd",
                            "point /opt/belt/current to 1.0");
        }
    }

    @Test
    void startsWhatDoesNotRun() {
        TestFacts facts = converged(new TestFacts());
        HostFacts.Beltd before = facts.build().beltd();
        facts.engine(false, false, false)
                .beltd(
                        new HostFacts.Beltd(
                                before.bundles(), "1.0", false, false, before.applied(), true));

        assertThat(summaries(plan(facts)))
                .containsExactly(
                        "start dockerd under belt's supervisor",
                        "wait for /run/docker.sock",
                        "start beltd under belt's supervisor",
                        "wait for /run/belt/docker.sock");
    }

    @Test
    void asksARunningEngineToReloadInsteadOfRestartingIt() {
        TestFacts facts =
                new TestFacts()
                        .systemd()
                        .engine(true, false, true)
                        .folder(NodePaths.ENGINE_DIR, 0755)
                        .file(NodePaths.ENGINE_CONFIG, "{\"mtu\": 1400}", 0644);

        assertThat(summaries(plan(facts)))
                .contains(
                        "write /etc/belt/daemon.json.next (0600)",
                        "let the engine check and use a new /etc/docker/daemon.json")
                .noneMatch(step -> step.startsWith("restart"));
    }

    @Test
    void leavesAnEngineAloneThatSomebodyElseRuns() {
        bundles = BundleSource.none();
        TestFacts facts = new TestFacts().engine(true, false, false);

        assertThat(summaries(plan(facts)))
                .containsExactly(
                        "record how the machine was found",
                        "write /etc/sysctl.d/90-belt.conf (0644)",
                        "make /etc/docker (0755)",
                        "write /etc/belt/daemon.json.next (0600)",
                        "let the engine check and use a new /etc/docker/daemon.json");
    }

    @Test
    void givesANodeWithoutAnEngineAnEmptySocket() {
        engine = new EngineSpec.None();

        Plan plan = plan(new TestFacts());

        assertThat(plan.steps())
                .filteredOn(s -> s instanceof Step.WriteFile w && w.path().equals(NodePaths.CONFIG))
                .singleElement()
                .satisfies(s ->
                        assertThat(((Step.WriteFile) s).content())
                                .contains("engine-socket: \"\"\n"));
        assertThat(summaries(plan)).noneMatch(s -> s.contains("docker.io"));
    }

    @Test
    void sendsTheKeyBeforeTheCertificateThatTurnsTlsOn() {
        tls = _ -> Optional.of(new NodeSpec.TlsMaterial("CA", "CERT", Secret.of("KEY"), ""));

        assertThat(summaries(plan(new TestFacts())))
                .containsSubsequence(
                        "make /etc/belt/tls (0700)",
                        "write /etc/belt/tls/ca.pem (0644)",
                        "write /etc/belt/tls/server-key.pem (0600)",
                        "write /etc/belt/tls/server.pem (0644)",
                        "start beltd under belt's supervisor");
        TestFacts facts = converged(new TestFacts());
        tls = NodeSpec.TlsSource.none();
        assertThat(plan(facts).lines()).containsExactly("node1: nothing to do");
    }

    @Test
    void loadsAnImageUnlessTheEngineHasIt() {
        images = List.of(new ImageArchive(Path.of("h.tar"), "hello:latest", "sha256:1", "amd64"));
        TestFacts facts = converged(new TestFacts());

        assertThat(summaries(plan(facts))).containsExactly("load the image hello:latest");
        facts.image("hello:latest", "sha256:9 sha256:1");
        assertThat(plan(facts).isEmpty()).isTrue();
    }

    @Test
    void aNodeOfAnotherArchitectureBuildsHelloOnce() {
        var archive = new ImageArchive(Path.of("h.tar"), "hello:latest", "sha256:1", "arm64");
        images = List.of(new HelloImage.ForNodes(Optional.of(archive)));
        TestFacts facts = converged(new TestFacts());

        assertThat(summaries(plan(facts))).containsExactly("build the image hello:latest");
        facts.image("hello:latest", "sha256:9");
        assertThat(plan(facts).isEmpty()).isTrue();
    }

    @Test
    void letsAnotherAccountUseTheSocket() {
        Plan plan =
                new NodePlanner(RENDERER, new TestFacts().build(), spec(), "admin").plan().plan();

        assertThat(summaries(plan)).contains("add the account admin to the group belt");
    }

    @Test
    void removesOldVersionsButTheOneBefore() {
        TestFacts facts = converged(new TestFacts());
        facts.beltd(
                new HostFacts.Beltd(
                        Map.of("0.8", "x", "0.9", "y"), "0.9", true, true, "old", true));

        assertThat(summaries(plan(facts))).contains("remove /opt/belt/0.8");
    }

    private Plan inSite(TestFacts facts) {
        NodeSpec usual = spec();
        var network =
                new WantedNetwork(
                        "203.0.113.9",
                        new MachineNetwork("aws/eu-west-1", "172.31.0.9", "203.0.113.9"),
                        true);
        var spec =
                new NodeSpec(
                        usual.name(),
                        network,
                        usual.labels(),
                        usual.software(),
                        usual.kernel(),
                        usual.tls());
        return new NodePlanner(
                        RENDERER, facts.network("eth0", "eth0 172.31.0.9").build(), spec, "root")
                .plan()
                .plan();
    }

    @Test
    void aNodeOfSeveralSitesGetsItsAddressesAndWhatItLacksOfWireGuard() {
        Plan plan = inSite(new TestFacts());
        assertThat(summaries(plan)).contains("install wireguard-tools, wireguard-go");
        assertThat(plan.steps())
                .anyMatch(step ->
                        step instanceof Step.WriteFile file
                                && file.content()
                                        .contains(
                                                "advertise-addr: \"172.31.0.9\"\nsite: \"aws/eu-west-1\"\npublic-addr: \"203.0.113.9\"\nhostname:"));
        assertThat(summaries(inSite(new TestFacts().wireGuard(false, true))))
                .contains("install wireguard-tools");
        assertThat(summaries(inSite(new TestFacts().wireGuard(true, true))))
                .noneMatch(line -> line.contains("wireguard"));
    }
}
