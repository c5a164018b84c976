package belt.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A project for the comparison with Compose, as one text: directives, then files that each begin with `-- PATH [MODE]`.
/// `docs/design/compose-comparison.md` lists the directives.
record ComposeProject(String name, String text) {
    static final Path RESOURCES =
            Operator.CLONE.resolve("dev/cluster-tests/src/test/resources/belt/cluster/compose");

    private static final Pattern FILE =
            Pattern.compile("(?ms)^-- ([^\n]+?)(?: ([0-7]{3}))?\n(.*?)(?=^-- |\\z)");

    static ComposeProject read(Path file) throws IOException {
        return new ComposeProject(
                file.getFileName().toString().replace(".txt", ""), Files.readString(file));
    }

    List<String> values(String directive) {
        return text.lines()
                .takeWhile(line -> !line.startsWith("-- "))
                .filter(line -> line.startsWith(directive + " "))
                .map(line -> line.substring(directive.length() + 1))
                .toList();
    }

    String value(String directive) {
        return String.join(" ", values(directive));
    }

    void writeTo(Path directory) throws IOException {
        Matcher file = FILE.matcher(text);
        while (file.find()) {
            Path path = directory.resolve(file.group(1));
            if (file.group(1).endsWith("/")) {
                Files.createDirectories(path);
            } else {
                Files.createDirectories(path.getParent());
                Files.writeString(path, file.group(3));
            }
            if (file.group(2) != null) {
                Files.setAttribute(path, "unix:mode", Integer.parseInt(file.group(2), 8));
            }
        }
    }
}
