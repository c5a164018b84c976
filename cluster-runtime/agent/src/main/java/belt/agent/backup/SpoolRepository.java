package belt.agent.backup;

import belt.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// A repository on the node's disk that takes snapshots while the containers are paused, for upload after they have resumed.
///
/// It has the keys, index and directory trees of the real repository, but none of its file contents. restic therefore writes only the
/// chunks to it that the real repository lacks, and `restic copy` asks it only for those.
record SpoolRepository(Restic real, Path directory) {
    /// @param directory does not exist yet
    /// @param parents the snapshots that new ones are compared with
    static SpoolRepository create(Restic real, Path directory, List<String> parents)
            throws IOException, InterruptedException {
        for (String part : List.of("data", "index", "keys", "locks", "snapshots")) {
            Files.createDirectories(directory.resolve(part));
        }
        String config = read(real, List.of("cat", "config"));
        Files.write(
                directory.resolve("config"),
                ResticFormat.encrypt(
                        config, JsonObject.parse(read(real, List.of("cat", "masterkey")))));
        for (String id : read(real, List.of("list", "keys")).lines().toList()) {
            byte[] key = read(real, List.of("cat", "key", id)).getBytes(StandardCharsets.UTF_8);
            Files.write(directory.resolve("keys").resolve(ResticFormat.nameOf(key)), key);
        }

        // This brings all trees into restic's cache: a new directory may equal one of any snapshot.
        // It fails if another job prunes meanwhile, or if any snapshot is damaged.
        if (!real.run("stats", "--no-lock", "--mode", "raw-data").succeeded()) {
            var walk = new ArrayList<>(List.of("stats", "--mode", "raw-data"));
            walk.addAll(parents);
            requireOutput(real, walk);
        }
        Path cache = real.cache().resolve(JsonObject.parse(config).text("id"));
        for (String part : List.of("data", "index", "snapshots")) {
            try (Stream<Path> files =
                    Files.find(cache.resolve(part), 2, (_, file) -> file.isRegularFile())) {
                for (Path file : files.toList()) {
                    // The cache has subdirectories for every part, a repository only for data.
                    Path copy =
                            part.equals("data")
                                    ? directory.resolve(cache.relativize(file))
                                    : directory.resolve(part).resolve(file.getFileName());
                    Files.createDirectories(copy.getParent());
                    Files.copy(file, copy);
                }
            }
        }
        return new SpoolRepository(real, directory);
    }

    private static String read(Restic real, List<String> arguments)
            throws IOException, InterruptedException {
        // restic 0.11 locks the repository all the same.
        return requireOutput(
                real, Stream.concat(arguments.stream(), Stream.of("-q", "--no-lock")).toList());
    }

    private static String requireOutput(Restic real, List<String> arguments)
            throws IOException, InterruptedException {
        return real.runWhenUnlocked(real.programs().scratch(), arguments)
                .require("reading repository " + real.settings().repository());
    }

    /// Runs `restic backup` without access to the real repository.
    Programs.Result backUp(Programs bounded, Path workingDirectory, List<String> arguments)
            throws IOException, InterruptedException {
        return real.using(bounded.with(Map.of("RESTIC_REPOSITORY", directory.toString())))
                .run(
                        workingDirectory,
                        Stream.concat(arguments.stream(), Stream.of("--no-cache")).toList());
    }

    /// The snapshot keeps its time and tags, and gets another id.
    Programs.Result upload(String snapshot) throws IOException, InterruptedException {
        // restic 0.14 changed which of the two repositories is the main one.
        boolean from = real.run("copy", "--help").out().contains("--from-repo");
        var second = new HashMap<String, String>();
        for (String name : List.of("REPOSITORY", "PASSWORD", "PASSWORD_FILE")) {
            String value = real.programs().environment().get("RESTIC_" + name);
            if (value != null) {
                second.put(from ? "RESTIC_FROM_" + name : "RESTIC_" + name + "2", value);
            }
        }
        second.put(from ? "RESTIC_FROM_REPOSITORY" : "RESTIC_REPOSITORY", directory.toString());
        Programs both = real.programs().with(second);
        return real.runWhenUnlocked(
                () -> real.using(both).run("copy", snapshot), real.programs().deadline());
    }
}
