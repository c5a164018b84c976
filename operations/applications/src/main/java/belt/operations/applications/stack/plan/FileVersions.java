package belt.operations.applications.stack.plan;

import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.client.SharedFile;
import belt.core.BeltException;
import belt.core.Bytes;
import belt.model.FileKind;
import belt.model.FileReference;
import belt.model.FileSpec;
import belt.model.ServiceSpec;
import belt.model.UpdateStatus;
import belt.model.VersionedNames;
import belt.operations.applications.service.BackupSpecs;
import belt.operations.applications.stack.LiveStack;
import belt.operations.applications.stack.StackProblem;
import belt.operations.applications.stack.StackSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/// A secret or config never changes in the cluster, so new content becomes a new version: `shop_key.v2` after `shop_key`. The first one
/// has the plain name, as with `docker stack deploy`. Versions are counted, since a hash would tell something about a secret.
public final class FileVersions {
    /// The label of a later version: the name that the files give.
    static final String LABEL = "belt.version-of";

    /// The cluster's limit.
    private static final int MAX_NAME = 64;

    private FileVersions() {}

    /// The stack with each secret and config under the name of the version that has its content. Changes nothing.
    ///
    /// @throws BeltException.InvalidInput if a file that does not belong to the stack has the same name and other content
    public static StackSpec resolve(
            StackSpec wanted, LiveStack live, BiPredicate<SharedFile, Bytes> hasContent) {
        StackSpec resolved = wanted;
        var files = new ArrayList<FileSpec>();
        Iterator<String> versions =
                wanted.files().stream()
                        .gather(
                                Gatherers.mapConcurrent(
                                        ClusterClient.MAX_CONCURRENT_REQUESTS,
                                        file -> version(wanted, live, file, hasContent)))
                        .toList()
                        .iterator();
        for (FileSpec file : wanted.files()) {
            String version = versions.next();
            if (version.equals(file.name())) {
                files.add(file);
                continue;
            }
            var labels = new HashMap<>(file.labels());
            labels.put(LABEL, file.name());
            files.add(new FileSpec(file.kind(), version, labels, file.template(), file.content()));
            resolved = resolved.mapServices(service -> renamed(service, file, version));
        }
        return resolved.withFiles(files);
    }

    private static String version(
            StackSpec wanted,
            LiveStack live,
            FileSpec spec,
            BiPredicate<SharedFile, Bytes> hasContent) {
        String name = spec.name();
        Predicate<SharedFile> same =
                file ->
                        file.spec().template().equals(spec.template())
                                && hasContent.test(file, spec.content());
        List<SharedFile> versions =
                live.files(spec.kind())
                        .filter(file -> family(file.spec()).equals(name))
                        .sorted(Comparator.comparingInt(FileVersions::number).reversed())
                        .toList();
        // what somebody else created is not replaced
        if (versions.isEmpty() || !versions.stream().allMatch(file -> wanted.has(file.labels()))) {
            if (live.file(spec.kind(), name).filter(same.negate()).isPresent()) {
                throw otherContent(spec);
            }
            return name;
        }
        for (SharedFile file : versions) {
            if (same.test(file)) {
                return file.name();
            }
        }
        for (int number = number(versions.getFirst()) + 1; ; number++) {
            String suffix = ".v" + number;
            String free =
                    name.substring(0, Math.min(name.length(), MAX_NAME - suffix.length())) + suffix;
            if (live.file(spec.kind(), free).isEmpty()
                    && wanted.findFile(spec.kind(), free).isEmpty()) {
                return free;
            }
        }
    }

    private static BeltException otherContent(FileSpec file) {
        return new BeltException.InvalidInput(
                        StackProblem.CONTENT,
                        "the "
                                + file.kind()
                                + " "
                                + file.name()
                                + " already exists with different content and cannot be modified")
                .withDetail(
                        "give it a new name in the file, such as name: "
                                + file.name()
                                + "-2; the services that use it will be updated");
    }

    public static String family(FileSpec file) {
        return file.labels().getOrDefault(LABEL, file.name());
    }

    private static int number(SharedFile file) {
        return file.labels().containsKey(LABEL) ? VersionedNames.suffix(file.name()) : 1;
    }

    /// The service with another name for a secret or config that it uses.
    public static ServiceSpec renamed(ServiceSpec service, FileSpec file, String version) {
        List<FileReference> references =
                references(service, file.kind())
                        .map(each ->
                                each.name().equals(file.name())
                                        ? new FileReference(
                                                "",
                                                version,
                                                each.target(),
                                                each.uid(),
                                                each.gid(),
                                                each.mode())
                                        : each)
                        .toList();
        return service.withSettings(
                        service.settings().withRouteFile(file.kind(), file.name(), version))
                .changeContainer(container ->
                        file.kind() == FileKind.SECRET
                                ? container.secrets(references)
                                : container.configs(references));
    }

    public static Stream<FileReference> references(ServiceSpec service, FileKind kind) {
        return (kind == FileKind.SECRET
                        ? service.container().secrets()
                        : service.container().configs())
                .stream();
    }

    /// Whether a file of the cluster is some version of one that the stack has.
    static boolean isOf(StackSpec wanted, SharedFile file) {
        return wanted.files().stream().anyMatch(spec -> isSameFamily(spec, file.spec()));
    }

    static boolean isSameFamily(FileSpec one, FileSpec other) {
        return one.kind() == other.kind() && family(one).equals(family(other));
    }

    /// Removes the versions that no service can use or roll back to once the steps are done.
    static List<StackStep> removals(StackSpec wanted, LiveStack live, List<StackStep> steps) {
        List<String> updated = StackPlan.deployed(steps);
        var specs = new ArrayList<ServiceSpec>();
        for (ServiceSummary service : live.services()) {
            specs.add(service.spec());
            // tasks of an unfinished update may still have the previous spec
            if (!updated.contains(service.name()) || hasUnfinishedUpdate(service)) {
                service.previousSpec().ifPresent(specs::add);
            }
        }
        return live.of(wanted.name()).files().stream()
                // a name that the file gives may be external to other stacks
                .filter(file ->
                        file.labels().containsKey(LABEL)
                                || file.name().startsWith(wanted.name() + "_"))
                .filter(file ->
                        isOf(wanted, file)
                                && wanted.findFile(file.spec().kind(), file.name()).isEmpty())
                .filter(file ->
                        specs.stream().noneMatch(spec -> uses(spec, file.spec()))
                                && !isBackupPassword(wanted, file.spec()))
                .<StackStep>map(FileStep.RemoveFile::new)
                .toList();
    }

    private static boolean hasUnfinishedUpdate(ServiceSummary service) {
        return service.updateStatus()
                .map(UpdateStatus::state)
                .filter(state ->
                        state != UpdateStatus.State.COMPLETED
                                && state != UpdateStatus.State.ROLLBACK_COMPLETED)
                .isPresent();
    }

    public static boolean uses(ServiceSpec service, FileSpec file) {
        return names(service, file.kind()).anyMatch(file.name()::equals);
    }

    /// The secrets or configs that a service mounts, or that its routes use.
    public static Stream<String> names(ServiceSpec service, FileKind kind) {
        return Stream.concat(
                references(service, kind).map(FileReference::name),
                service.settings().routeFiles(kind));
    }

    /// A former version of a backup's password may be the only one that opens its repository.
    private static boolean isBackupPassword(StackSpec wanted, FileSpec file) {
        return wanted.services().values().stream()
                .flatMap(spec -> BackupSpecs.findPassword(spec).stream())
                .flatMap(name -> wanted.findFile(FileKind.SECRET, name).stream())
                .anyMatch(password -> isSameFamily(password, file));
    }
}
