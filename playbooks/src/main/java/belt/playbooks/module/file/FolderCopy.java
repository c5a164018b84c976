package belt.playbooks.module.file;

import belt.core.FileFailure;
import belt.playbooks.module.ModulePlan;
import belt.playbooks.module.NodePath;
import belt.playbooks.module.NodeProbe;
import belt.playbooks.task.Arguments;
import belt.provision.step.Step;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/// The module `copy` with a folder as its source. What else is in the destination stays.
///
/// @param source the folder here; links in it count as what they lead to
/// @param content whether only its content is copied, not the folder itself: `src: folder/`
record FolderCopy(Arguments args, Path source, boolean content) {
    private static final int PATHS_AT_ONCE = 200; // their names must fit into one command

    ModulePlan plan(NodeProbe probe) throws InterruptedException {
        String dest = args.path("dest").replaceFirst("/+$", "");
        String top = content ? dest : dest + "/" + source.getFileName();
        Map<String, Path> sources = new LinkedHashMap<>();
        try (Stream<Path> all = Files.walk(source, FileVisitOption.FOLLOW_LINKS)) {
            all.sorted()
                    .forEach(path -> {
                        String below = source.relativize(path).toString().replace('\\', '/');
                        sources.put(below.isEmpty() ? top : top + "/" + below, path);
                    });
        } catch (IOException e) {
            throw args.wrong("src", "cannot be read: " + FileFailure.reason(e));
        }
        var paths = List.copyOf(sources.keySet());
        var steps = new ArrayList<Step>();
        for (int i = 0; i < paths.size(); i += PATHS_AT_ONCE) {
            List<String> some = paths.subList(i, Math.min(paths.size(), i + PATHS_AT_ONCE));
            for (NodePath there : NodePath.look(some, probe)) {
                Path from = Objects.requireNonNull(sources.get(there.path()));
                steps.addAll(
                        Files.isDirectory(from)
                                ? folder(there)
                                : FileModules.send(args, there, from).steps());
            }
        }
        return new ModulePlan.Steps(steps);
    }

    /// Folders that are there keep their rights.
    private List<Step> folder(NodePath there) {
        if (there.is("folder") || there.is("link")) {
            return List.of();
        }
        return there.made(args, there.folderMode(args));
    }
}
