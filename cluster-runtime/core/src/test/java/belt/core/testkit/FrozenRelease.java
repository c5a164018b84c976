package belt.core.testkit;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/// What each release stored for the small cluster of `dev/freeze`, oldest first. The certificates in it expire, so tests take their time
/// from the data.
///
/// | path | content |
/// |---|---|
/// | `project/.belt` | the directory of the cluster `demo` |
/// | `manager`, `worker` | `/var/lib/belt` of `manager1` and `worker1` |
/// | `services.json` | the services, as the release's API listed them |
/// | `cluster.backup`, `up.plan` | a backup and a saved plan, from {@link #V0_1} on |
/// | `repository` | one backup of the volume `shop_data`, from {@link #V0_2} on |
public enum FrozenRelease {
    /// Commit `daee63d`, with only the service `web`.
    V0_1_EARLY("0.1.0-early"),
    /// Commit `d35f523` adds the stack `shop` and an operator.
    V0_1("0.1.0"),
    /// Commit `b595aec8` adds a route, a schedule, a claim, a backup job and a machine group.
    V0_2("0.2.0"),
    /// Commit `a5a7c45bb` adds the Compose project `blog`.
    V0_3("0.3.0"),
    /// Commit `ad95e2ffc`.
    V0_4("0.4.0");

    /// Of the cluster backup.
    public static final String PASSPHRASE = "correct horse battery";

    /// The content of the secret `shop_password`, which also opens the repository.
    public static final String PASSWORD = "hunter2";

    private final String archive;

    FrozenRelease(String name) {
        this.archive = "frozen/" + name + ".zip";
    }

    public boolean isAtLeast(FrozenRelease other) {
        return compareTo(other) >= 0;
    }

    /// The names of its services.
    public List<String> services() {
        var names = new ArrayList<>(List.of("web"));
        if (isAtLeast(V0_1)) {
            names.add("shop_db");
        }
        if (isAtLeast(V0_2)) {
            names.addAll(List.of("shop_report", "shop_data-backup", "belt-proxy"));
        }
        if (isAtLeast(V0_3)) {
            names.add("blog_app");
        }
        return names;
    }

    /// Unpacks everything into a directory, with files that only their owner can read.
    ///
    /// @return that directory
    public Path unpack(Path directory) throws IOException {
        try (InputStream in =
                        Objects.requireNonNull(
                                FrozenRelease.class.getResourceAsStream(archive), archive);
                var zip = new ZipInputStream(in)) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path path = directory.resolve(entry.getName());
                if (entry.isDirectory()) {
                    Files.createDirectories(path);
                } else {
                    Files.copy(zip, path);
                    Files.setPosixFilePermissions(
                            path, PosixFilePermissions.fromString("rw-------"));
                }
            }
        }
        return directory;
    }
}
