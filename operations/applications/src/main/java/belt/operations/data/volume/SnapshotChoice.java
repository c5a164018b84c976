package belt.operations.data.volume;

import belt.client.ClaimSummary;
import belt.core.BeltException;
import belt.model.VolumeIdentity;
import belt.model.backup.SizeDrop;
import belt.model.backup.SnapshotListing;
import belt.model.backup.VolumeSnapshot;
import belt.operations.workspace.invocation.Reporter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The snapshots of one volume, and the one that an operator means.
///
/// @param dataSet the id of the volume's identity; empty if it has none
public record SnapshotChoice(SnapshotListing listing, String volume, String dataSet) {
    public static final String LATEST = "latest";

    private static final int MAX_SHOWN = 10;

    public static SnapshotChoice of(
            SnapshotListing listing, String volume, Optional<ClaimSummary> claim) {
        return new SnapshotChoice(
                listing,
                volume,
                claim.map(ClaimSummary::identity).map(VolumeIdentity::id).orElse(""));
    }

    /// Oldest first.
    public List<VolumeSnapshot> all() {
        return listing.of(volume);
    }

    public Optional<VolumeSnapshot> findLatest() {
        return listing.findLatest(volume, dataSet);
    }

    /// Where a snapshot comes from, in words.
    public String source(VolumeSnapshot snapshot) {
        if (snapshot.dataSet().isEmpty()) {
            return "older belt";
        }
        if (listing.isForeign(snapshot)) {
            return "cluster %.8s".formatted(snapshot.scope().cluster());
        }
        if (!snapshot.scope().equals(listing.scope())) {
            return "another copy of this cluster";
        }
        return snapshot.dataSet().equals(dataSet)
                ? "this volume"
                : "earlier volume %.8s".formatted(snapshot.dataSet());
    }

    String describe(VolumeSnapshot snapshot) {
        return snapshot.shortId()
                + (snapshot.hookSkipped() ? " (no new dump)" : "")
                + ", made at "
                + snapshot.time().truncatedTo(ChronoUnit.SECONDS)
                + " ("
                + source(snapshot)
                + (snapshot.isEmpty() ? ", empty" : "")
                + (snapshot.complete() ? "" : ", incomplete")
                + ")";
    }

    static void warnAboutOldDumps(List<VolumeSnapshot> snapshots, Reporter out) {
        if (snapshots.stream().anyMatch(VolumeSnapshot::hookSkipped)) {
            out.warnOnce(
                    "the snapshot was taken while its service was stopped, so any dump in it is older than its other files");
        }
    }

    /// @param wanted {@link #LATEST}, or the beginning of an id
    VolumeSnapshot require(String wanted) {
        boolean latest = wanted.equals(LATEST);
        List<VolumeSnapshot> matches =
                all().stream()
                        .filter(each -> latest ? each.complete() : each.id().startsWith(wanted))
                        .toList();
        if (matches.isEmpty()) {
            throw new BeltException.OperationFailed(
                            VolumeProblem.COPY_FAILED,
                            volume
                                    + " has no "
                                    + (latest ? "complete snapshot" : "snapshot " + wanted))
                    .withRemedy("belt volume snapshots " + volume);
        }
        return (latest
                        ? findLatest()
                        : Optional.of(matches.getFirst()).filter(_ -> matches.size() == 1))
                .orElseThrow(() ->
                        new BeltException.Refused(
                                        VolumeProblem.AMBIGUOUS_SNAPSHOT,
                                        "snapshot "
                                                + wanted
                                                + " of "
                                                + volume
                                                + " is ambiguous: choose one with --snapshot")
                                .withDetail(
                                        Stream.concat(
                                                        listing
                                                                .dropsBefore(matches.getLast())
                                                                .stream()
                                                                .map(SizeDrop::describe),
                                                        matches.reversed().stream()
                                                                .limit(MAX_SHOWN)
                                                                .map(this::describe))
                                                .collect(Collectors.joining("\n")))
                                .withRemedy("belt volume snapshots " + volume));
    }
}
