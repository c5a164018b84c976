package belt.farm;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/// The file system of a simulated machine. Methods take absolute paths of the machine.
record MachineDisk(Path root) {
    Path resolve(String path) {
        Path file = root.resolve(path.substring(1)).normalize();
        if (!file.startsWith(root)) {
            throw new IllegalArgumentException(path + " is outside the machine");
        }
        return file;
    }

    boolean exists(String path) {
        return Files.exists(resolve(path));
    }

    /// @return an empty string if there is no such file
    String read(String path) {
        try {
            return Files.isRegularFile(resolve(path)) ? Files.readString(resolve(path)) : "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void write(String path, String text) throws IOException {
        write(path, text, 0644);
    }

    void write(String path, String text, int mode) throws IOException {
        Files.createDirectories(resolve(path).resolveSibling("."));
        Files.setAttribute(Files.writeString(resolve(path), text), "unix:mode", mode);
    }

    void createDirectory(String path, int mode) throws IOException {
        Files.setAttribute(Files.createDirectories(resolve(path)), "unix:mode", mode);
    }

    int mode(String path) throws IOException {
        return (int) Files.getAttribute(resolve(path), "unix:mode") & 0777;
    }

    void remove(String path) throws IOException {
        if (exists(path)) {
            try (Stream<Path> files = Files.walk(resolve(path))) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }
}
