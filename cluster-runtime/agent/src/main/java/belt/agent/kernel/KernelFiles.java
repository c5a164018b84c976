package belt.agent.kernel;

import belt.core.AtomicFile;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The machine's files about kernel settings. The installation writes the same ones, and the uninstallation reads them.
///
/// @param root the directory that contains `etc`
record KernelFiles(Path root) {
    private static final String DROP_IN = "etc/sysctl.d/90-belt.conf";
    private static final String ORIGINALS = "etc/belt/sysctl.before";
    private static final String MARK = "etc/belt/sysctl.off";

    /// A file hides those of the same name in earlier directories.
    private static final List<String> DIRECTORIES =
            List.of(
                    "lib/sysctl.d",
                    "usr/lib/sysctl.d",
                    "usr/local/lib/sysctl.d",
                    "run/sysctl.d",
                    "etc/sysctl.d");

    Optional<DropIn> findDropIn() throws IOException {
        return find(root.resolve(DROP_IN)).map(DropIn::parse);
    }

    void write(DropIn dropIn) throws IOException {
        write(DROP_IN, dropIn.text());
    }

    void removeDropIn() throws IOException {
        Files.deleteIfExists(root.resolve(DROP_IN));
    }

    /// The values from before belt's first change. The first line of a key counts.
    Map<String, BigInteger> originals() throws IOException {
        return SysctlText.parse(
                find(root.resolve(ORIGINALS)).orElse("").lines().toList().reversed());
    }

    void recordOriginals(Map<String, BigInteger> values) throws IOException {
        if (values.isEmpty()) {
            Files.deleteIfExists(root.resolve(ORIGINALS));
        } else if (!values.equals(originals())) {
            write(ORIGINALS, SysctlText.format(values, "%s=%s"));
        }
    }

    /// Whether the machine was reverted.
    boolean isMarked() {
        return Files.exists(root.resolve(MARK));
    }

    void mark(boolean reverted) throws IOException {
        if (!reverted) {
            Files.deleteIfExists(root.resolve(MARK));
        } else if (!isMarked()) {
            write(MARK, "");
        }
    }

    /// What the system would set at boot without belt's file.
    Map<String, BigInteger> configured() throws IOException {
        var byName = new TreeMap<String, Path>();
        for (String directory : DIRECTORIES) {
            if (Files.isDirectory(root.resolve(directory))) {
                try (var files = Files.newDirectoryStream(root.resolve(directory), "*.conf")) {
                    files.forEach(file -> byName.put(file.getFileName().toString(), file));
                }
            }
        }
        byName.values().remove(root.resolve(DROP_IN));
        var lines = new ArrayList<String>();
        for (Path file : byName.values()) {
            lines.addAll(find(file).orElse("").lines().toList());
        }
        lines.addAll(find(root.resolve("etc/sysctl.conf")).orElse("").lines().toList());
        return SysctlText.parse(lines);
    }

    /// Comments can have any encoding.
    private static Optional<String> find(Path file) throws IOException {
        return Files.isRegularFile(file)
                ? Optional.of(Files.readString(file, StandardCharsets.ISO_8859_1))
                : Optional.empty();
    }

    private void write(String name, String text) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        AtomicFile.of(file).withMode("rw-r--r--").write(text);
    }
}
