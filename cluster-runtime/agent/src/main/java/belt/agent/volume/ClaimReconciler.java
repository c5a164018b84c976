package belt.agent.volume;

import belt.agent.problem.AgentProblem;
import belt.api.VolumeMessage;
import belt.core.BeltException;
import belt.model.DiskOrder;
import belt.model.LocalVolume;
import belt.model.NodeId;
import belt.model.NodeVolumes;
import belt.model.SnapshotCopy;
import belt.model.TaskVolume;
import belt.model.VolumeClaim;
import belt.model.VolumeIdentity;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Brings the volumes on this node in line with their claims, and carries out the orders of handovers and snapshots. Not thread-safe.
public final class ClaimReconciler {
    private static final Logger LOG = LoggerFactory.getLogger(ClaimReconciler.class);

    /// Sends a report and waits for the reply.
    @FunctionalInterface
    public interface Leader {
        /// @throws BeltException.Unreachable if no leader replies
        VolumeMessage.VolumeClaims report(NodeVolumes volumes, List<DiskOrder.Result> results)
                throws InterruptedException;
    }

    /// The node's volumes and their claims at one moment.
    ///
    /// @param failures by volume: why it could not be brought in line
    public record Outcome(
            NodeId node,
            NodeVolumes held,
            VolumeMessage.VolumeClaims reply,
            Map<String, String> failures) {
        /// As {@link belt.agent.task.VolumeCheck#verify}.
        public Set<String> verify(List<TaskVolume> volumes) {
            var claimed = new HashSet<String>();
            for (VolumeClaim claim : reply.claims()) {
                if (volumes.stream().anyMatch(each -> each.name().equals(claim.volume()))) {
                    verify(claim);
                    claimed.add(claim.volume());
                }
            }
            return claimed;
        }

        private void verify(VolumeClaim claim) {
            String volume = claim.volume();
            if (!claim.node().equals(node)) {
                throw refused("volume " + volume + " is claimed on " + claim.hostname());
            }
            if (claim.moving()) {
                throw pending("volume " + volume + " is being moved");
            }
            String problem =
                    failures.getOrDefault(volume, reply.conflicts().getOrDefault(volume, ""));
            if (!problem.isEmpty()) {
                throw refused(problem);
            }
            LocalVolume own = held.find(volume).orElse(null);
            if (claim.adopting() && own != null) {
                throw pending("the identity of volume " + volume + " is not stored yet");
            }
            if (claim.identity() == null || claim.adopting()) {
                return;
            }
            if (own == null || own.superseded() || !claim.identity().equals(own.identity())) {
                String found =
                        own == null
                                ? "is missing"
                                : own.superseded()
                                        ? "is an outdated copy"
                                        : "is not the copy that was claimed";
                throw refused(
                        "volume %s on %s %s; restore a backup with belt volume restore %1$s, or start on whatever the node has with: belt volume move --no-copy %1$s %2$s"
                                .formatted(volume, claim.hostname(), found));
            }
        }

        private static BeltException refused(String message) {
            return new BeltException.Refused(AgentProblem.WRONG_VOLUME, message);
        }

        private static BeltException pending(String message) {
            return new BeltException.Unreachable(AgentProblem.LEADER_AWAY, message);
        }
    }

    /// Enough to be given an identity, write it and have it confirmed, with a concurrent change in between.
    private static final int MAX_ROUNDS = 5;

    private final NodeId node;
    private final LocalVolumes disk;
    private final Leader leader;

    public ClaimReconciler(NodeId node, LocalVolumes disk, Leader leader) {
        this.node = node;
        this.disk = disk;
        this.leader = leader;
    }

    /// Reports and applies the reply until nothing changes. A failure of one volume does not affect the others.
    public Outcome reconcile() throws InterruptedException {
        List<DiskOrder.Result> results = List.of();
        for (int round = 1; ; round++) {
            NodeVolumes held = disk.list();
            VolumeMessage.VolumeClaims reply = leader.report(held, results);
            var failures = new HashMap<String, String>();
            boolean changed = false;
            for (VolumeClaim claim : reply.claims()) {
                try {
                    changed |= apply(claim, held.find(claim.volume()).orElse(null));
                } catch (BeltException.Unreachable e) {
                    throw e;
                } catch (BeltException e) {
                    LOG.warn("updating volume {} failed: {}", claim.volume(), e.getMessage());
                    failures.put(
                            claim.volume(),
                            "volume " + claim.volume() + " is not ready: " + e.getMessage());
                }
            }
            changed |= keepSnapshots(reply);
            results = carryOut(reply, held, failures);
            if ((!changed && results.isEmpty()) || round == MAX_ROUNDS) {
                disk.expire(reply.claims(), reply.conflicts().keySet());
                return new Outcome(node, held, reply, failures);
            }
        }
    }

    /// A snapshot that cannot be deleted must not keep tasks from starting.
    private boolean keepSnapshots(VolumeMessage.VolumeClaims reply) throws InterruptedException {
        SnapshotCopy.Wanted wanted = reply.snapshots();
        try {
            return wanted != null && disk.keepSnapshots(wanted);
        } catch (BeltException e) {
            LOG.warn("{}", e.getMessage());
            return false;
        }
    }

    /// An order that has to wait gets no result.
    private List<DiskOrder.Result> carryOut(
            VolumeMessage.VolumeClaims reply, NodeVolumes held, Map<String, String> failures)
            throws InterruptedException {
        var results = new ArrayList<DiskOrder.Result>();
        for (DiskOrder order : reply.orders()) {
            try {
                if (order.kind() == DiskOrder.Kind.CHECK_ACTIVE) {
                    results.add(checkActive(order, failures));
                } else if (order.kind() == DiskOrder.Kind.RETIRE
                        && held.find(order.volume()).isPresent()
                        && !isSettledElsewhere(order.volume(), reply)) {
                    results.add(new DiskOrder.Result(order.id(), "its claim has changed again"));
                } else if (disk.carryOut(order)) {
                    results.add(new DiskOrder.Result(order.id(), ""));
                }
            } catch (BeltException.Unreachable e) {
                throw e;
            } catch (BeltException e) {
                LOG.warn(
                        "an order for volume {} failed on this node: {}",
                        order.volume(),
                        e.getMessage());
                results.add(new DiskOrder.Result(order.id(), String.valueOf(e.getMessage())));
            }
        }
        return results;
    }

    /// Lists again, because the claims have just been applied.
    private DiskOrder.Result checkActive(DiskOrder order, Map<String, String> failures)
            throws InterruptedException {
        String volume = order.volume();
        boolean active =
                disk.list()
                        .find(volume)
                        .filter(own -> Objects.equals(own.identity(), order.identity()))
                        .isPresent();
        return new DiskOrder.Result(
                order.id(),
                active
                        ? ""
                        : failures.getOrDefault(
                                volume, "the new copy of volume " + volume + " is missing"));
    }

    private boolean isSettledElsewhere(String volume, VolumeMessage.VolumeClaims reply) {
        return reply.claims().stream()
                .anyMatch(claim ->
                        claim.volume().equals(volume)
                                && !claim.node().equals(node)
                                && !claim.moving());
    }

    /// Makes an outdated copy a data set of its own when a task is about to write to it without a claim.
    public void reopenUnclaimed(Outcome outcome, List<TaskVolume> volumes)
            throws InterruptedException {
        for (TaskVolume volume : volumes) {
            if (volume.writable()
                    && outcome.held()
                            .find(volume.name())
                            .filter(LocalVolume::superseded)
                            .isPresent()
                    && outcome.reply().claims().stream()
                            .noneMatch(claim -> claim.volume().equals(volume.name()))) {
                disk.identify(volume.name(), VolumeIdentity.create());
            }
        }
    }

    /// @return whether the disk was changed
    private boolean apply(VolumeClaim claim, @Nullable LocalVolume own)
            throws InterruptedException {
        VolumeIdentity wanted = claim.identity();
        if (wanted == null
                || (own != null && (wanted.equals(own.identity()) || own.isNewerThan(claim)))) {
            return false;
        }
        boolean here = claim.node().equals(node);
        if (here && !claim.adopting()) {
            return disk.activate(claim.volume(), wanted);
        }
        if (own == null) {
            return false;
        }
        if (here) {
            disk.identify(claim.volume(), wanted);
            return true;
        }
        if (own.superseded() || (own.identity() == null && own.empty())) {
            return false;
        }
        LOG.info("volume {} was replaced by a copy on {}", claim.volume(), claim.hostname());
        VolumeIdentity replaced = own.identity();
        if (replaced == null) {
            replaced = VolumeIdentity.create();
            disk.identify(claim.volume(), replaced);
        }
        disk.markSuperseded(claim.volume(), replaced);
        return true;
    }
}
