package belt.control.ops;

import belt.control.problem.ControlProblem;
import belt.core.BeltException;
import belt.core.Bytes;
import belt.model.MirrorLease;
import belt.model.ResourceChange;
import belt.model.TypedResource;
import belt.model.state.MirrorPart;
import belt.store.Proposer;
import belt.store.Store;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/// The mirror of the operators' folder and its lease; only on the leader. What the parts hold is the business of `belt`.
public final class MirrorOps {
    private final ResourceOps resources;
    private final InstantSource clock;

    public MirrorOps(Store store, Proposer proposer, InstantSource clock) {
        this.resources = new ResourceOps(store, proposer);
        this.clock = clock;
    }

    /// Grants the lease unless somebody else has it.
    ///
    /// @param former a holder that is known to have ended; empty for none
    /// @return the lease that holds now: the wanted one, or the other's
    public MirrorLease lease(MirrorLease wanted, String former) {
        while (true) {
            Optional<TypedResource<MirrorLease>> stored =
                    resources.find(MirrorLease.KIND, MirrorLease.NAME);
            Optional<MirrorLease> other =
                    stored.map(this::read)
                            .filter(each -> each.left().isPositive())
                            .filter(each ->
                                    !each.holder().equals(wanted.holder())
                                            && !each.holder().equals(former));
            if (other.isPresent()) {
                return other.get();
            }
            if (store(wanted, stored, Map.of()).isPresent()) {
                return wanted;
            }
        }
    }

    /// Renews the lease and replaces parts, in one transaction. A lease that has run out counts while nobody else has had it.
    ///
    /// @param time of the lease from now on; zero gives it back
    /// @param parts by name; one without content is removed
    /// @return the version of what was written
    /// @throws BeltException.Conflict if somebody else has taken the lease since
    public long write(String holder, Duration time, Map<String, Bytes> parts) {
        while (true) {
            Optional<TypedResource<MirrorLease>> stored =
                    resources.find(MirrorLease.KIND, MirrorLease.NAME);
            Optional<MirrorLease> last = stored.map(this::read);
            if (last.filter(each -> each.holder().equals(holder)).isEmpty()) {
                throw new BeltException.Conflict(
                        ControlProblem.LEASE_LOST,
                        last.map(each ->
                                        "the lease was taken over by '"
                                                + each.command()
                                                + "', run by "
                                                + each.who())
                                .orElse("the cluster has no such lease"));
            }
            var renewed = new MirrorLease(holder, last.get().who(), last.get().command(), time);
            OptionalLong version = store(renewed, stored, parts);
            if (version.isPresent()) {
                return version.getAsLong();
            }
        }
    }

    /// A leader whose clock is behind the last one's does not make a lease longer than it was asked for.
    private MirrorLease read(TypedResource<MirrorLease> stored) {
        MirrorLease lease = stored.value();
        Duration age = Duration.between(stored.meta().updatedAt(), clock.instant()).abs();
        return new MirrorLease(
                lease.holder(), lease.who(), lease.command(), lease.left().minus(age));
    }

    /// The version of the lease fences the parts.
    private OptionalLong store(
            MirrorLease lease,
            Optional<TypedResource<MirrorLease>> seen,
            Map<String, Bytes> parts) {
        var changes = new ArrayList<ResourceChange>();
        // Like every kind with a SecretForm, the lease has a secret id.
        changes.add(
                ResourceChange.put(MirrorLease.KIND, MirrorLease.NAME, version(seen), lease)
                        .withSecret(Bytes.empty()));
        parts.forEach((name, content) -> {
            long version = version(resources.find(MirrorPart.KIND, name));
            changes.add(
                    content.length() > 0
                            ? ResourceChange.put(MirrorPart.KIND, name, version, new MirrorPart())
                                    .withSecret(content)
                            : ResourceChange.remove(MirrorPart.KIND, name, version));
        });
        return resources.tryApply(changes);
    }

    private static long version(Optional<? extends TypedResource<?>> resource) {
        return resource.map(each -> each.meta().version()).orElse(0L);
    }
}
