package belt.agent.backup;

import belt.core.AtomicFile;
import belt.core.Bytes;
import belt.core.RandomId;
import belt.core.json.JsonObject;
import belt.model.backup.BackupEvent;
import belt.model.backup.BackupPlan;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Verifies that a repository is the expected one, and creates it on first use.
///
/// `restic init` writes a key and then a configuration, without a lock. Two concurrent runs, or a crash and a second run, leave a key that does
/// not match the configuration. For directories and S3, both files are therefore generated locally and published atomically.
record RepositoryOpener(Restic restic) {
    private static final Duration OPEN_TIMEOUT = Duration.ofMinutes(2);

    /// The two files of an empty repository.
    record Seed(String keyName, Bytes key, Bytes config) {}

    /// Reports the repository's id to the leader.
    ///
    /// @param acceptNew whether the operator has accepted a missing or different repository
    void open(BackupPlan plan, boolean acceptNew) throws IOException, InterruptedException {
        if (plan.trial()) {
            throw new BackupFailure(
                    "this cluster is a trial restore and does not write to backup repositories; if it replaces the original, run: belt cluster resume");
        }
        if (acceptNew || !plan.repositoryUsed()) {
            createIfMissing();
        }
        String remedy =
                "; to start over with a new repository, run: belt volume backup --new-repository "
                        + restic.settings().volume();
        Programs.Result config = readConfig();
        if (isMissing(config) && plan.repositoryUsed() && !acceptNew) {
            restic.log().accept(config.reason());
            throw new BackupFailure(
                    "repository "
                            + location()
                            + " was used before and is now missing or unreachable from this node"
                            + remedy);
        }
        String id = JsonObject.parse(config.require("opening repository " + location())).text("id");
        String expected = plan.status().repositoryId();
        if (!acceptNew && !expected.isEmpty() && !expected.equals(id)) {
            throw new BackupFailure(
                    "repository %s was replaced: its id is %.10s instead of %.10s%s"
                            .formatted(location(), id, expected, remedy));
        }
        restic.leader().report(new BackupEvent.Opened(id));
    }

    private String location() {
        return restic.settings().repository();
    }

    Programs.Result readConfig() throws IOException, InterruptedException {
        return restic.within(OPEN_TIMEOUT).run("cat", "config", "--no-lock", "-q");
    }

    private static boolean isMissing(Programs.Result config) {
        return !config.succeeded()
                && (config.err().contains("unable to open config file")
                        || config.err().contains("does not exist"));
    }

    private void createIfMissing() throws IOException, InterruptedException {
        Optional<String> path = restic.settings().findDirectory();
        if (path.isPresent()) {
            createDirectory(Path.of(path.get()));
            return;
        }
        Optional<S3Repository> s3 =
                S3Repository.find(
                        location(), restic.programs().environment(), restic.programs().clock());
        if (s3.isPresent() && s3.get().createIfMissing(seed())) {
            return;
        }
        while (isMissing(readConfig())) {
            if (restic.leader().plan().mayCreate()) {
                Programs.Result init = restic.within(OPEN_TIMEOUT).run("init");
                if (!readConfig().succeeded()) {
                    init.require("creating repository " + location());
                }
                return;
            }
            restic.programs().deadline().pause(Duration.ofSeconds(2));
        }
    }

    private Seed seed() throws IOException, InterruptedException {
        Path directory = restic.programs().scratch().resolve("seed-" + RandomId.next());
        restic.run("init", "--repo", directory.toString()).require("generating a repository key");
        try (Stream<Path> keys = Files.list(directory.resolve("keys"))) {
            Path key = keys.findFirst().orElseThrow();
            return new Seed(
                    String.valueOf(key.getFileName()),
                    Bytes.of(Files.readAllBytes(key)),
                    Bytes.of(Files.readAllBytes(directory.resolve("config"))));
        }
    }

    /// Only one job can rename its directory to `keys`. That directory also carries the configuration, which any job can then move into place.
    private void createDirectory(Path root) throws IOException, InterruptedException {
        Path config = root.resolve("config");
        if (Files.exists(config)) {
            return;
        }
        if (!restic.settings().allowsOwnDisk() && OwnDisk.holds(root, Path.of("/"))) {
            throw OwnDisk.refusal(restic.settings());
        }
        Seed seed = seed();
        var ownerOnly =
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));
        for (String name : List.of("data", "index", "locks", "snapshots")) {
            Files.createDirectories(root.resolve(name), ownerOnly);
        }
        Path candidate = Files.createTempDirectory(root, ".keys-");
        AtomicFile.of(candidate.resolve(seed.keyName())).write(seed.key().toArray());
        AtomicFile.of(candidate.resolve("config")).write(seed.config().toArray());
        Path keys = root.resolve("keys");
        try {
            Files.move(candidate, keys, StandardCopyOption.ATOMIC_MOVE);
            restic.log().accept("created repository " + root);
        } catch (FileSystemException e) {
            Files.delete(candidate.resolve(seed.keyName()));
            Files.delete(candidate.resolve("config"));
            Files.delete(candidate);
            if (!Files.isDirectory(keys)) {
                throw e;
            }
        }
        try {
            Files.move(keys.resolve("config"), config, StandardCopyOption.ATOMIC_MOVE);
        } catch (NoSuchFileException _) {
            if (!Files.exists(config)) {
                throw configLost(location());
            }
        }
        for (Path directory = keys; directory != null; directory = directory.getParent()) {
            if (Files.isWritable(directory)) {
                AtomicFile.syncFolder(directory);
            }
        }
    }

    static BackupFailure configLost(String location) {
        return new BackupFailure(
                "repository "
                        + location
                        + " has keys but no config file; restore that file or use another location");
    }
}
