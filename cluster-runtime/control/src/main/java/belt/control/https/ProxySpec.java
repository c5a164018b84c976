package belt.control.https;

import belt.core.shell.PackageScripts;
import belt.core.shell.ShellScript;
import belt.model.ContainerSpec;
import belt.model.EndpointMode;
import belt.model.EndpointSpec;
import belt.model.FailureAction;
import belt.model.FileReference;
import belt.model.NetworkAttachmentConfig;
import belt.model.Placement;
import belt.model.PortConfig;
import belt.model.Protocol;
import belt.model.PublishMode;
import belt.model.Resources;
import belt.model.RestartPolicy;
import belt.model.Service;
import belt.model.ServiceMode;
import belt.model.ServiceSpec;
import belt.model.Task;
import belt.model.TaskRuntime;
import belt.model.TaskSpec;
import belt.model.TaskState;
import belt.model.UpdateConfig;
import belt.model.UpdateOrder;
import belt.model.route.ProxyLabels;
import belt.store.View;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// The proxy as a global service of plain processes. A change starts new processes beside the old ones; published ports turn to them
/// once they listen, and the old ones finish what they have.
final class ProxySpec {
    /// The label of its tasks: the thumbprint with which they answer challenges.
    static final String THUMBPRINT = ProxyLabels.PART + ".thumbprint";

    /// Only applies on outdated nodes, which may ignore {@link ProxyLabels#LINGERS}.
    private static final Duration GRACE = Duration.ofMinutes(5);

    private static final String SCRIPT =
            PackageScripts.programInstaller()
                    .then(ShellScript.load(ProxySpec.class, "run-proxy.sh"))
                    .text();

    private static final UpdateConfig AT_ONCE =
            new UpdateConfig(
                    0,
                    Duration.ZERO,
                    FailureAction.CONTINUE,
                    Duration.ofSeconds(1),
                    0,
                    UpdateOrder.START_FIRST);

    private ProxySpec() {}

    static ServiceSpec of(
            ProxyConfig config,
            List<FileReference> secrets,
            List<FileReference> configs,
            Placement placement) {
        var labels = new HashMap<>(Map.of(ProxyLabels.PART, ProxyLabels.PROXY));
        List<RouteTable.Entry> entries = config.table().entries();
        entries.forEach(entry ->
                labels.computeIfAbsent(
                        ProxyLabels.SERVES + entry.service().value(),
                        _ -> entry.spec().settings().routingDigest()));
        entries.stream()
                .filter(entry -> !config.reaches(entry))
                .forEach(entry ->
                        labels.put(
                                ProxyLabels.FULL_NETWORK + entry.service().value(),
                                entry.network()));
        config.maintenance()
                .projects()
                .forEach((project, state) ->
                        labels.put(ProxyLabels.MAINTENANCE + project, state.digest()));
        List<NetworkAttachmentConfig> networks =
                entries.stream()
                        .filter(config::reaches)
                        .map(RouteTable.Entry::network)
                        .distinct()
                        .sorted()
                        .map(id -> new NetworkAttachmentConfig(id, List.of(), Map.of()))
                        .toList();
        List<PortConfig> ports =
                ProxyLabels.PORTS.stream()
                        .map(port ->
                                new PortConfig("", Protocol.TCP, port, port, PublishMode.INGRESS))
                        .toList();
        var task =
                new TaskSpec(
                        TaskRuntime.EXEC,
                        process(SCRIPT, config.thumbprint(), secrets, configs),
                        Resources.NONE,
                        Resources.NONE,
                        RestartPolicy.DEFAULT,
                        placement,
                        null,
                        networks,
                        0);
        return new ServiceSpec(
                ProxyLabels.SERVICE,
                labels,
                task,
                new ServiceMode.Global(),
                AT_ONCE,
                AT_ONCE,
                new EndpointSpec(EndpointMode.VIP, ports));
    }

    private static ContainerSpec process(
            String script,
            String thumbprint,
            List<FileReference> secrets,
            List<FileReference> configs) {
        return ContainerSpec.builder()
                .labels(
                        Map.of(
                                ContainerSpec.AWAIT_PORT,
                                "80",
                                ProxyLabels.LINGERS,
                                "true",
                                THUMBPRINT,
                                thumbprint))
                .command(List.of("sh", "-c", script))
                .stopSignal("SIGUSR1")
                .stopGracePeriod(GRACE)
                .secrets(secrets)
                .configs(configs)
                .build();
    }

    /// Whether the stored spec is the wanted one. An operator may force new tasks.
    static boolean isMet(ServiceSpec wanted, ServiceSpec stored) {
        return wanted.labels().equals(stored.labels())
                && Objects.equals(wanted.endpoint(), stored.endpoint())
                && runsSameProxy(wanted.task().container(), stored.task().container())
                && wanted.task().placement().equals(stored.task().placement())
                && wanted.task()
                        .networks()
                        .equals(
                                stored.task().networks().stream()
                                        .filter(each -> !each.isImplied())
                                        .toList());
    }

    /// Versions of belt differ in how the script installs HAProxy, which is no reason to restart it. The current script is stored with the
    /// next change of routes or certificates.
    private static boolean runsSameProxy(ContainerSpec wanted, ContainerSpec stored) {
        String script = stored.command().isEmpty() ? "" : stored.command().getLast();
        return script.strip().endsWith(SCRIPT.lines().toList().getLast())
                && stored.equals(
                        process(
                                script,
                                wanted.labels().getOrDefault(THUMBPRINT, ""),
                                wanted.secrets(),
                                wanted.configs()));
    }

    static Optional<Service> find(View view) {
        return view.serviceByName(ProxyLabels.SERVICE)
                .filter(service -> ProxyLabels.isProxy(service.spec().labels()));
    }

    static List<Task> tasks(View view) {
        return find(view).stream().flatMap(proxy -> view.tasksOf(proxy.id()).stream()).toList();
    }

    /// Whether every task that gets connections answers challenges for this account, and there is one.
    static boolean answersFor(View view, String thumbprint) {
        List<String> answers =
                tasks(view).stream()
                        .filter(task ->
                                task.state() == TaskState.RUNNING
                                        && task.desired() == TaskState.RUNNING)
                        .flatMap(task -> view.spec(task.serviceId(), task.specVersion()).stream())
                        .map(spec -> spec.task().container().labels().getOrDefault(THUMBPRINT, ""))
                        .distinct()
                        .toList();
        return answers.equals(List.of(thumbprint));
    }
}
