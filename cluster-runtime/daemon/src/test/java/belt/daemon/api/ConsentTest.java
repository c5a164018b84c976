package belt.daemon.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import belt.client.ClusterClient;
import belt.client.PublishedPort;
import belt.core.RandomId;
import belt.core.StackLabel;
import belt.daemon.testkit.TestCluster;
import belt.model.Dialect;
import belt.model.Mount;
import belt.model.NetworkAttachmentConfig;
import belt.model.NetworkSpec;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.deploy.DeploymentKind;
import belt.model.deploy.DeploymentState;
import belt.model.deploy.Expectation;
import belt.model.deploy.TimeLimit;
import belt.model.deploy.request.DeploymentRequest;
import belt.model.deploy.request.DeploymentStep;
import belt.model.preview.Background;
import belt.model.preview.ConfirmedDeployment;
import belt.model.preview.Finding;
import belt.model.preview.Proposal;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// A change of a service is judged alike in its preview, its write, and a deployment. `-Dbelt.seeds` generates more changes.
class ConsentTest {
    private static final Map<String, UnaryOperator<ServiceSpec>> EDITS =
            new TreeMap<>(
                    Map.of(
                            "another volume", spec -> mounting(spec, "other"),
                            "a port beside the route", spec -> publishing(spec, "8300:80"),
                            "a port of another service", spec -> publishing(spec, "7999:81"),
                            "no protection",
                                    spec ->
                                            spec.withLabels(
                                                    without(spec.labels(), "belt.route.1.allow")),
                            "a host of another service",
                                    spec ->
                                            spec.withLabel("belt.route.2.host", "taken.test")
                                                    .withLabel("belt.route.2.https", "false"),
                            "too many replicas", spec -> spec.withReplicas(900_000_000),
                            "a label", spec -> spec.withLabel("team", "shop")));

    @AutoClose private final TestCluster cluster = TestCluster.start(1, 0);
    private final ClusterClient api = cluster.api();

    private static Map<String, String> without(Map<String, String> labels, String key) {
        var rest = new HashMap<>(labels);
        rest.remove(key);
        return rest;
    }

    private static ServiceSpec mounting(ServiceSpec spec, String directory) {
        return spec.changeContainer(container ->
                container.mounts(List.of(Mount.of("bind", "/srv/" + directory, "/data", false))));
    }

    private static ServiceSpec publishing(ServiceSpec spec, String port) {
        return spec.withPorts(List.of(PublishedPort.parse(port).config()));
    }

    private static ServiceSpec routed(String name, String host) {
        return ServiceSpec.ofImage(name, "hello")
                .withReplicas(0)
                .withLabel("belt.route.1.host", host)
                .withLabel("belt.route.1.https", "false")
                .withLabel("belt.route.1.port", "80")
                .changeTask(task ->
                        task.withNetworks(
                                List.of(
                                        new NetworkAttachmentConfig(
                                                "front", List.of(), Map.of()))));
    }

    private List<Finding> preview(ServiceSpec wanted) {
        return preview(new Proposal.Step.PutService(wanted, Proposal.Write.UPDATE));
    }

    private List<Finding> preview(Proposal.Step step) {
        return api.services()
                .preview(Proposal.of(List.of(step), false, Background.NONE))
                .orElseThrow()
                .findings();
    }

    /// The steps wait for a service that never runs, so that a stored deployment changes nothing.
    private List<DeploymentStep> steps(ServiceSpec wanted) {
        return List.of(
                new DeploymentStep.Await(
                        List.of(new Expectation("never", Expectation.Goal.UP, true)), true),
                new DeploymentStep.UpdateService(
                        new ServiceId(api.services().require("web").id()), wanted));
    }

    private ConfirmedDeployment.Receipt submit(ServiceSpec wanted, List<String> accepted) {
        String id = RandomId.next();
        var request =
                new DeploymentRequest(
                        id,
                        "",
                        DeploymentKind.OTHER,
                        null,
                        List.of(),
                        steps(wanted),
                        List.of(),
                        new TimeLimit(Duration.ofMinutes(5), false));
        ConfirmedDeployment.Receipt receipt =
                api.deployments()
                        .submit(new ConfirmedDeployment(request, Background.NONE, accepted));
        assertThat(api.resources().find(DeploymentState.KIND, id).isPresent())
                .isEqualTo(receipt.isStored());
        if (receipt.isStored()) {
            api.deployments().cancel(id);
        }
        return receipt;
    }

    private void write(ServiceSpec wanted, Set<String> accepted) {
        api.accepting(accepted).services().change(wanted.name(), _ -> wanted);
    }

    @Test
    void aWriteIsRefusedForWhatItsPreviewNames() {
        api.networks().create(NetworkSpec.overlay("front"));
        api.services().create(publishing(routed("other", "taken.test"), "7999:81"));
        api.services()
                .create(
                        ServiceSpec.ofImage("never", "hello")
                                .withConstraints(List.of("node.labels.none==1")));
        var outcomes = new TreeSet<String>();
        for (int seed = 1; seed <= Integer.getInteger("belt.seeds", 40); seed++) {
            var random = new Random(seed * 7919L);
            api.services()
                    .create(
                            mounting(routed("web", "shop.test"), "data")
                                    .withLabel("belt.route.1.allow", "192.0.2.0/24")
                                    .withLabel(StackLabel.NAME, "shop")
                                    .withDialect(Dialect.COMPOSE));
            ServiceSpec current = api.services().require("web").spec();
            List<String> chosen =
                    EDITS.keySet().stream().filter(_ -> random.nextInt(4) == 0).toList();
            ServiceSpec wanted = current;
            for (String name : chosen) {
                wanted = Objects.requireNonNull(EDITS.get(name)).apply(wanted);
            }
            outcomes.add(compare(current, wanted, "seed " + seed + ": " + chosen));
            api.services().remove("web");
        }
        assertThat(outcomes).contains("refused", "[]", "[data-loss]", "[expose]");
    }

    private String compare(ServiceSpec current, ServiceSpec wanted, String change) {
        Throwable refusal = catchThrowable(() -> preview(wanted));
        assertThat(api.services().require("web").spec()).as(change).isEqualTo(current);
        if (refusal != null) {
            for (Runnable other :
                    List.<Runnable>of(
                            () -> write(wanted, Set.of("expose", "data-loss")),
                            () -> preview(new Proposal.Step.Deploy("", null, steps(wanted))),
                            () -> submit(wanted, List.of()))) {
                assertThatThrownBy(other::run)
                        .as(change)
                        .isExactlyInstanceOf(refusal.getClass())
                        .hasMessage(refusal.getMessage());
            }
            return "refused";
        }
        var risks = new TreeSet<String>();
        List<Finding> findings = preview(wanted);
        assertThat(preview(new Proposal.Step.Deploy("", null, steps(wanted))))
                .as(change)
                .isEqualTo(findings);
        List<String> subjects =
                findings.stream().flatMap(each -> each.subjects().stream()).toList();
        findings.forEach(each -> risks.add(each.kind().risk()));
        for (Finding each : findings) {
            List<String> rest =
                    subjects.stream()
                            .filter(subject -> !subject.equals(each.subjects().getLast()))
                            .toList();
            assertThat(submit(wanted, rest).findings()).as(change).containsExactly(each);
            var others = new HashSet<>(risks);
            others.remove(each.kind().risk());
            assertThatThrownBy(() -> write(wanted, others))
                    .as(change)
                    .hasMessageContaining(each.text());
        }
        assertThat(submit(wanted, subjects).isStored()).as(change).isTrue();
        write(wanted, risks);
        return risks.toString();
    }
}
