package belt.cluster.data;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// A running container of a workload, found in the host's process table. What the cluster believes plays no part.
///
/// @param workload `db`, `mapped`, `journal` or `sqlite`
/// @param process the directory of its first process in `/proc`
record Container(String workload, Path process) {
    private static final String COMMAND = "sh\0/workload.sh\0";

    static List<Container> list() {
        var found = new ArrayList<Container>();
        for (String name : Objects.requireNonNull(new File("/proc").list())) {
            Path process = Path.of("/proc", name);
            String command =
                    Character.isDigit(name.charAt(0)) ? read(process.resolve("cmdline")) : "";
            if (command.startsWith(COMMAND)
                    && read(process.resolve("status"))
                            .lines()
                            .anyMatch(line -> line.matches("NSpid:.*\t1"))) {
                found.add(
                        new Container(
                                command.substring(COMMAND.length(), command.length() - 1),
                                process));
            }
        }
        // those that still run now all ran at the same moment
        return found.stream().filter(Container::isRunning).toList();
    }

    boolean isRunning() {
        return read(process.resolve("cmdline")).startsWith(COMMAND);
    }

    Path file(String path) {
        return process.resolve("root").resolve(path);
    }

    boolean hasVariable(String assignment) {
        return List.of(read(process.resolve("environ")).split("\0", -1)).contains(assignment);
    }

    private static String read(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return ""; // the process has exited
        }
    }
}
