package belt.provider.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;

/// Builds the root directory of a host, with a package database and empty programs.
record FakeSystem(Path root) {
    FakeSystem debian(String version) throws IOException {
        return release("debian", version).install("dpkg");
    }

    FakeSystem release(String id, String version) throws IOException {
        append("/etc/os-release", "ID=%s\nVERSION_ID=\"%s\"\n".formatted(id, version));
        return this;
    }

    FakeSystem install(String name, String... programs) throws IOException {
        append("/var/lib/dpkg/status", "Package: " + name + "\nStatus: install ok installed\n\n");
        append("/var/lib/dpkg/info/" + name + ".list", String.join("\n", programs));
        for (String path : programs) {
            program(path);
        }
        return this;
    }

    void program(String path) throws IOException {
        Files.setPosixFilePermissions(
                append(path, ""), PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    Path append(String path, String text) throws IOException {
        Path file = root.resolve(path.substring(1));
        Files.createDirectories(file.resolve("..").normalize());
        return Files.writeString(file, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
}
