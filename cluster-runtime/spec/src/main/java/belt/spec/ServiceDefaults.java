package belt.spec;

import belt.model.ContainerSpec;
import belt.model.FileReference;
import belt.model.Healthcheck;
import belt.model.LogDriver;
import belt.model.Mount;
import belt.model.NetworkAttachmentConfig;
import belt.model.PortConfig;
import belt.model.RestartCondition;
import belt.model.RestartPolicy;
import belt.model.ServiceSpec;
import belt.model.TaskSpec;
import belt.model.UpdateConfig;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The defaults of a service's spec (SwarmKit `api/defaults/service.go`).
public final class ServiceDefaults {
    private static final Duration RESTART_DELAY = RestartPolicy.DEFAULT.delayOrDefault();

    private ServiceDefaults() {}

    /// The spec with defaults for missing settings, as `insertDefaults=true` shows it.
    public static ServiceSpec insert(ServiceSpec spec) {
        return spec.withTask(task(spec.task()))
                .withUpdate(update(spec.update()))
                .withRollback(update(spec.rollback()));
    }

    private static TaskSpec task(TaskSpec task) {
        return task.withContainer(container(task.container())).withRestart(restart(task.restart()));
    }

    /// The policy with its defaults spelled out.
    public static RestartPolicy restart(RestartPolicy policy) {
        return policy.equals(RestartPolicy.DEFAULT)
                ? new RestartPolicy(RestartCondition.ANY, RESTART_DELAY, 0, null)
                : new RestartPolicy(
                        policy.condition(),
                        policy.delayOrDefault(),
                        policy.maxAttempts(),
                        policy.window());
    }

    /// The update or rollback settings with their defaults spelled out.
    public static UpdateConfig update(@Nullable UpdateConfig config) {
        UpdateConfig base = config == null ? UpdateConfig.DEFAULT : config;
        return new UpdateConfig(
                base.parallelism(),
                base.delay(),
                base.failureAction(),
                base.monitor() == null ? UpdateConfig.DEFAULT_MONITOR : base.monitor(),
                base.maxFailureRatio(),
                base.order());
    }

    private static ContainerSpec container(ContainerSpec container) {
        return container.stopGracePeriod() == null
                ? container
                        .change()
                        .stopGracePeriod(ContainerSpec.DEFAULT_STOP_GRACE_PERIOD)
                        .build()
                : container;
    }

    /// The form in which specs are compared. Clients differ in which defaults they spell out and in the order of
    /// unordered lists. File ids, platforms, credentials and the force-update counter are removed, because clients
    /// fill them in.
    public static ServiceSpec normalize(ServiceSpec spec) {
        TaskSpec task = spec.task();
        ContainerSpec container = spec.container();
        LogDriver logging = task.logDriver();
        return spec.withRegistryAuth(null)
                .withUpdate(normalize(spec.update()))
                .withRollback(normalize(spec.rollback()))
                .withPorts(
                        spec.ports().stream()
                                .sorted(
                                        Comparator.comparingInt(PortConfig::target)
                                                .thenComparingInt(PortConfig::published)
                                                .thenComparing(PortConfig::protocol)
                                                .thenComparing(PortConfig::mode))
                                .toList())
                .withTask(
                        task.withForceUpdate(0)
                                .withPlacement(task.placement().withPlatforms(List.of()))
                                .withRestart(normalize(task.restart()))
                                .withLogDriver(unless(logging, LogDriver.DEFAULT))
                                .withNetworks(
                                        task.networks().stream()
                                                .sorted(
                                                        Comparator.comparing(
                                                                NetworkAttachmentConfig::target))
                                                .toList())
                                .withContainer(normalize(container)));
    }

    private static ContainerSpec normalize(ContainerSpec container) {
        return container
                .change()
                .isolation(container.isolation().equals("default") ? "" : container.isolation())
                .stopGracePeriod(
                        unless(
                                container.stopGracePeriod(),
                                ContainerSpec.DEFAULT_STOP_GRACE_PERIOD))
                .healthcheck(unless(container.healthcheck(), Healthcheck.INHERITED))
                .mounts(
                        container.mounts().stream()
                                .map(ServiceDefaults::normalize)
                                .sorted(Comparator.comparing(Mount::target))
                                .toList())
                .secrets(normalize(container.secrets()))
                .configs(normalize(container.configs()))
                .build();
    }

    private static List<FileReference> normalize(List<FileReference> files) {
        return files.stream()
                .map(file -> file.withId(""))
                .sorted(Comparator.comparing(FileReference::target))
                .toList();
    }

    private static Mount normalize(Mount mount) {
        return mount.withSource(mount.source().replaceAll("/+(?=/)|(?<=[^/])/+$", ""))
                .withVolume(
                        unless(
                                mount.volume(),
                                new Mount.VolumeOptions(false, Map.of(), "", Map.of(), "")))
                .withTmpfs(unless(mount.tmpfs(), new Mount.TmpfsOptions(0, 0, List.of())));
    }

    private static RestartPolicy normalize(RestartPolicy policy) {
        return new RestartPolicy(
                unless(policy.condition(), RestartPolicy.DEFAULT.conditionOrDefault()),
                unless(policy.delay(), RESTART_DELAY),
                policy.maxAttempts(),
                unless(policy.window(), Duration.ZERO));
    }

    private static @Nullable UpdateConfig normalize(@Nullable UpdateConfig config) {
        if (config == null) {
            return null;
        }
        UpdateConfig defaults = UpdateConfig.DEFAULT;
        return unless(
                new UpdateConfig(
                        config.parallelism(),
                        config.delay(),
                        unless(config.failureAction(), defaults.failureActionOrDefault()),
                        unless(
                                unless(config.monitor(), UpdateConfig.DEFAULT_MONITOR),
                                Duration.ZERO),
                        config.maxFailureRatio(),
                        unless(config.order(), defaults.orderOrDefault())),
                defaults);
    }

    private static <T> @Nullable T unless(@Nullable T value, T standard) {
        return value == null || value.equals(standard) ? null : value;
    }
}
