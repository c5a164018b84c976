package belt.model.backup;

import belt.model.ResourceAccess;
import belt.model.ResourceType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// A part of the result of a {@link RepositoryRequest}, small enough for one entry of the Raft log. The resource is named `JOB_ID.INDEX`.
///
/// @param index starts at 0
/// @param count the number of pages of the listing
public record SnapshotPage(int index, int count, SnapshotListing part) {
    public static final ResourceType<SnapshotPage> KIND =
            new ResourceType<>(
                    "snapshot-page",
                    SnapshotPage.class,
                    ResourceAccess.of(ResourceAccess.Level.READ, ResourceAccess.Level.LEADER));

    private static final int SIZE = 500;

    /// An empty listing has one page.
    public static List<SnapshotPage> split(SnapshotListing listing) {
        List<VolumeSnapshot> all = listing.snapshots();
        int count = Math.max(1, Math.ceilDiv(all.size(), SIZE));
        var pages = new ArrayList<SnapshotPage>();
        for (int index = 0; index < count; index++) {
            var part = all.subList(index * SIZE, Math.min(all.size(), (index + 1) * SIZE));
            pages.add(new SnapshotPage(index, count, new SnapshotListing(listing.scope(), part)));
        }
        return pages;
    }

    /// A task that starts over replaces its pages from the first one on, so pages beyond the count of that one are ignored.
    ///
    /// @return empty if a page is missing
    public static Optional<SnapshotListing> join(List<SnapshotPage> pages) {
        int count =
                pages.stream().filter(page -> page.index == 0).mapToInt(SnapshotPage::count).sum();
        List<SnapshotListing> parts =
                pages.stream()
                        .filter(page -> page.count == count)
                        .sorted(Comparator.comparingInt(SnapshotPage::index))
                        .map(SnapshotPage::part)
                        .toList();
        List<VolumeSnapshot> all =
                parts.stream().flatMap(part -> part.snapshots().stream()).toList();
        return parts.isEmpty() || parts.size() != count
                ? Optional.empty()
                : Optional.of(new SnapshotListing(parts.getFirst().scope(), all));
    }
}
