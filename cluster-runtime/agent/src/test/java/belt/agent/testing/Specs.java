package belt.agent.testing;

import belt.agent.task.LocalNode;
import belt.agent.task.ResourceShares;
import belt.agent.task.TaskFiles;
import belt.agent.task.TaskJournal;
import belt.agent.task.TaskWork;
import belt.api.TaskMessage.AssignedTask;
import belt.model.ContainerSpec;
import belt.model.EndpointMode;
import belt.model.EndpointSpec;
import belt.model.EngineDescription;
import belt.model.FileReference;
import belt.model.GenericResource;
import belt.model.Healthcheck;
import belt.model.NetworkAttachment;
import belt.model.NodeDescription;
import belt.model.NodeId;
import belt.model.Placement;
import belt.model.Platform;
import belt.model.PortConfig;
import belt.model.Resources;
import belt.model.RestartPolicy;
import belt.model.ServiceId;
import belt.model.ServiceMode;
import belt.model.ServiceSpec;
import belt.model.TaskId;
import belt.model.TaskRuntime;
import belt.model.TaskSpec;
import belt.model.TaskState;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// Small specs for tests.
public final class Specs {
    public static final LocalNode NODE =
            new LocalNode(
                    new NodeId("n000000000000000000000001"),
                    "node1",
                    "127.0.0.1",
                    new Platform("x86_64", "linux"));

    private Specs() {}

    /// The description of a node with these generic resources.
    public static NodeDescription description(GenericResource... generic) {
        return new NodeDescription(
                NODE.hostname(),
                NODE.platform(),
                new Resources(0, 0, 0, List.of(generic)),
                new EngineDescription("20.10.24", Map.of(), List.of()),
                new NodeDescription.TlsInfo("", "", ""),
                "");
    }

    /// The service, with a reservation of a node's generic resources.
    public static ServiceSpec reserving(String kind, int count) {
        ServiceSpec spec = service();
        TaskSpec task = spec.task();
        return spec.withTask(
                new TaskSpec(
                        task.runtime(),
                        task.container(),
                        task.limits(),
                        new Resources(0, 0, 0, List.of(new GenericResource(kind, "", count))),
                        task.restart(),
                        task.placement(),
                        task.logDriver(),
                        task.networks(),
                        task.forceUpdate()));
    }

    public static ContainerSpec container(
            String image, List<String> command, List<String> args, List<String> env) {
        return ContainerSpec.builder()
                .image(image)
                .labels(Map.of("tier", "front"))
                .command(command)
                .args(args)
                .env(env)
                .stopGracePeriod(Duration.ofSeconds(1))
                .build();
    }

    public static ServiceSpec withHealth(ServiceSpec service, Healthcheck check) {
        ContainerSpec spec = service.task().container();
        return service(
                service.task().runtime(),
                spec.change().healthcheck(check).build(),
                service.task().limits());
    }

    /// The service with secrets and configs; their ids are their names.
    public static ServiceSpec withFiles(
            ServiceSpec service, List<FileReference> secrets, List<FileReference> configs) {
        TaskSpec task = service.task();
        return service.withTask(
                task.withContainer(task.container().withFiles(List.of(), secrets, configs)));
    }

    /// A file owned by root that everybody may read.
    public static FileReference file(String name, String target) {
        return new FileReference(name, name, target, "0", "0", 0444);
    }

    public static ContainerSpec withUser(ContainerSpec spec, String user) {
        return spec.change().user(user).build();
    }

    public static ServiceSpec service(
            TaskRuntime runtime, ContainerSpec container, Resources limits, PortConfig... ports) {
        var task =
                new TaskSpec(
                        runtime,
                        container,
                        limits,
                        Resources.NONE,
                        RestartPolicy.DEFAULT,
                        Placement.NONE,
                        null,
                        List.of(),
                        0);
        return new ServiceSpec(
                "web",
                Map.of("team", "blue"),
                task,
                new ServiceMode.Replicated(1),
                null,
                null,
                new EndpointSpec(EndpointMode.VIP, List.of(ports)));
    }

    public static ServiceSpec service() {
        return service(
                TaskRuntime.CONTAINER,
                container("busybox:local", List.of(), List.of("sleep", "60"), List.of()),
                Resources.NONE);
    }

    public static AssignedTask task(String name, TaskState desired) {
        return new AssignedTask(
                new TaskId(name), new ServiceId("s000000000000000000000001"), 1, 1, desired);
    }

    /// A task with addresses on networks.
    public static AssignedTask task(
            String name, TaskState desired, List<NetworkAttachment> attachments) {
        return new AssignedTask(
                new TaskId(name),
                new ServiceId("s000000000000000000000001"),
                1,
                1,
                desired,
                attachments);
    }

    public static TaskWork work(String name, ServiceSpec spec) {
        return work(name, spec, TaskFiles.NONE);
    }

    public static TaskWork work(String name, ServiceSpec spec, TaskFiles files) {
        NodeDescription node = description(new GenericResource("gpu", "", 2));
        return new TaskWork(
                task(name, TaskState.RUNNING),
                spec,
                NODE,
                new ResourceShares(() -> node, TaskJournal.NONE),
                files);
    }
}
