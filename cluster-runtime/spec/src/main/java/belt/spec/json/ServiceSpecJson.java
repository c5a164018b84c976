package belt.spec.json;

import belt.core.json.JsonObject;
import belt.model.ContainerFeatures;
import belt.model.EndpointSpec;
import belt.model.PortConfig;
import belt.model.ServiceMode;
import belt.model.ServiceSettings;
import belt.model.ServiceSpec;
import belt.model.TaskSpec;
import belt.model.UpdateConfig;
import belt.spec.ApiError;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads and writes a `ServiceSpec`.
public final class ServiceSpecJson {
    private ServiceSpecJson() {}

    /// Reads the whole spec; its meaning is validated elsewhere.
    ///
    /// @throws ApiError 400 for wrong types, unknown values, and what belt does not support
    public static ServiceSpec read(JsonObject spec) {
        return new ServiceSpec(
                spec.text("Name"),
                new ServiceSettings(EchoMarkers.unmark(spec.textMap("Labels"))),
                task(spec),
                mode(spec.object("Mode")),
                update(spec.objectIfAny("UpdateConfig")),
                update(spec.objectIfAny("RollbackConfig")),
                endpoint(spec.objectIfAny("EndpointSpec")),
                null,
                Words.dialect(spec, "Dialect"));
    }

    /// Older API versions have the networks next to the task template.
    private static TaskSpec task(JsonObject spec) {
        TaskSpec task = TaskSpecJson.read(spec.object("TaskTemplate"));
        return task.networks().isEmpty()
                ? task.withNetworks(TaskSpecJson.networks(spec.objects("Networks")))
                : task;
    }

    private static ServiceMode mode(JsonObject mode) {
        List<ServiceMode> said = new ArrayList<>();
        JsonObject replicated = mode.objectIfAny("Replicated");
        if (replicated != null) {
            Long replicas = replicated.numberIfAny("Replicas");
            said.add(new ServiceMode.Replicated(replicas == null ? 1 : replicas));
        }
        if (mode.has("Global")) {
            said.add(new ServiceMode.Global());
        }
        JsonObject job = mode.objectIfAny("ReplicatedJob");
        if (job != null) {
            Long concurrent = job.numberIfAny("MaxConcurrent");
            Long total = job.numberIfAny("TotalCompletions");
            long atOnce = concurrent == null ? 1 : concurrent;
            said.add(new ServiceMode.ReplicatedJob(atOnce, total == null ? atOnce : total));
        }
        if (mode.has("GlobalJob")) {
            said.add(new ServiceMode.GlobalJob());
        }
        if (said.size() > 1) {
            GoJson.rejectRequest(mode, ApiError.badRequest("must specify only one service mode"));
        }
        return said.isEmpty() ? new ServiceMode.Replicated(1) : said.getFirst();
    }

    private static @Nullable UpdateConfig update(@Nullable JsonObject config) {
        return config == null
                ? null
                : new UpdateConfig(
                        config.number("Parallelism"),
                        config.duration("Delay"),
                        Words.failureAction(config, "FailureAction"),
                        config.durationIfAny("Monitor"),
                        config.fraction("MaxFailureRatio"),
                        Words.order(config, "Order"));
    }

    private static @Nullable EndpointSpec endpoint(@Nullable JsonObject endpoint) {
        if (endpoint == null) {
            return null;
        }
        List<PortConfig> ports = ports(endpoint);
        return new EndpointSpec(Words.endpointMode(endpoint, "Mode"), ports);
    }

    /// Reads the member `Ports`.
    public static List<PortConfig> ports(JsonObject endpoint) {
        return endpoint.objects("Ports").stream()
                .map(port ->
                        new PortConfig(
                                port.text("Name"),
                                Words.protocol(port, "Protocol"),
                                port(port, "TargetPort"),
                                port(port, "PublishedPort"),
                                Words.publishMode(port, "PublishMode")))
                .toList();
    }

    static int port(JsonObject port, String name) {
        long number = port.number(name);
        if (number < 0 || number > 65_535) {
            throw ApiError.badRequest(
                    "invalid " + name + " " + number + ": must be between 1 and 65535");
        }
        return (int) number;
    }

    /// Writes the members of a stored spec, without defaults.
    public static void members(JsonWriter o, ServiceSpec spec) {
        members(o, spec, o.isRequest() ? null : spec);
    }

    /// @param replaced the spec that a client replaces by sending this one back, which determines the {@link EchoMarkers}
    public static void members(JsonWriter o, ServiceSpec spec, @Nullable ServiceSpec replaced) {
        boolean marksContainer =
                replaced != null
                        && !ContainerFeatures.CURRENT.requiredBy(replaced.container()).isEmpty();
        o.text("Name", spec.name());
        o.texts(
                "Labels",
                replaced == null
                        ? spec.labels()
                        : EchoMarkers.mark(spec.labels(), replaced.labels()));
        o.object("TaskTemplate", t -> TaskSpecJson.members(t, spec.task(), true, marksContainer));
        o.object("Mode", m -> mode(m, spec.mode()));
        update(o, "UpdateConfig", spec.update());
        update(o, "RollbackConfig", spec.rollback());
        if (spec.endpoint() != null) {
            o.object("EndpointSpec", e -> endpointMembers(e, spec.endpoint()));
        }
        if (spec.storedDialect() != null) {
            o.text("Dialect", Words.of(spec.dialect()));
        }
    }

    private static void mode(JsonWriter o, ServiceMode mode) {
        switch (mode) {
            case ServiceMode.Replicated(long replicas) ->
                    o.object("Replicated", m -> m.number("Replicas", replicas));
            case ServiceMode.Global() -> o.object("Global", _ -> {});
            case ServiceMode.ReplicatedJob(long concurrent, long total) ->
                    o.object(
                            "ReplicatedJob",
                            m -> {
                                m.number("MaxConcurrent", concurrent);
                                m.number("TotalCompletions", total);
                            });
            case ServiceMode.GlobalJob() -> o.object("GlobalJob", _ -> {});
        }
    }

    private static void update(JsonWriter o, String name, @Nullable UpdateConfig config) {
        if (config == null) {
            return;
        }

        o.object(
                name,
                u -> {
                    u.number("Parallelism", config.parallelism());
                    u.numberIfAny("Delay", config.delay().toNanos());
                    u.text("FailureAction", Words.of(config.failureActionOrDefault()));
                    u.durationIfAny("Monitor", config.monitor());
                    u.fraction("MaxFailureRatio", config.maxFailureRatio());
                    u.text("Order", Words.dashed(config.orderOrDefault()));
                });
    }

    public static void endpointMembers(JsonWriter o, @Nullable EndpointSpec endpoint) {
        if (endpoint != null) {
            o.text("Mode", Words.of(endpoint.mode()));
            ports(o, endpoint.ports());
        }
    }

    public static void ports(JsonWriter o, List<PortConfig> ports) {
        o.arrayIfAny(
                "Ports",
                ports,
                (w, port) ->
                        w.object(p -> {
                            p.textIfAny("Name", port.name());
                            p.text("Protocol", Words.of(port.protocol()));
                            p.numberIfAny("TargetPort", port.target());
                            p.numberIfAny("PublishedPort", port.published());
                            p.text("PublishMode", Words.of(port.mode()));
                        }));
    }
}
