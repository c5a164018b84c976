package belt.model;

import belt.core.Secret;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A service as stored.
///
/// @param id its id
/// @param meta version and times
/// @param spec the current desired configuration
/// @param specVersion changes whenever the spec does; tasks refer to a spec by it
/// @param previousSpec for `rollback`; null before the first update
/// @param previousSpecVersion the version of that spec; 0 before the first update
/// @param ports the ports, with all published port numbers allocated
/// @param updateStatus null before the first update
/// @param jobIteration counts runs of a job
/// @param virtualAddresses its virtual address on each of its networks; empty unless its endpoint mode is `vip`
/// @param lastScaling null unless it was ever scaled by its load
public record Service(
        ServiceId id,
        Meta meta,
        ServiceSpec spec,
        long specVersion,
        @Nullable ServiceSpec previousSpec,
        long previousSpecVersion,
        List<PortConfig> ports,
        @Nullable UpdateStatus updateStatus,
        long jobIteration,
        List<NetworkAttachment> virtualAddresses,
        @Nullable Scaling lastScaling) {
    public Service {
        ports = List.copyOf(ports);
        virtualAddresses = List.copyOf(virtualAddresses);
    }

    /// A service without virtual addresses.
    public Service(
            ServiceId id,
            Meta meta,
            ServiceSpec spec,
            long specVersion,
            @Nullable ServiceSpec previousSpec,
            long previousSpecVersion,
            List<PortConfig> ports,
            @Nullable UpdateStatus updateStatus,
            long jobIteration) {
        this(
                id,
                meta,
                spec,
                specVersion,
                previousSpec,
                previousSpecVersion,
                ports,
                updateStatus,
                jobIteration,
                List.of(),
                null);
    }

    public Service withMeta(Meta other) {
        return new Service(
                id,
                other,
                spec,
                specVersion,
                previousSpec,
                previousSpecVersion,
                ports,
                updateStatus,
                jobIteration,
                virtualAddresses,
                lastScaling);
    }

    public Service withUpdateStatus(@Nullable UpdateStatus other) {
        return new Service(
                id,
                meta,
                spec,
                specVersion,
                previousSpec,
                previousSpecVersion,
                ports,
                other,
                jobIteration,
                virtualAddresses,
                lastScaling);
    }

    public Service withPorts(List<PortConfig> other) {
        return new Service(
                id,
                meta,
                spec,
                specVersion,
                previousSpec,
                previousSpecVersion,
                other,
                updateStatus,
                jobIteration,
                virtualAddresses,
                lastScaling);
    }

    /// The service with other credentials for its image; the rest of the spec, its version and the previous spec stay.
    public Service withRegistryAuth(@Nullable Secret other) {
        return withSameSpec(spec.withRegistryAuth(other));
    }

    /// The service with an equivalent spec: the spec version and the previous spec stay.
    public Service withSameSpec(ServiceSpec other) {
        return new Service(
                id,
                meta,
                other,
                specVersion,
                previousSpec,
                previousSpecVersion,
                ports,
                updateStatus,
                jobIteration,
                virtualAddresses,
                lastScaling);
    }

    /// The service with the next run of its job.
    public Service withNextRun() {
        return new Service(
                id,
                meta,
                spec,
                specVersion,
                previousSpec,
                previousSpecVersion,
                ports,
                updateStatus,
                jobIteration + 1,
                virtualAddresses,
                lastScaling);
    }

    /// The service with another spec; the current one becomes the previous one. The store assigns the versions.
    public Service withSpec(ServiceSpec other) {
        return new Service(
                id,
                meta,
                other,
                0,
                spec,
                specVersion,
                ports,
                updateStatus,
                jobIteration,
                virtualAddresses,
                lastScaling);
    }

    /// The service with the replicas that its load asks for. The previous spec stays: a rollback undoes what somebody asked for.
    public Service scaled(Scaling scaling) {
        return new Service(
                id,
                meta,
                spec.withMode(new ServiceMode.Replicated(scaling.to())),
                specVersion,
                previousSpec,
                previousSpecVersion,
                ports,
                updateStatus,
                jobIteration,
                virtualAddresses,
                scaling);
    }
}
