package belt.operations.applications.bind;

import belt.model.ProjectMount;
import belt.model.ServiceSpec;
import belt.model.Shipment;
import belt.operations.workspace.invocation.Risks;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The files of a read-only bind that Git does not track. Another checkout can lack them although nobody has deleted them.
public final class UntrackedFiles {
    /// The names are stored in the service's spec.
    private static final int MAX_RECORDED = 100;

    private UntrackedFiles() {}

    /// The names to record. If there are too many, each directory gets an equal share.
    static List<String> among(Path root, List<Path> files) {
        if (files.isEmpty()) {
            return List.of();
        }
        Set<String> tracked = tracked(root);
        var counts = new HashMap<Path, Integer>();
        var ranks = new HashMap<Path, Integer>();
        for (Path file : files) {
            if (!tracked.contains(root.relativize(file).toString())) {
                ranks.put(file, counts.merge(file.resolveSibling("."), 1, Integer::sum));
            }
        }
        return ranks.entrySet().stream()
                .sorted(
                        Map.Entry.<Path, Integer>comparingByValue()
                                .thenComparing(
                                        Map.Entry::getKey,
                                        Comparator.comparingInt(Path::getNameCount))
                                .thenComparing(Map.Entry::getKey))
                .limit(MAX_RECORDED)
                .map(each -> root.relativize(each.getKey()).toString())
                .toList();
    }

    /// Empty outside a repository, and if Git is not installed.
    private static Set<String> tracked(Path directory) {
        var git =
                new ProcessBuilder(
                                "git",
                                "-c",
                                "core.fsmonitor=",
                                "ls-files",
                                "-z",
                                "--recurse-submodules")
                        .directory(directory.toFile())
                        .redirectError(ProcessBuilder.Redirect.DISCARD);
        // Git sets these for hooks, relative to another directory.
        git.environment().keySet().removeAll(Set.of("GIT_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE"));
        try (InputStream names = git.start().getInputStream()) {
            return Set.copyOf(
                    List.of(new String(names.readAllBytes(), StandardCharsets.UTF_8).split("\0")));
        } catch (IOException _) {
            return Set.of();
        }
    }

    /// Describes the files that an update takes from a service only because this checkout lacks them.
    public static Optional<String> findLoss(Bind bind, ServiceSpec before, ServiceSpec after) {
        ProjectMount old = findMount(bind, before).orElse(null);
        ProjectMount next = findMount(bind, after).orElse(null);
        if (old == null
                || next == null
                || old.image().equals(next.image())
                || bind.declared() == BindKind.FILES) {
            return Optional.empty();
        }
        Shipment from = old.shipment();
        // A CI job clones to the same path and generates its untracked files again.
        boolean rebuilt = old.origin().equals(next.origin()) && next.shipment() != null;
        if (from == null
                || rebuilt
                || from.checkout().equals(LocalFiles.identify(bind.project()))) {
            return Optional.empty();
        }
        List<String> lost =
                from.untracked().stream()
                        .map(bind.source()::resolve)
                        .filter(file -> !Files.exists(file, LinkOption.NOFOLLOW_LINKS))
                        .filter(file -> bind.excluded().stream().noneMatch(file::startsWith))
                        .map(bind::relative)
                        .toList();
        return lost.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "%s will lose files that were deployed from %s and are neither in Git nor in this checkout: %s"
                                .formatted(after.name(), old.origin(), Risks.named(lost)));
    }

    private static Optional<ProjectMount> findMount(Bind bind, ServiceSpec spec) {
        return spec.container().projectMounts().stream()
                .filter(each -> each.source().equals(bind.relative(bind.source())))
                .findFirst();
    }
}
