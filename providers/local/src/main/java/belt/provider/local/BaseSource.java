package belt.provider.local;

import belt.core.BeltException;
import belt.linux.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// What a base is copied from.
///
/// @param system the root folder of the system whose packages are copied: this host's, or an image's
/// @param engine the engine packages to copy from that system
/// @param unpacked packages to add that the system does not have
/// @param image the download from Debian's archive: the system itself, or an engine that replaces the system's
record BaseSource(
        Path system,
        List<String> engine,
        List<PrivatePackages> unpacked,
        Optional<DebianImage> image) {
    /// Only the installed packages of a system, with its distribution's engine.
    static BaseSource of(Path system) {
        return new BaseSource(
                system, HostEngine.DISTRIBUTION.packages(), List.of(), Optional.empty());
    }

    boolean exists() {
        return DebianPackages.areIn(system)
                && image.map(DebianImage::isThere).orElse(true)
                && unpacked.stream().allMatch(each -> each.isThere() || !each.required());
    }

    /// Notes for a plan about the downloads that the image with that name still needs.
    List<String> describeDownloads(String name) {
        var notes = new ArrayList<String>();
        for (PrivatePackages each : unpacked) {
            if (!each.isThere()) {
                notes.add(
                        "%s is first unpacked into %s for the machines; it is not installed on this host"
                                .formatted(each.names().getFirst(), each.cache()));
            }
        }
        if (image.isPresent() && !image.get().isThere()) {
            notes.add(
                    "%s is first installed from Debian's archive into %s, which can take a few minutes"
                            .formatted(name, image.get().cache()));
        }
        return notes;
    }

    void download(Duration timeout) throws InterruptedException {
        for (PrivatePackages each : unpacked) {
            each.download(timeout);
        }
        if (image.isPresent()) {
            image.get().install(timeout);
        }
    }

    /// The versions of the packages that are added to the system's; empty if there are none.
    String addedVersions() {
        var text = new StringBuilder();
        available().forEach(each -> text.append(versions(each.cache())));
        findNewerEngine().ifPresent(cache -> text.append(versions(cache)));
        return text.toString();
    }

    /// @param present the names of the packages that the base has from the system
    void copyAdditionsTo(Path base, Set<String> present) throws IOException, InterruptedException {
        for (PrivatePackages each : available()) {
            each.copyTo(base, present);
        }
        Optional<Path> newer = findNewerEngine();
        if (newer.isPresent()) {
            String files = newer.get().resolve("root").toString();
            Command.of("cp", "-aT", "--remove-destination", files, base.toString()).output();
        }
    }

    private List<PrivatePackages> available() {
        return unpacked.stream().filter(each -> each.required() || each.isThere()).toList();
    }

    private Optional<Path> findNewerEngine() {
        return image.filter(DebianImage.CURRENT_ENGINE::equals).map(DebianImage::cache);
    }

    private static String versions(Path cache) {
        try {
            return Files.readString(cache.resolve("versions"));
        } catch (IOException e) {
            throw new BeltException.OperationFailed(
                    LocalProblem.BASE_FAILED, "the packages in " + cache + " cannot be read", e);
        }
    }
}
