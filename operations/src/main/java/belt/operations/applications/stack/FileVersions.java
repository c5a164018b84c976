package belt.operations.applications.stack;

import belt.client.JsonObject;
import belt.client.ServiceField;
import belt.client.ServiceSummary;
import belt.client.SharedFile;
import belt.client.SharedFile.Kind;
import belt.core.Words;
import belt.operations.data.volume.BackupJob;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A secret or config never changes in the cluster, so new content becomes a new version: `shop_key.v2` after `shop_key`. The first one
/// has the plain name, as with `docker stack deploy`. Versions are counted, since a hash would tell something about a secret.
public final class FileVersions {
    /// The label of a later version: the name that the files give.
    static final String LABEL = "belt.version-of";

    /// The cluster's limit.
    private static final int MAX_NAME = 64;

    private static final Pattern NUMBER = Pattern.compile("\\.v([0-9]{1,9})$");

    private FileVersions() {}

    /// The stack with each secret and config under the name of the version that has its content. Changes nothing.
    ///
    /// @param hasContent given a file of the cluster, and content in Base64
    public static StackSpec resolve(
            StackSpec wanted, LiveStack live, BiPredicate<SharedFile, String> hasContent) {
        var files = new HashMap<Kind, Map<String, JsonObject>>();
        var services = new LinkedHashMap<>(wanted.services());
        wanted.files()
                .forEach((kind, all) -> {
                    var versions = new LinkedHashMap<String, JsonObject>();
                    all.forEach((name, spec) -> {
                        String version = version(wanted, live, kind, spec, hasContent);
                        if (version.equals(name)) {
                            versions.put(name, spec);
                        } else {
                            versions.put(
                                    version,
                                    JsonObject.of(spec.members())
                                            .put(version, "Name")
                                            .put(name, "Labels", LABEL));
                            services.replaceAll((_, service) ->
                                    renamed(
                                            StackRoutes.renamed(service, kind, name, version),
                                            kind,
                                            name,
                                            version));
                        }
                    });
                    files.put(kind, versions);
                });
        return new StackSpec(wanted.name(), wanted.compose(), wanted.networks(), files, services);
    }

    private static String version(
            StackSpec wanted,
            LiveStack live,
            Kind kind,
            JsonObject spec,
            BiPredicate<SharedFile, String> hasContent) {
        String name = spec.text("Name");
        List<SharedFile> versions =
                live.files().getOrDefault(kind, List.of()).stream()
                        .filter(file -> family(file).equals(name))
                        .sorted(Comparator.comparingInt(FileVersions::number).reversed())
                        .toList();
        // what somebody else made is not replaced, and a driver's secret has no content here
        if (versions.isEmpty()
                || spec.has("Driver")
                || !versions.stream().allMatch(file -> wanted.has(file.labels()))) {
            return name;
        }
        for (SharedFile file : versions) {
            if (hasContent.test(file, spec.text("Data"))) {
                return file.name();
            }
        }
        for (int number = number(versions.getFirst()) + 1; ; number++) {
            String suffix = ".v" + number;
            String free =
                    name.substring(0, Math.min(name.length(), MAX_NAME - suffix.length())) + suffix;
            if (live.file(kind, free).isEmpty()
                    && !wanted.files().getOrDefault(kind, Map.of()).containsKey(free)) {
                return free;
            }
        }
    }

    private static String family(SharedFile file) {
        return file.labels().getOrDefault(LABEL, file.name());
    }

    private static int number(SharedFile file) {
        Matcher number = NUMBER.matcher(file.name());
        return file.labels().containsKey(LABEL) && number.find()
                ? Integer.parseInt(number.group(1))
                : 1;
    }

    private static JsonObject renamed(JsonObject service, Kind kind, String name, String version) {
        String[] path = path(kind);
        if (names(service, kind).noneMatch(name::equals)) {
            return service;
        }
        JsonObject copy = JsonObject.of(service.members());
        List<JsonObject> references = copy.objects(path);
        references.stream()
                .filter(each -> each.text(member(kind)).equals(name))
                .forEach(each -> each.put(version, member(kind)));
        return copy.put(references, path);
    }

    private static String[] path(Kind kind) {
        return ServiceField.container(Words.capital(kind.word()) + "s");
    }

    private static String member(Kind kind) {
        return Words.capital(kind.word()) + "Name";
    }

    private static Stream<String> names(JsonObject service, Kind kind) {
        return service.objects(path(kind)).stream().map(each -> each.text(member(kind)));
    }

    /// Whether a file of the cluster is some version of one that the stack has.
    static boolean isOf(StackSpec wanted, SharedFile file) {
        return wanted.files().getOrDefault(file.kind(), Map.of()).values().stream()
                .anyMatch(spec ->
                        spec.textMap("Labels")
                                .getOrDefault(LABEL, spec.text("Name"))
                                .equals(family(file)));
    }

    /// Removes the versions that no service can use or roll back to once the steps are done.
    static List<StackStep> removals(StackSpec wanted, LiveStack live, List<StackStep> steps) {
        List<String> updated = StackPlan.deployed(steps);
        var specs = new ArrayList<JsonObject>();
        for (ServiceSummary service : live.services()) {
            specs.add(service.spec());
            // tasks of an update that has not ended may still be of the previous spec
            if (!updated.contains(service.name())
                    || !Set.of("", "completed", "rollback_completed")
                            .contains(service.updateState())) {
                specs.add(service.document().object("PreviousSpec"));
            }
        }
        var removals = new ArrayList<StackStep>();
        for (Kind kind : Kind.values()) {
            Set<String> needed =
                    new HashSet<>(wanted.files().getOrDefault(kind, Map.of()).keySet());
            specs.forEach(spec -> names(spec, kind).forEach(needed::add));
            specs.forEach(spec -> StackRoutes.files(spec, kind).forEach(needed::add));
            Set<String> passwords = passwords(wanted, kind);
            for (SharedFile file : live.of(wanted.name()).files().getOrDefault(kind, List.of())) {
                // a name that the file gives may be what other stacks call external
                boolean own =
                        file.labels().containsKey(LABEL)
                                || file.name().startsWith(wanted.name() + "_");
                if (own
                        && isOf(wanted, file)
                        && !needed.contains(file.name())
                        && !passwords.contains(family(file))) {
                    removals.add(new StackStep.RemoveFile(kind, file.id(), file.name()));
                }
            }
        }
        return removals;
    }

    /// The families of the secrets that backups are encrypted with. Their former versions may be all that opens a repository.
    private static Set<String> passwords(StackSpec wanted, Kind kind) {
        return wanted.services().values().stream()
                .flatMap(spec -> BackupJob.findPassword(spec).stream())
                .flatMap(name ->
                        Stream.ofNullable(wanted.files().getOrDefault(kind, Map.of()).get(name)))
                .map(spec -> spec.textMap("Labels").getOrDefault(LABEL, spec.text("Name")))
                .collect(Collectors.toSet());
    }
}
