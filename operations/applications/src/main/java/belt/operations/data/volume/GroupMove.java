package belt.operations.data.volume;

import belt.client.VolumeSummary;
import belt.core.BeltException;
import belt.core.ByteSize;
import belt.core.StopRequest;
import belt.model.LocalVolume;
import belt.model.StagedCopy;
import belt.model.VolumeIdentity;
import belt.operations.Progress;
import belt.operations.access.api.Apis;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.invocation.Risk;
import belt.operations.workspace.invocation.Risks;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// One move of the volumes that have to stay together. The source is only read until the target's copies are verified, on disk and
/// claimed. An instance runs once.
public final class GroupMove {
    /// A volume that exists on the source.
    ///
    /// @param directory on the source
    /// @param identity of the new copy
    private record Part(
            String volume,
            String directory,
            DirectorySize size,
            VolumeIdentity identity,
            Map<String, String> labels) {}

    /// Stays free on the target, for the activation and for its other writers.
    private static final long RESERVE_BYTES = 64 << 20;

    private final Apis apis;
    private final Handover handover;
    private final Risks risks;
    private final Reporter out;
    private final StopRequest stop;
    private final List<ClaimedVolume> group;
    private final MoveNode source;
    private final MoveNode target;
    private final Supplier<Progress> display;

    private final List<Part> parts = new ArrayList<>();
    private final List<VolumeTransfer> transfers = new ArrayList<>();

    public GroupMove(
            Apis apis,
            Handover handover,
            Risks risks,
            Reporter out,
            StopRequest stop,
            List<ClaimedVolume> group,
            MoveNode source,
            MoveNode target,
            Supplier<Progress> display) {
        this.apis = apis;
        this.handover = handover;
        this.risks = risks;
        this.out = out;
        this.stop = stop;

        this.group = group;
        this.source = source;
        this.target = target;
        this.display = display;
    }

    void run() throws InterruptedException {
        for (ClaimedVolume volume : group) {
            inspect(volume);
        }
        handover.check();
        source.installRsync();
        target.installRsync();
        try (RsyncLink link = source.offer(parts.stream().map(Part::directory).toList(), target)) {
            handover.run(() -> precopy(link), this::finish);
        } catch (BeltException e) {
            discard();
            throw e.code() == VolumeProblem.COPY_FAILED && e.detail().isEmpty()
                    ? e.withDetail("its data is intact on " + source.name())
                    : e;
        } catch (InterruptedException e) {
            discard();
            throw e;
        }
    }

    private void inspect(ClaimedVolume volume) throws InterruptedException {
        String name = volume.name();
        requireClaimedCopy(volume);
        Optional<VolumeSummary> original = source.findVolume(name);
        Optional<VolumeSummary> other = target.findVolume(name);
        target.requireUnused(name);
        if (other.isPresent()
                && target.hasFiles(other.get().mountpoint())
                && (original.isEmpty() || !(isEarlierCopy(volume) || hasOnlyShippedFiles(name)))) {
            risks.acceptByName(
                    describeOtherData(target.name(), name, original.isPresent()), Risk.DATA_LOSS);
        }
        if (original.isPresent()) { // otherwise no task has created it yet
            String directory = original.get().mountpoint();
            parts.add(
                    new Part(
                            name,
                            directory,
                            DirectorySize.measure(source.session(), directory),
                            handover.useOwnCopy(volume),
                            original.get().labels()));
        }
    }

    static String describeOtherData(String node, String volume, boolean replaced) {
        return node
                + " has a volume "
                + volume
                + " with other data, which "
                + (replaced
                        ? "is replaced, and deleted after " + RetainedCopy.RETENTION
                        : "its tasks would use");
    }

    private boolean hasOnlyShippedFiles(String volume) {
        return target.findReported(volume).filter(LocalVolume::hasOnlyShippedFiles).isPresent();
    }

    private boolean isEarlierCopy(ClaimedVolume volume) {
        return target.findReported(volume.name()).filter(volume::supersedes).isPresent();
    }

    private void requireClaimedCopy(ClaimedVolume volume) throws InterruptedException {
        Optional<ClaimMismatch> mismatch =
                ClaimMismatch.findNow(volume.claim(), apis.manager().client(), source.api());
        if (mismatch.isPresent()) {
            throw mismatch.get().refusal(volume.claim());
        }
    }

    private void stage(RsyncLink link) throws InterruptedException {
        long freeBytes = 0;
        for (Part part : parts) {
            StagedCopy staged =
                    target.api().disk().stage(part.volume(), part.identity(), part.labels());
            transfers.add(
                    new VolumeTransfer(
                            part.volume(), link, transfers.size(), staged.directory(), stop));
            freeBytes = staged.freeBytes();
        }
        if (!parts.isEmpty()) {
            requireSpace(
                    parts.stream().mapToLong(part -> part.size().neededBytes()).sum(), freeBytes);
        }
    }

    private void requireSpace(long neededBytes, long freeBytes) {
        if (neededBytes + RESERVE_BYTES > freeBytes) {
            throw new BeltException.Refused(
                            VolumeProblem.CANNOT_MOVE,
                            "volume "
                                    + names()
                                    + " needs "
                                    + new ByteSize(neededBytes)
                                    + " plus a reserve of "
                                    + new ByteSize(RESERVE_BYTES)
                                    + ", and "
                                    + target.name()
                                    + " has "
                                    + new ByteSize(freeBytes)
                                    + " free")
                    .withDetail("retained copies use space too: belt volume ls --retained")
                    .withRemedy("belt ssh " + target.name() + " df -h");
        }
    }

    private void precopy(RsyncLink link) throws InterruptedException {
        stage(link);
        out.say("copying volume " + names() + " from " + source.name() + " to " + target.name());
        try (Progress progress = display.get()) {
            for (VolumeTransfer transfer : transfers) {
                transfer.precopy(parts.get(transfer.index()).size(), progress);
            }
        }
    }

    private void finish() throws InterruptedException {
        for (ClaimedVolume volume : group) {
            source.awaitTaskContainers(volume);
        }
        requireIdleSource();
        try (Progress progress = display.get()) {
            for (VolumeTransfer transfer : transfers) {
                transfer.finish(
                        DirectorySize.measure(
                                source.session(), parts.get(transfer.index()).directory()),
                        progress);
            }
        }
        if (!transfers.isEmpty()) {
            requireSpace(0, target.freeBytes(transfers.getFirst().destination()));
        }
        requireIdleSource();
        for (Part part : parts) {

            target.api().disk().seal(part.volume(), part.identity());
        }
        requireSameGroup();
        stop.check();
    }

    /// A deployment during the move may have given the tasks another volume.
    private void requireSameGroup() throws InterruptedException {
        List<ClaimedVolume> all = ClaimedVolume.list(apis.manager().client());
        String first = group.getFirst().name();
        for (ClaimedVolume volume : VolumeMove.together(all, ClaimedVolume.require(all, first))) {
            if (!handover.includes(volume.name())) {
                throw new BeltException.Conflict(
                                VolumeProblem.IN_USE,
                                "the tasks of volume "
                                        + first
                                        + " now also use volume "
                                        + volume.name())
                        .withRemedy("belt volume move " + first + " " + target.name());
            }
        }
    }

    /// Asks the source itself: the handover does not wait for the tasks of a node that has lost contact with the leader.
    private void requireIdleSource() throws InterruptedException {
        for (ClaimedVolume volume : group) {
            source.requireUnused(volume.name());
            requireClaimedCopy(volume);
            if (source.findVolume(volume.name()).isPresent()
                    != parts.stream().anyMatch(part -> part.volume().equals(volume.name()))) {
                throw new BeltException.Conflict(
                                VolumeProblem.IN_USE,
                                "volume "
                                        + volume.name()
                                        + " was created or removed on "
                                        + source.name()
                                        + " during the move")
                        .withRemedy("belt volume move " + volume.name() + " " + target.name());
            }
        }
    }

    private void discard() {
        if (handover.mayCommit()) {
            return;
        }
        for (Part part : parts) {
            try {
                target.api().disk().discard(part.volume(), part.identity());
            } catch (BeltException e) {
                out.detail(String.valueOf(e.getMessage())); // the node expires it
            }
        }
    }

    private String names() {
        return String.join(", ", group.stream().map(ClaimedVolume::name).toList());
    }

    /// Creates a move between two connected nodes.
    public interface Factory {
        GroupMove create(
                Handover handover, List<ClaimedVolume> group, MoveNode source, MoveNode target);
    }
}
