package belt.agent.bind;

import belt.model.ProjectMount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The record of what a volume has received. It is stored in the volume, so that it follows moves and restores.
///
/// @param image the {@link #key} of the version that was applied last; empty during an update
/// @param entries the base of the next merge: the last content that was shipped for each path
/// @param pending the entries of an update that has not finished
/// @param services the version with which each service last started, the most recent last
/// @param origin the project directory from which the last version came
/// @param temporary whether a temporary user applied the version, and no service has been deployed with it since
/// @param revision the {@link FileUser#revision} that applied the version
public record Shipped(
        String image,
        List<TreeEntry> entries,
        List<TreeEntry> pending,
        List<Started> services,
        String origin,
        boolean temporary,
        long revision,
        ShipmentHistory history) {
    static final String FILE = "shipped";
    static final String RESTORED = "restored";
    static final Shipped NONE =
            new Shipped("", List.of(), List.of(), List.of(), "", false, 0, ShipmentHistory.EMPTY);

    private static final int MAX_SERVICES = 200;

    public record Started(String service, String image, long revision) {}

    /// Identifies one deployment of a version.
    static String key(ProjectMount mount) {
        return mount.version() + (mount.shipment() == null ? "" : " " + mount.shipment().id());
    }

    /// Prevents the next start from removing what a snapshot has brought back. Ignores a volume that does not replace a bind.
    public static void markRestored(String volume, Path data) throws IOException {
        if (volume.contains(ProjectMount.VOLUME_INFIX)
                && !ProjectMount.isNodePath(volume)
                && Files.exists(data.resolve(FILE))) {
            Files.deleteIfExists(data.resolve(RESTORED));
            Files.createFile(data.resolve(RESTORED));
        }
    }

    void write(Path data) throws IOException {
        ShippedFile.write(data, this);
    }

    Optional<Started> findStart(FileUser user) {
        return services.stream().filter(each -> each.service().equals(user.service())).findFirst();
    }

    /// Whether a task must leave the files alone, because a later deployment has decided their version. A rollback is a later deployment too.
    /// The version of a temporary user lasts until a service is updated or restarted by an operator.
    boolean outranks(ProjectMount mount, FileUser user) {
        String key = key(mount);
        if (!pending.isEmpty() || key.equals(image)) {
            return false;
        }
        Optional<Started> start = findStart(user);
        if (start.isPresent() && start.get().image().equals(key)) {
            return !temporary || user.revision() <= start.get().revision();
        }
        int index = history.indexOf(key);
        if (index < 0) {
            return false;
        }
        if (user.revision() > 0) {
            return user.revision() < revision;
        }
        // Jobs have no revision. One that last ran with the current version was rolled back.
        return !temporary
                && index < history.indexOf(image)
                && start.filter(each -> each.image().equals(image)).isEmpty();
    }

    Shipped withHistory(ShipmentHistory other) {
        return new Shipped(image, entries, pending, services, origin, temporary, revision, other);
    }

    Shipped withEntries(List<TreeEntry> other) {
        return new Shipped(image, other, pending, services, origin, temporary, revision, history);
    }

    Shipped updating(List<TreeEntry> base, List<TreeEntry> next) {
        return new Shipped("", base, next, services, origin, temporary, revision, history);
    }

    /// The record after a user has received its version.
    Shipped startedBy(FileUser user, ProjectMount mount, List<TreeEntry> base) {
        String key = key(mount);
        boolean current = key.equals(image);
        Optional<Started> same = findStart(user).filter(each -> each.image().equals(key));
        var starts = new ArrayList<>(services);
        if (!user.temporary()
                && same.filter(each -> each.revision() >= user.revision()).isEmpty()) {
            starts.removeIf(each -> each.service().equals(user.service()));
            starts.add(new Started(user.service(), key, user.revision()));
        }
        return new Shipped(
                key,
                base,
                List.of(),
                ShipmentHistory.last(MAX_SERVICES, starts),
                mount.origin(),
                current ? temporary && (same.isPresent() || user.temporary()) : user.temporary(),
                current || user.revision() == 0
                        ? Math.max(revision, user.revision())
                        : user.revision(),
                history);
    }
}
