package belt.spec.check;

import belt.core.ClaimLabel;
import belt.model.EndpointMode;
import belt.model.EndpointSpec;
import belt.model.NetworkAttachmentConfig;
import belt.model.PortConfig;
import belt.model.Protocol;
import belt.model.PublishMode;
import belt.model.ServiceMode;
import belt.model.ServiceSpec;
import belt.model.SubsetLabel;
import belt.model.UpdateConfig;
import belt.model.schedule.Schedule;
import belt.spec.ApiError;
import belt.spec.Rpc;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Validates service specs (swarm-semantics §8.3). Rules that need the cluster's state, such as unique names, are
/// checked when the service is stored.
public final class ServiceCheck {
    private static final Pattern NAME =
            Pattern.compile("[a-zA-Z0-9](?:[-_a-zA-Z0-9]*[a-zA-Z0-9])?");
    private static final int MAX_NAME = 63;

    /// Each network is an interface in the container.
    private static final int MAX_NETWORKS = 100;

    /// A container on one of these networks has no interfaces of its own.
    private static final Set<String> WITHOUT_INTERFACES = Set.of("host", "none");

    private ServiceCheck() {}

    /// @throws ApiError with Swarm's status and text for the first problem
    public static void check(ServiceSpec spec) {
        name(spec.name());
        TaskCheck.check(spec.task());
        mode(spec);
        schedule(spec);
        autoscale(spec);
        claims(spec);
        subset(spec);
        NetworkCheck.onDemand(spec.labels());
        update(spec.update());
        update(spec.rollback());
        endpoint(spec.endpoint());
        PrivatePortCheck.check(spec);
        networks(spec.task().networks());
    }

    /// Their existence is checked when the service is stored.
    private static void networks(List<NetworkAttachmentConfig> networks) {
        if (networks.size() > MAX_NETWORKS) {
            throw Rpc.invalidArgument(
                    "TaskSpec: a service can be on %d networks at most, not on %d"
                            .formatted(MAX_NETWORKS, networks.size()));
        }
        for (NetworkAttachmentConfig network : networks) {
            if (network.target().isEmpty()) {
                throw Rpc.invalidArgument("TaskSpec: a network needs a target");
            }
            if (networks.size() > 1 && WITHOUT_INTERFACES.contains(network.target())) {
                throw Rpc.invalidArgument(
                        "TaskSpec: a service on the network "
                                + network.target()
                                + " cannot be on another one");
            }
        }
    }

    static void name(String name) {
        if (!NAME.matcher(name).matches()) {
            throw Rpc.invalidArgument("name must be valid as a DNS name component");
        }
        if (name.length() > MAX_NAME) {
            throw Rpc.invalidArgument("name must be 63 characters or fewer");
        }
    }

    private static void mode(ServiceSpec spec) {
        boolean job =
                switch (spec.mode()) {
                    case ServiceMode.Replicated(long replicas) -> {
                        requireCount(replicas, "Number of replicas must be non-negative");
                        yield false;
                    }
                    case ServiceMode.ReplicatedJob(long concurrent, long total) -> {
                        requireCount(concurrent, "Maximum concurrent jobs must not be negative");
                        requireCount(total, "Total completed jobs must not be negative");
                        yield true;
                    }
                    case ServiceMode.Global() -> false;
                    case ServiceMode.GlobalJob() -> true;
                };
        if (job && spec.update() != null) {
            throw Rpc.invalidArgument("Jobs may not have an update config");
        }
    }

    private static void schedule(ServiceSpec spec) {
        try {
            if (spec.settings().schedule().checked().isPresent() && !spec.mode().isJob()) {
                throw Rpc.invalidArgument(
                        "only a job can have the label "
                                + Schedule.CRON
                                + ": use the mode replicated-job or global-job");
            }
        } catch (IllegalArgumentException e) {
            throw Rpc.invalidArgument(String.valueOf(e.getMessage()));
        }
    }

    private static void autoscale(ServiceSpec spec) {
        try {
            spec.checkAutoscale();
        } catch (IllegalArgumentException e) {
            throw Rpc.invalidArgument(String.valueOf(e.getMessage()));
        }
    }

    private static void subset(ServiceSpec spec) {
        String text = spec.labels().get(SubsetLabel.NAME);
        if (text != null && SubsetLabel.find(spec.labels()).isEmpty()) {
            throw Rpc.invalidArgument(
                    "the label %s is \"%s\": expected a number of tasks from 1 to 999999999, or all"
                            .formatted(SubsetLabel.NAME, text));
        }
    }

    private static void claims(ServiceSpec spec) {
        requireVolumeNames(ClaimLabel.NAME, spec.claims().volumes());
        requireVolumeNames(ClaimLabel.OVERLAP, spec.claims().overlapping());
    }

    private static void requireVolumeNames(String label, List<String> volumes) {
        for (String volume : volumes) {
            if (!ClaimLabel.isClaimable(volume)) {
                throw Rpc.invalidArgument(
                        "the label "
                                + label
                                + " contains '"
                                + volume
                                + "', which is not a valid volume name; supported templates are .Task.Slot and .Service.Name");
            }
        }
    }

    private static void requireCount(long count, String text) {
        if (count < 0) {
            throw Rpc.invalidArgument(text);
        }
    }

    private static void update(@Nullable UpdateConfig config) {
        if (config == null) {
            return;
        }
        if (config.delay().isNegative()) {
            throw Rpc.invalidArgument("TaskSpec: update-delay cannot be negative");
        }
        if (config.monitor() != null && config.monitor().isNegative()) {
            throw Rpc.invalidArgument("TaskSpec: update-monitor cannot be negative");
        }
        if (config.maxFailureRatio() < 0 || config.maxFailureRatio() > 1) {
            throw Rpc.invalidArgument(
                    "TaskSpec: update-maxfailureratio cannot be less than 0 or bigger than 1");
        }
        if (config.parallelism() < 0) {
            throw Rpc.invalidArgument("TaskSpec: update-parallelism cannot be negative");
        }
    }

    private static void endpoint(@Nullable EndpointSpec endpoint) {
        if (endpoint == null) {
            return;
        }
        record Published(int port, Protocol protocol, PublishMode mode) {}
        Set<Published> seen = new HashSet<>();
        for (PortConfig port : endpoint.ports()) {
            if (port.target() == 0) {
                throw Rpc.invalidArgument("EndpointSpec: the target port must be 1 to 65535");
            }
            if (endpoint.mode() == EndpointMode.DNSRR && port.mode() == PublishMode.INGRESS) {
                throw Rpc.invalidArgument(
                        "EndpointSpec: port published with ingress mode can't be used with dnsrr"
                                + " mode");
            }
            if (port.published() != 0
                    && !seen.add(new Published(port.published(), port.protocol(), port.mode()))) {
                throw Rpc.invalidArgument("EndpointSpec: duplicate published ports provided");
            }
        }
    }
}
