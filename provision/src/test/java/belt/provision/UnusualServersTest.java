package belt.provision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.Secret;
import belt.core.json.Json;
import belt.net.ProxyVariables;
import belt.provision.facts.HostFacts;
import belt.provision.facts.HostFacts.EngineTrait;
import belt.provision.problem.ProvisionProblem;
import belt.provision.step.NodeBundle;
import belt.provision.step.Step;
import belt.provision.system.NodePaths;
import belt.templates.NodeFileRenderer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// Plans for servers with a past, and for systems that no local machine can be.
class UnusualServersTest {
    private final TestFacts facts = new TestFacts().systemd();
    private EngineOptions options = EngineOptions.NONE;
    private String glibc = "2.4";

    private NodePlan plan() {
        var bundle = new NodeBundle(Path.of("b"), "ab".repeat(32), "1.0", "x86_64", glibc);
        var software =
                new NodeSpec.Software(
                        new NodeSpec.EngineSpec.FromDistribution(options),
                        NodeSpec.BundleSource.of(bundle),
                        NodeSpec.Supervision.AUTO,
                        List.of());
        var spec =
                new NodeSpec(
                        "node1",
                        "10.0.0.1",
                        List.of("a=b"),
                        software,
                        SysctlProfile.ofCluster(3),
                        NodeSpec.TlsSource.none());
        return new NodePlanner(new NodeFileRenderer(), facts.build(), spec, "root").plan();
    }

    private List<String> steps() {
        return plan().plan().steps().stream().map(Step::summary).toList();
    }

    private String written(String path) {
        return plan().plan().steps().stream()
                .map(step ->
                        step instanceof Step.WriteFile file && file.path().equals(path)
                                ? file.content()
                                : "")
                .collect(Collectors.joining());
    }

    private void isRefusedWith(ProvisionProblem code) {
        assertThatThrownBy(this::plan).hasFieldOrPropertyWithValue("code", code);
    }

    @Test
    void refusesASnapAndAMemberOfASwarm() {
        facts.unusualEngine(Set.of(), EngineTrait.SNAP);
        isRefusedWith(ProvisionProblem.ENGINE_IS_SNAP);
        facts.engine(false, false, false).unusualEngine(Set.of(), EngineTrait.IN_SWARM);
        isRefusedWith(ProvisionProblem.ENGINE_IN_SWARM);
    }

    @Test
    void refusesAGlibcThatIsTooOld() {
        glibc = "2.38";
        isRefusedWith(ProvisionProblem.GLIBC_TOO_OLD);
    }

    @Test
    void checksGlibcForABundleThatCameWithTheImage() {
        glibc = "2.38";
        facts.beltd(
                new HostFacts.Beltd(Map.of("1.0", "ab".repeat(32)), "", false, false, "", false));
        isRefusedWith(ProvisionProblem.GLIBC_TOO_OLD);
    }

    @Test
    void refusesAnOptionThatTheServerHasOtherwise() {
        options = new EngineOptions(Map.of("mtu", 1400L), ProxyVariables.NONE);
        facts.file(NodePaths.ENGINE_CONFIG, "{\"mtu\": 1400}", 0644);
        assertThat(written(NodePaths.ENGINE_CONFIG_NEXT)).contains("\"mtu\": 1400");
        facts.file(NodePaths.ENGINE_CONFIG, "{\"mtu\": 1500}", 0644);
        isRefusedWith(ProvisionProblem.ENGINE_OPTION);
    }

    @Test
    void findsTheOptionsOfAnInterruptedRun() {
        facts.file(NodePaths.ENGINE_OPTIONS, "{\"mtu\":1400}", 0600);
        assertThat(written(NodePaths.ENGINE_CONFIG_NEXT)).contains("\"mtu\": 1400");
    }

    @Test
    void leavesOutWhatTheEngineGetsAsAFlagAlsoIfItWasWrittenBefore() {
        facts.engine(true, false, true)
                .unusualEngine(Set.of("label", "log-driver"))
                .file(NodePaths.ENGINE_CONFIG, "{\"labels\": [\"a=b\"]}", 0644);
        assertThat(written(NodePaths.ENGINE_CONFIG_NEXT))
                .isEqualTo("{\n  \"live-restore\": true\n}\n");
    }

    @Test
    void givesTheMachinesProxyOnlyToAnEngineThatItInstalls() {
        facts.file(
                ProxyVariables.SYSTEM_FILE, "PATH=/bin\nexport HTTP_PROXY=\"http://p:1\"\n", 0644);
        assertThat(plan().plan().steps())
                .contains(
                        new Step.WriteSecret(
                                ProxyVariables.FILE,
                                Secret.of("http_proxy='http://p:1'\nHTTP_PROXY='http://p:1'\n"),
                                0600));
        facts.engine(true, false, true);
        assertThat(steps()).noneMatch(step -> step.contains("proxy"));
    }

    @Test
    void addsTheClientThatDebian13OnlyRecommends() {
        facts.os("debian", "13", "apt-get")
                .engine(true, false, true)
                .unusualEngine(Set.of(), EngineTrait.NO_CLIENT);
        assertThat(steps()).contains("install docker-cli");
    }

    @Test
    void addsBuildxFromTheSourceOfTheEngine() {
        facts.os("ubuntu", "24.04", "apt-get").engine(true, false, true).engineVersion("28.2.2");
        assertThat(steps()).noneMatch(step -> step.contains("buildx"));
        facts.unusualEngine(Set.of(), EngineTrait.NO_BUILDX);
        assertThat(steps()).contains("install docker-buildx");
        facts.unusualEngine(Set.of(), EngineTrait.NO_BUILDX, EngineTrait.DOCKER_CE);
        assertThat(steps()).contains("install docker-buildx-plugin");
        facts.engineVersion("20.10.24");
        assertThat(steps()).noneMatch(step -> step.contains("buildx"));
    }

    @Test
    void installsTheModulesOfTheRunningKernelOnRhel10() {
        String kernel = "6.12.0-55.el10_0.x86_64";
        facts.os("rocky", "10.0", "dnf").modules(kernel);
        assertThat(steps())
                .containsSubsequence(
                        "install kernel-modules-extra-" + kernel,
                        "let the engine check and use a new /etc/docker/daemon.json");
        facts.modules(kernel, "br_netfilter", "xt_addrtype");
        assertThat(steps()).noneMatch(step -> step.contains("kernel-modules"));
    }

    @Test
    void loadsConntrackBeforeItSetsItsSize() {
        facts.withoutKernel("net.netfilter.nf_conntrack_max").modules("6.1.0", "nf_conntrack");
        assertThat(steps())
                .containsSequence(
                        "load nf_conntrack, now and at boot",
                        "set net.netfilter.nf_conntrack_max=262144");
        assertThat(written(NodePaths.SYSCTL)).contains("nf_conntrack_max = 262144");
    }

    @Test
    void namesOnlyTheRulesThatUfwLacks() {
        facts.firewall(
                "ufw",
                """
                -A ufw-user-input -s 10.0.0.0/8 -p tcp -m multiport --dports 22,2376:2378,7946 -j ACCEPT
                -A ufw-user-input -p udp -m multiport --dports 5000:60000 -j ACCEPT
                """);
        assertThat(plan().warnings())
                .singleElement()
                .asString()
                .endsWith("belt ssh node1 -- 'ufw allow 4789/udp'");
    }

    @Test
    void aRemovalKeepsWhatOthersHaveSetSince() {
        var now =
                EngineSettings.parse(
                        "n",
                        "{\"live-restore\": true, \"log-driver\": \"local\", \"labels\": [\"a=b\", \"c=d\"]}");
        assertThat(Json.compact(EngineSettings.withdrawn(now, Map.of(), List.of("a=b"))))
                .isEqualTo("{\"log-driver\":\"local\",\"labels\":[\"c=d\"]}");
    }

    private void declare(String before, String after) {
        facts.file(NodePaths.ENGINE_DECLARED, "{\"settings\":" + before + "}", 0600);
        options = EngineOptions.parse("{\"settings\":" + after + "}");
    }

    @Test
    void aClusterFileReplacesOnlyItsOwnOptionsAndTheDefaults() {
        facts.engine(true, false, true)
                .file(
                        NodePaths.ENGINE_CONFIG,
                        """
                        {"mtu": 1400, "debug": true, "ipv6": true, "labels": ["own=1", "old=1"],
                         "log-driver": "json-file", "log-opts": {"max-size": "10m", "max-file": "3"}}
                        """,
                        0644);
        declare(
                "{\"mtu\":1400,\"debug\":true,\"labels\":[\"old=1\"]}",
                "{\"mtu\":1300,\"log-driver\":\"journald\",\"labels\":[\"new=1\"]}");
        assertThat(written(NodePaths.ENGINE_CONFIG_NEXT))
                .contains("\"mtu\": 1300", "ipv6", "journald", "own=1", "new=1")
                .doesNotContain("debug", "max-size", "old=1");
        assertThat(written(NodePaths.ENGINE_DECLARED)).isEqualTo(options.text() + "\n");

        declare("{}", "{\"ipv6\":false}");
        isRefusedWith(ProvisionProblem.ENGINE_OPTION);
        declare("{}", "{\"data-root\":\"/srv\"}");
        isRefusedWith(ProvisionProblem.ENGINE_OPTION);
    }

    @Test
    void unchangedOptionsDoNotRestartTheEngine() {
        facts.engine(true, false, true);
        String settings = "{\"mtu\":1400,\"labels\":[\"z=1\"]}";
        declare(settings, settings);
        assertThat(steps()).anyMatch(step -> step.startsWith("restart the engine"));
        facts.file(NodePaths.ENGINE_CONFIG, written(NodePaths.ENGINE_CONFIG_NEXT), 0644);
        assertThat(steps()).noneMatch(step -> step.startsWith("restart the engine"));
    }

    @Test
    void onlyAnUnusedEngineChangesItsImageStore() {
        facts.engine(true, false, true);
        declare("{}", "{\"features\":{\"cdi\":true}}");
        assertThat(written(NodePaths.ENGINE_CONFIG_NEXT)).contains("cdi");

        String store = "{\"features\":{\"containerd-snapshotter\":true}}";
        declare("{}", store);
        isRefusedWith(ProvisionProblem.ENGINE_OPTION);
        facts.file(NodePaths.ENGINE_CONFIG, store, 0644);
        declare(store, "{}");
        isRefusedWith(ProvisionProblem.ENGINE_OPTION);

        facts.unusualEngine(Set.of(), EngineTrait.UNUSED);
        declare(store, "{\"storage-driver\":\"overlay2\"}");
        assertThat(written(NodePaths.ENGINE_CONFIG_NEXT))
                .contains("overlay2")
                .doesNotContain("snapshotter");
    }

    @Test
    void describesWhatARestartMeansForContainers() {
        declare("{}", "{\"live-restore\":false}");
        assertThat(options.effectAfter(EngineOptions.NONE)).startsWith("fails if containers");
        declare("{}", "{\"mtu\":1400}");
        assertThat(options.effectAfter(EngineOptions.NONE)).endsWith("at the next reboot");
        assertThat(options.effectAfter(options)).isEqualTo("containers keep running");
    }
}
