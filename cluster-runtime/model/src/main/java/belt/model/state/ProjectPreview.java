package belt.model.state;

import belt.core.Durations;
import belt.core.Sha256;
import belt.model.ContainerFeatures;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.ResourceAccess;
import belt.model.ResourceType;
import belt.model.ServiceVolumes;
import belt.model.backup.VolumeSnapshot;
import belt.model.deploy.Failure;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A temporary project, which the leader fills, confines and removes. The resource has the name of its stack.
///
/// @param failure why it has failed to become ready; null if it has not
/// @param seeds one for each claimed volume of the source; empty without `data`
/// @param notes what the leader has left out of the source's secrets and release, a sentence each. From `LINGERING` on, what remains of it
public record ProjectPreview(
        PreviewRequest request,
        Origin origin,
        State state,
        Times times,
        @Nullable Failure failure,
        List<Seed> seeds,
        List<String> notes,
        Holdings holdings) {
    public static final ResourceType<ProjectPreview> KIND =
            new ResourceType<>(
                    "project-preview",
                    ProjectPreview.class,
                    ResourceAccess.of(ResourceAccess.Level.READ, ResourceAccess.Level.LEADER));

    /// The first part of the IDs in `belt op`.
    public static final String OPERATION = "preview";

    /// How many a cluster has at a time.
    public static final int MAX_PREVIEWS = 20;

    public static final int MAX_NOTES = 100;

    /// From its opening, including all extensions.
    public static final Duration MAX_LIFETIME = Duration.ofDays(30);

    private static final Duration LATE_DEPLOYMENTS = Duration.ofHours(1);

    public enum State {
        /// Its name is reserved, and it owns nothing yet.
        RESERVED,
        /// It gets the source's stored secrets and data.
        SEEDING,
        /// The source's current release starts in it.
        STARTING,
        /// It takes deployments.
        READY,
        /// It takes none, and stays until it is removed or expires.
        FAILED,
        REMOVING,
        /// All is gone except for the volumes on nodes that are unavailable, or have failed to delete them. The name stays reserved.
        LINGERING,
        /// The name is free. The record stays for a while, so that managers that return can drop its images.
        REMOVED
    }

    /// @param incarnation that of the cluster at the opening; empty if it was never restored from a backup
    public record Origin(String who, String command, String incarnation) {}

    /// By the leader's clock. Each is null until it has happened.
    ///
    /// @param seeded when its secrets and data were in place
    /// @param ended when its removal began
    public record Times(
            Instant opened,
            Instant expires,
            @Nullable Instant seeded,
            @Nullable Instant ready,
            @Nullable Instant ended) {}

    /// What a volume of the preview starts with.
    ///
    /// @param source the volume of the source project
    /// @param snapshot the ID of the snapshot; empty if the volume starts empty
    /// @param takenAt null without a snapshot
    /// @param reason why it starts empty; otherwise empty
    /// @param handover the ID of the latest attempt to restore it; empty before the first
    /// @param tried the nodes of all attempts; the last one has the data if `restored`
    public record Seed(
            String volume,
            String source,
            String snapshot,
            @Nullable Instant takenAt,
            String reason,
            String handover,
            List<NodeId> tried,
            boolean restored) {
        public Seed {
            tried = List.copyOf(tried);
        }

        public static Seed empty(String volume, String source, String reason) {
            return new Seed(volume, source, "", null, reason, "", List.of(), false);
        }

        public Seed from(VolumeSnapshot other) {
            return new Seed(volume, source, other.id(), other.time(), "", handover, tried, false);
        }

        public Seed trying(String id, NodeId node) {
            List<NodeId> all = Stream.concat(tried.stream(), Stream.of(node)).toList();
            return new Seed(volume, source, snapshot, takenAt, reason, id, all, false);
        }

        public boolean isEmpty() {
            return snapshot.isEmpty();
        }

        public String shortId() {
            return snapshot.substring(0, Math.min(8, snapshot.length()));
        }

        public Seed asRestored() {
            return new Seed(volume, source, snapshot, takenAt, reason, handover, tried, true);
        }
    }

    /// What belongs to it without bearing its stack's label in the store. The leader records each before it can exist.
    ///
    /// @param volumes a name may contain the template `{{.Task.Slot}}`
    /// @param hosts of its routes
    /// @param images the latest built or uploaded images of its services, which may be the source's
    /// @param disks the nodes that may have its volumes
    public record Holdings(
            List<String> volumes, List<String> hosts, List<String> images, List<Disk> disks) {
        private static final int MAX_IMAGES = 200;

        public static final Holdings NONE =
                new Holdings(List.of(), List.of(), List.of(), List.of());

        public Holdings {
            volumes = List.copyOf(volumes);
            hosts = List.copyOf(hosts);
            images = List.copyOf(images);
            disks = List.copyOf(disks);
        }

        public boolean hasVolume(String volume) {
            return volumes.stream().anyMatch(name -> ServiceVolumes.matches(name, volume));
        }

        public Holdings adding(
                Collection<String> moreVolumes,
                Collection<String> moreHosts,
                Collection<String> moreImages) {
            List<String> all = union(images, moreImages);
            return new Holdings(
                    union(volumes, moreVolumes),
                    union(hosts, moreHosts),
                    all.subList(Math.max(0, all.size() - MAX_IMAGES), all.size()),
                    disks);
        }

        public Holdings addingNodes(Stream<NodeId> nodes) {
            return withDisks(
                    Stream.concat(
                                    disks.stream(),
                                    nodes.distinct()
                                            .filter(node -> findDisk(node).isEmpty())
                                            .map(node -> new Disk(node, Disk.Stage.USED, "")))
                            .toList());
        }

        /// With this in place of what was known about its node.
        public Holdings with(Disk changed) {
            return withDisks(
                    disks.stream()
                            .map(disk -> disk.node().equals(changed.node()) ? changed : disk)
                            .toList());
        }

        private Holdings withDisks(List<Disk> other) {
            return new Holdings(volumes, hosts, images, other);
        }

        private Optional<Disk> findDisk(NodeId node) {
            return disks.stream().filter(disk -> disk.node().equals(node)).findFirst();
        }

        private static List<String> union(List<String> known, Collection<String> more) {
            return Stream.concat(known.stream(), more.stream()).distinct().toList();
        }
    }

    /// @param problem why the last attempt to delete the volumes has failed; otherwise empty
    public record Disk(NodeId node, Stage stage, String problem) {
        public enum Stage {
            USED,
            /// The node is to delete the volumes.
            ORDERED,
            /// It is asked again later.
            FAILED,
            CLEAN
        }
    }

    public ProjectPreview {
        seeds = List.copyOf(seeds);
        notes = List.copyOf(notes);
    }

    public static ProjectPreview reserved(PreviewRequest request, Origin origin, Instant now) {
        return new ProjectPreview(
                request,
                origin,
                State.RESERVED,
                new Times(now, now.plus(request.lifetime()), null, null, null),
                null,
                List.of(),
                List.of(),
                Holdings.NONE);
    }

    public static boolean isKnownTo(Node node) {
        return node.description().features().contains(ContainerFeatures.PREVIEWS);
    }

    /// Why no preview can live that long.
    public static Optional<String> findFault(Duration lifetime) {
        return lifetime.isPositive() && lifetime.compareTo(MAX_LIFETIME) <= 0
                ? Optional.empty()
                : Optional.of(
                        "a preview lives for up to %d days, not %s"
                                .formatted(MAX_LIFETIME.toDays(), Durations.text(lifetime)));
    }

    public String stack() {
        return request.stack();
    }

    public String source() {
        return request.source();
    }

    public boolean closed() {
        return request.closed();
    }

    public Instant expiresAt() {
        return times.expires();
    }

    /// Whether its removal has begun, or is over.
    public boolean isEnding() {
        return state == State.REMOVING || state == State.LINGERING || state == State.REMOVED;
    }

    /// Why nothing can be deployed under its name after its end. A deployment that comes too late would leave objects that never expire.
    public Optional<String> findLateness(Instant now) {
        if (state != State.REMOVED) {
            return Optional.of("the preview " + stack() + " is being removed")
                    .filter(_ -> isEnding());
        }
        return Optional.ofNullable(times.ended())
                .filter(ended ->
                        times.seeded() != null && now.isBefore(ended.plus(LATE_DEPLOYMENTS)))
                .map(_ ->
                        "the preview %s has expired or was removed, and for %s its name is only available to another preview"
                                .formatted(stack(), Durations.text(LATE_DEPLOYMENTS)));
    }

    /// Its ID in `belt op`.
    public String operation() {
        return OPERATION + "/" + stack();
    }

    /// The ID of the deployment that starts the source's release.
    public String deployment() {
        return derivedId("release");
    }

    /// An ID that is the same for each leader.
    public String derivedId(String purpose) {
        return Sha256.ofText(request.id() + " " + purpose).substring(0, 25);
    }

    public ProjectPreview in(State other) {
        return new ProjectPreview(request, origin, other, times, failure, seeds, notes, holdings);
    }

    /// In the state that follows the seeding.
    public ProjectPreview seeded(Instant now) {
        ProjectPreview next = with(new Times(times.opened, times.expires, now, null, null));
        return request.release() ? next.in(State.STARTING) : next.ready(now);
    }

    public ProjectPreview ready(Instant now) {
        return with(new Times(times.opened, times.expires, times.seeded, now, null))
                .in(State.READY);
    }

    public ProjectPreview failing(Failure cause) {
        return new ProjectPreview(
                request, origin, State.FAILED, times, cause, seeds, notes, holdings);
    }

    /// One that is only reserved has nothing to remove.
    public ProjectPreview ending(Instant now) {
        return with(new Times(times.opened, times.expires, times.seeded, times.ready, now))
                .withNotes(List.of())
                .in(state == State.RESERVED ? State.REMOVED : State.REMOVING);
    }

    public ProjectPreview expiringAt(Instant other) {
        return with(new Times(times.opened, other, times.seeded, times.ready, times.ended));
    }

    private ProjectPreview with(Times other) {
        return new ProjectPreview(request, origin, state, other, failure, seeds, notes, holdings);
    }

    public ProjectPreview withSeeds(List<Seed> other) {
        return new ProjectPreview(request, origin, state, times, failure, other, notes, holdings);
    }

    public ProjectPreview withNotes(List<String> other) {
        return new ProjectPreview(request, origin, state, times, failure, seeds, other, holdings);
    }

    public ProjectPreview withHoldings(Holdings other) {
        return new ProjectPreview(request, origin, state, times, failure, seeds, notes, other);
    }
}
