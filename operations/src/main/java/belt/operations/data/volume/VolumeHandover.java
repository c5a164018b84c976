package belt.operations.data.volume;

import belt.client.ClaimSummary;
import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.core.CoreProblem;
import belt.core.StopRequest;
import belt.model.LocalVolume;
import belt.model.VolumeIdentity;
import belt.operations.access.api.Apis;
import belt.operations.access.api.Polling;
import belt.operations.applications.service.ForeignWriters;
import belt.operations.workspace.invocation.Reporter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The last part of a move or restore: holds the claims of some volumes, waits until their tasks have stopped, runs work, and gives all
/// claims to the target node in one transaction. An instance runs once.
public final class VolumeHandover {
    /// Runs while no task uses the volumes.
    @FunctionalInterface
    public interface Work {
        /// @return the sealed copies on the target, by volume. A volume without one adopts whatever the target has under its name
        Map<String, VolumeIdentity> run() throws InterruptedException;
    }

    private final Apis apis;
    private final Polling polling;
    private final VolumeUsers users;
    private final ServiceRestart restart;
    private final Reporter out;
    private final StopRequest stop;

    private final List<ClaimedVolume> group;
    private final NodeSummary target;
    private boolean mayHaveCommitted;
    private long heldAtNanos;

    public VolumeHandover(
            Apis apis,
            Polling polling,
            VolumeUsers users,
            ServiceRestart restart,
            Reporter out,
            StopRequest stop,
            List<ClaimedVolume> group,
            NodeSummary target) {
        this.apis = apis;
        this.polling = polling;
        this.users = users;
        this.restart = restart;
        this.out = out;
        this.stop = stop;

        this.group = List.copyOf(group);
        this.target = target;
    }

    /// An identity for the copy that is going to replace a volume.
    public VolumeIdentity nextIdentity(ClaimedVolume volume) throws InterruptedException {
        return nextIdentity(volume, volume.claim().identity());
    }

    /// An identity that is newer than every known copy of the volume. After a cluster restore, nodes may be ahead of the claim.
    ///
    /// @param origin any identity of the data set; null for a new data set
    public VolumeIdentity nextIdentity(ClaimedVolume volume, @Nullable VolumeIdentity origin)
            throws InterruptedException {
        VolumeIdentity next = origin == null ? VolumeIdentity.create() : origin.nextCopy();
        return next.after(
                Stream.concat(
                        Stream.ofNullable(volume.claim().identity()),
                        apis.manager().client().volumes().reported().values().stream()
                                .flatMap(report ->
                                        report
                                                .find(volume.name())
                                                .map(LocalVolume::identity)
                                                .stream())));
    }

    /// If the work fails, the tasks start again where they were. Otherwise this returns when the target has activated the copies, and
    /// the previous node has retained its own.
    public void run(Work work) throws InterruptedException {
        for (ClaimedVolume replaced : commit(work)) {
            retire(replaced);
        }
    }

    boolean includes(String volume) {
        return group.stream().anyMatch(each -> each.name().equals(volume));
    }

    /// As {@link #run}, but leaves the previous node's copies in place.
    ///
    /// @return the volumes that staged copies have replaced, with their previous claims
    List<ClaimedVolume> commit(Work work) throws InterruptedException {
        stop.check();
        requireImages();
        List<ClaimedVolume> current = readAgain();
        requireNoForeignWriter();
        if (!services().isEmpty()) {
            out.say(
                    "stopping "
                            + String.join(", ", services())
                            + " for volume "
                            + String.join(", ", group.stream().map(ClaimedVolume::name).toList()));
        }
        Map<String, VolumeIdentity> copies;
        try (var claims = new ClaimHold(apis, polling, out, current)) {
            heldAtNanos = System.nanoTime();
            claims.take();
            for (ClaimedVolume volume : current) {
                if (volume.claim().version() != 0 && volume.node().isPresent()) {
                    users.awaitStopped(volume);
                }
            }
            copies = work.run();
            for (String volume : copies.keySet()) {
                users.requireNone(apis.requireMachine(target), volume);
            }
            stop.check();
            claims.renew();
            mayHaveCommitted = true;
            claims.commit(target, copies);
        }
        for (ClaimedVolume volume : current) {
            VolumeIdentity copy = copies.get(volume.name());
            if (copy != null) {
                awaitActivation(volume.name(), copy);
            }
        }
        return current.stream().filter(each -> copies.containsKey(each.name())).toList();
    }

    /// @throws BeltException.Refused if the target cannot get the image of a running service
    void requireImages() throws InterruptedException {
        new TargetImages(apis, polling, target).require(group);
    }

    /// @throws BeltException.Refused if another container on the target would keep the tasks from starting there
    void requireNoForeignWriter() throws InterruptedException {
        var writers = new ForeignWriters(apis.manager().client(), out);
        for (ClaimedVolume volume : group) {
            writers.checkMove(
                    volume.name(),
                    volume.services().stream().map(ServiceSummary::spec).toList(),
                    target);
        }
    }

    /// Whether a claim may name the staged copies. If so, they must not be discarded, even though {@link #run} has failed.
    public boolean mayHaveCommitted() {
        return mayHaveCommitted;
    }

    /// Waits until the services run again, and prints how long they were stopped.
    public void awaitServices() throws InterruptedException {
        if (services().isEmpty()) {
            return;
        }
        restart.await(services(), group, target, heldAtNanos);
    }

    private List<String> services() {
        return group.stream().flatMap(each -> each.runningServices().stream()).distinct().toList();
    }

    /// Staging takes long. Meanwhile the claims may have got new versions and services, but must still name the same copies.
    private List<ClaimedVolume> readAgain() throws InterruptedException {
        List<ClaimedVolume> all = ClaimedVolume.list(apis.manager().client());
        var current = new ArrayList<ClaimedVolume>();
        for (ClaimedVolume volume : group) {
            ClaimSummary seen = volume.claim();
            ClaimedVolume now =
                    seen.version() == 0 ? volume : ClaimedVolume.require(all, volume.name());
            requireNotHeld(now);
            if (!now.claim().nodeId().equals(seen.nodeId())
                    || (seen.identity() != null
                            && !seen.identity().equals(now.claim().identity()))) {
                throw new BeltException.Conflict(
                                VolumeProblem.IN_USE,
                                "volume "
                                        + volume.name()
                                        + " was moved or restored by another command")
                        .withRemedy("belt volume ls");
            }
            current.add(now);
        }
        return current;
    }

    static void requireNotHeld(ClaimedVolume volume) {
        if (volume.claim().moving()) {
            throw new BeltException.Conflict(
                            VolumeProblem.IN_USE,
                            "volume " + volume.name() + " is being moved by another command")
                    .withDetail(
                            "if that command has exited, the volume is released within a minute")
                    .withRemedy("belt volume ls");
        }
    }

    private void awaitActivation(String volume, VolumeIdentity copy) throws InterruptedException {
        ClusterClient node = apis.of(apis.requireMachine(target));
        polling.require(
                target.hostname() + " has activated its copy of volume " + volume,
                CoreProblem.DEADLINE,
                () ->
                        node.disk()
                                        .volumes()
                                        .flatMap(report -> report.find(volume))
                                        .filter(found -> copy.equals(found.identity()))
                                        .isPresent()
                                || node.disk().copies().stream()
                                        .anyMatch(replaced ->
                                                copy.equals(replaced.metadata().former())));
    }

    /// Has the previous node retain its copy. If it cannot, the copy stays in place, where no task starts on it.
    void retire(ClaimedVolume volume) throws InterruptedException {
        ClaimSummary before = volume.claim();
        if (before.nodeId().equals(target.id())) {
            if (before.version() != 0) {
                out.say(
                        "any replaced data of "
                                + volume.name()
                                + " is kept for "
                                + RetainedCopy.RETENTION
                                + ": belt volume ls --retained");
            }
            return;
        }
        if (!volume.reachable()) {
            out.say(
                    "if "
                            + before.hostname()
                            + " returns, it keeps its copy of "
                            + volume.name()
                            + ", which no task uses: belt volume ls");
            return;
        }
        try {
            apis.of(apis.requireMachine(apis.manager().client().nodes().require(before.nodeId())))
                    .disk()
                    .retire(volume.name(), before.identity());
            out.say(RetainedCopy.notice(volume.name(), before.hostname()));
        } catch (BeltException e) {
            out.warn(
                    "the old data of volume "
                            + volume.name()
                            + " stays on "
                            + before.hostname()
                            + ": "
                            + e.getMessage());
        }
    }

    /// Creates the handover of volumes to a node.
    public interface Factory {
        VolumeHandover create(List<ClaimedVolume> group, NodeSummary target);
    }
}
