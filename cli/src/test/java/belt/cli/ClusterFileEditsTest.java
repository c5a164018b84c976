package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.client.ClusterSummary;
import belt.client.NodeSummary;
import belt.client.ServiceSummary;
import belt.core.Deadline;
import belt.core.json.JsonReader;
import belt.core.testkit.EditSample;
import belt.model.ResourceType;
import belt.model.dns.DnsSettings;
import belt.model.health.AlertReceiver;
import belt.model.state.GroupPolicy;
import belt.model.state.ProxySettings;
import belt.operations.membership.kernel.KernelTuning;
import belt.operations.up.clusterfile.AppliedNode;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/// An edit of `belt.yaml` is applied or refused. One cluster gets each key added, changed and removed. Another one is created with the key,
/// which is then removed. Where both have accepted a file they must be equal, and an accepted edit must have had an effect.
@Tag("full")
class ClusterFileEditsTest {
    private static final List<ResourceType<?>> SETTINGS =
            List.of(AlertReceiver.KIND, DnsSettings.KIND, GroupPolicy.KIND, ProxySettings.KIND);

    /// Storing one of these is the same as storing nothing.
    private static final List<Object> DEFAULTS = List.of(GroupPolicy.NONE, ProxySettings.DEFAULT);

    @AutoClose private @Nullable HostedCluster shared;

    @TestFactory
    Stream<DynamicTest> everyEditIsAppliedOrRefused() {
        return EditSample.ofClusterFile().stream()
                .filter(sample ->
                        sample.kind() == EditSample.Kind.DEPLOYED
                                && EditSample.isSelected(sample.toString()))
                .map(sample -> DynamicTest.dynamicTest(sample.toString(), () -> run(sample)));
    }

    private void run(EditSample sample) throws Exception {
        HostedCluster edited = shared == null ? create(sample, 0) : shared;
        shared = null; // a failure may leave anything behind
        try (HostedCluster first = create(sample, 1)) {
            assertThat(edit(edited, sample, 0)).isTrue();
            Map<String, String> without = state(edited);
            Map<String, String> with = state(first);
            edit(edited, sample, 2);
            boolean added = edit(edited, sample, 1);
            if (added) {
                requireState(edited, with);
            }
            boolean restored = edit(edited, sample, 0);
            if (restored) {
                requireState(edited, without);
            }
            boolean removed = edit(first, sample, 0);
            if (removed) {
                requireState(first, without);
            }
            if (added || removed) {
                assertThat(with).as("the key has an effect").isNotEqualTo(without);
            }
            shared = restored ? edited : null;
        } finally {
            if (shared == null) {
                edited.close();
            }
        }
    }

    /// Services come last, because their images have to be pushed to the cluster.
    private static HostedCluster create(EditSample sample, int variant) throws Exception {
        HostedCluster cluster = HostedCluster.beforeUp(2);
        try {
            cluster.hosts().nodes().nodes().forEach(node -> node.machine().keepingImages());
            EditSample.writeOtherFiles(cluster.folder());
            String file = sample.file(variant, "");
            boolean deploys = file.matches(".*\"(services|stack|compose)\".*");
            assertThat(up(cluster, deploys ? sample.base() : file).code()).isZero();
            ServedWorld.push(cluster.operator(), cluster.folder(), "app:1", "null");
            ServedWorld.push(cluster.operator(), cluster.folder(), "app:2", "{}");
            assertThat(!deploys || edit(cluster, sample, variant)).isTrue();
            return cluster;
        } catch (RuntimeException | AssertionError e) {
            cluster.close();
            throw e;
        }
    }

    private record Outcome(int code, String output) {}

    private static Outcome up(HostedCluster cluster, String file) throws IOException {
        Files.writeString(cluster.folder().resolve("belt.yaml"), file);
        BeltRun run = cluster.operator();
        run.env.putAll(Map.of("ONE", "b25l", "TWO", "dHdv", "BELT_TIMEOUT", "20s"));
        int code = run.run("up", "--accept-risk", "data-loss,lose-quorum");
        System.out.println(file + "\n" + run.out + run.err);
        return new Outcome(code, run.out + run.err);
    }

    /// @return false if the file was refused
    private static boolean edit(HostedCluster cluster, EditSample sample, int variant)
            throws IOException {
        Map<String, String> before = state(cluster);
        Outcome outcome = up(cluster, sample.file(variant, ""));
        if (outcome.code() != 0) {
            assertThat(state(cluster))
                    .as("a failure changes nothing%n%s", outcome.output())
                    .containsExactlyInAnyOrderEntriesOf(before);
        }
        return outcome.code() == 0;
    }

    private static void requireState(HostedCluster cluster, Map<String, String> wanted)
            throws InterruptedException {
        Deadline.in(Duration.ofSeconds(5))
                .await(Duration.ofMillis(50), () -> state(cluster).equals(wanted));
        Map<String, String> state = state(cluster);
        assertThat(state.entrySet().stream().filter(each -> !wanted.entrySet().contains(each)))
                .as("values that differ")
                .isEmpty();
        assertThat(wanted.keySet().stream().filter(key -> !state.containsKey(key)))
                .as("missing values")
                .isEmpty();
    }

    private static Map<String, String> state(HostedCluster cluster) {
        var state = new TreeMap<String, String>();
        for (NodeSummary node : cluster.nodes()) {
            NodeContents.add(
                    state,
                    node.hostname(),
                    List.of(
                            node.role(),
                            node.availability(),
                            AppliedNode.visible(node.labels()),
                            node.spec().settings().engineOptions()));
            NodeContents.add(
                    state,
                    node.hostname() + " daemon.json",
                    JsonReader.parse(
                            cluster.host(node.hostname()).text("/etc/docker/daemon.json")));
        }
        state.put(
                "machines",
                cluster.belt("ls -o 'template={{name}} {{size}} {{region}} {{image}}'").out);
        ClusterSummary summary = cluster.api().cluster().inspect();
        NodeContents.add(state, "pool", List.of(summary.addressPool(), summary.subnetSize()));
        NodeContents.add(state, "kernel", KernelTuning.read(cluster.api()).policy().toString());
        for (ResourceType<?> type : SETTINGS) {
            cluster.api().resources().list(type).stream()
                    .filter(each -> !DEFAULTS.contains(each.value()))
                    .forEach(each ->
                            NodeContents.add(state, type.name() + " " + each.name(), each.value()));
        }
        List<ServiceSummary> services = cluster.api().services().list();
        services.forEach(each ->
                NodeContents.add(
                        state,
                        each.name(),
                        List.of(
                                each.spec().constraints(),
                                each.spec().labels().getOrDefault("a", ""),
                                each.spec().labels().getOrDefault("b", ""))));
        state.putAll(
                new NodeContents(cluster.hosts().nodes(), cluster.folder().resolve("volumes"))
                        .of(services, ""));
        // The scheduler may choose either node.
        state.replaceAll((_, value) -> value.replaceFirst("^BELT_NODE=.*", ""));
        return state;
    }
}
