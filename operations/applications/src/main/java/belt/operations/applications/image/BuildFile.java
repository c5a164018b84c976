package belt.operations.applications.image;

import belt.core.TextFile;
import belt.model.image.Dockerfile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/// A build's Dockerfile, and the ignore rules that belong to it.
///
/// @param label its name in messages
/// @param pathInContext {@link #ADDED} if the context does not include it
/// @param addedRules the `.dockerignore` that accompanies an added Dockerfile, so that the classic builder does not copy it into the image
record BuildFile(
        String label,
        Dockerfile dockerfile,
        Path ignoreFile,
        String pathInContext,
        String addedRules) {
    static final String IGNORE = ".dockerignore";
    private static final String ADDED = ".belt-dockerfile";

    static BuildFile read(BuildDefinition build) throws IOException {
        Path root = build.context().toRealPath();
        boolean inline = !build.inline().isEmpty();
        Path file = build.findDockerfile().orElse(build.dockerfile());
        Path specific = file.resolveSibling(file.getFileName() + IGNORE);
        Path ignoreFile = !inline && Files.exists(specific) ? specific : root.resolve(IGNORE);
        String rules = rules(ignoreFile);
        DockerIgnore ignore = DockerIgnore.parse(ignoreFile, rules);
        Path real = inline ? root : file.toRealPath();
        String name = root.relativize(real).toString();
        boolean included =
                !inline
                        && real.startsWith(root)
                        && !ignore.excludes(name)
                        && !ignoreFile.equals(specific);
        boolean keepsRules = Files.exists(root.resolve(IGNORE)) && !ignore.excludes(IGNORE);
        return new BuildFile(
                inline ? build.place() + ": dockerfile_inline" : file.normalize().toString(),
                Dockerfile.parse(inline ? build.inline() : TextFile.read(real)),
                ignoreFile,
                included ? name : ADDED,
                rules + "\n" + ADDED + "\n" + (keepsRules ? "" : IGNORE + "\n"));
    }

    static String rules(Path ignoreFile) throws IOException {
        return Files.exists(ignoreFile) ? TextFile.read(ignoreFile) : "";
    }

    BuildFile withText(String text) {
        return text.equals(dockerfile.text())
                ? this
                : new BuildFile(label, Dockerfile.parse(text), ignoreFile, ADDED, addedRules);
    }

    /// The files that the classic builder needs in addition to the context, sorted by name.
    Map<String, String> addedFiles() {
        return pathInContext.equals(ADDED)
                ? new TreeMap<>(Map.of(ADDED, dockerfile.text(), IGNORE, addedRules))
                : Map.of();
    }

    String describe(int line, String text) {
        return label + ":" + line + ": " + text;
    }
}
