package belt.agent.backup;

import belt.agent.backup.Workloads.FileMount;
import belt.agent.backup.Workloads.Pause;
import belt.core.Deadline;
import belt.core.json.JsonObject;
import belt.core.json.JsonReader;
import belt.model.ProjectMount;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/// Finds and pauses the containers of volumes with the node's `docker` command, which can resume them after beltd has died.
///
/// @param directory where the paused containers are recorded
/// @param startTimeout how long a pause waits for containers that are starting
/// @param pausesStarting whether it then pauses them anyway, instead of failing
record VolumeContainers(
        Programs programs,
        Path directory,
        PauseLocks locks,
        Duration startTimeout,
        boolean pausesStarting) {
    private static final String PAUSED = "paused";
    private static final Duration ENGINE_TIMEOUT = Duration.ofMinutes(1);
    private static final int PAUSE_ATTEMPTS = 3;

    /// Keeps the output of `docker inspect` below the limit of {@link Programs}.
    private static final int INSPECT_BATCH = 20;

    /// Pauses the containers that can write to the volumes, after any other pause of them has ended.
    Pause pause(List<String> names, Duration limit) throws IOException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            List<InspectedContainer> writers = awaitStartedWriters(names);
            try {
                return pauseExclusively(writers, limit);
            } catch (BackupFailure e) {
                // A container may have stopped since it was listed.
                if (attempt == PAUSE_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    private Pause pauseExclusively(List<InspectedContainer> writers, Duration limit)
            throws IOException, InterruptedException {
        List<String> ids = writers.stream().map(InspectedContainer::id).distinct().toList();
        locks.acquire(ids);
        boolean handedOver = false;
        try {
            // One that is still paused was paused by the operator, and has to stay so.
            List<String> running =
                    writers.stream().anyMatch(InspectedContainer::isPaused)
                            ? docker("ps", "-q", "--no-trunc", "-f", "status=running")
                                    .lines()
                                    .filter(ids::contains)
                                    .toList()
                            : ids;
            Pause pause = running.isEmpty() ? () -> {} : pauseContainers(running, limit);
            handedOver = true;
            return () -> {
                try {
                    pause.close();
                } finally {
                    locks.release(ids);
                }
            };
        } finally {
            if (!handedOver) {
                locks.release(ids);
            }
        }
    }

    private Pause pauseContainers(List<String> containers, Duration limit)
            throws IOException, InterruptedException {
        Files.write(directory.resolve(PAUSED), containers);
        Process guard =
                programs.script(
                                "pause.sh",
                                Stream.concat(
                                                Stream.of(Long.toString(limit.toSeconds() + 1)),
                                                containers.stream())
                                        .toList())
                        .redirectErrorStream(true)
                        .start();
        Pause pause =
                () -> {
                    guard.getOutputStream().close();
                    guard.onExit()
                            .completeOnTimeout(guard, ENGINE_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                            .join();
                    if (guard.isAlive() || guard.exitValue() != 0) {
                        throw new BackupFailure(
                                "the engine did not resume the containers " + containers);
                    }
                    Files.delete(directory.resolve(PAUSED));
                };
        boolean paused = false;
        try {
            InputStream output = guard.getInputStream();
            Deadline deadline = Deadline.in(ENGINE_TIMEOUT);
            var text = new StringBuilder();
            while (!paused) {
                boolean waiting = guard.isAlive() && deadline.pause(Duration.ofMillis(10));
                text.append(
                        new String(output.readNBytes(output.available()), StandardCharsets.UTF_8));
                paused = text.toString().lines().anyMatch(PAUSED::equals);
                if (!paused && !waiting) {
                    throw new BackupFailure(
                            "pausing the containers failed: " + text.toString().strip());
                }
            }
            return pause;
        } finally {
            if (!paused) {
                pause.close();
            }
        }
    }

    /// Waits for containers that are starting: a pause would end the start period of their health check.
    List<InspectedContainer> awaitStartedWriters(List<String> names)
            throws IOException, InterruptedException {
        Deadline deadline = programs.within(startTimeout).deadline();
        do {
            var writers = new ArrayList<InspectedContainer>();
            for (String name : names) {
                for (InspectedContainer each : users(name, "--no-trunc")) {
                    if (!each.isRestarting()
                            && each.mountsOf(name).stream()
                                    .anyMatch(InspectedContainer::isWritable)) {
                        writers.add(each);
                    }
                }
            }
            if (writers.stream().noneMatch(InspectedContainer::isStarting)
                    || (pausesStarting && deadline.passed())) {
                return writers;
            }
        } while (deadline.pause(Duration.ofSeconds(1)) || pausesStarting);
        throw new BackupFailure(
                "a container that uses " + String.join(", ", names) + " is still starting");
    }

    /// The containers that mount a volume or node path.
    ///
    /// @param selection an option of `docker ps`
    List<InspectedContainer> users(String name, String selection)
            throws IOException, InterruptedException {
        String ids =
                ProjectMount.isNodePath(name)
                        ? docker("ps", "-q", selection)
                        : docker("ps", "-q", selection, "-f", "volume=" + name);
        var users = new ArrayList<InspectedContainer>();
        for (List<String> batch :
                ids.lines().gather(Gatherers.windowFixed(INSPECT_BATCH)).toList()) {
            Programs.Result result =
                    programs.within(ENGINE_TIMEOUT)
                            .run(
                                    directory,
                                    Stream.concat(
                                                    Stream.of("docker", "container", "inspect"),
                                                    batch.stream())
                                            .toList());
            for (JsonObject each :
                    JsonObject.objectsIn(
                            JsonReader.parse(
                                    result.err().contains("No such container")
                                            ? result.out()
                                            : result.require("docker inspect")))) {
                var container = new InspectedContainer(each);
                if (!container.mountsOf(name).isEmpty()) {
                    users.add(container);
                }
            }
        }
        return users;
    }

    List<FileMount> fileMounts(String volume, Path data) throws IOException, InterruptedException {
        var mounts = new ArrayList<FileMount>();
        var seen = new HashSet<Path>();
        for (InspectedContainer container :
                users(volume, "--all").stream()
                        .sorted(Comparator.comparing(InspectedContainer::lastRunning).reversed())
                        .toList()) {
            for (FileMount mount : container.fileMounts(volume, data)) {
                if (seen.add(mount.file()) || container.isRunning()) {
                    mounts.add(mount);
                }
            }
        }
        return mounts;
    }

    /// Ends the pause of an interrupted run, but not one that a later run has begun.
    void resume() throws IOException, InterruptedException {
        Path record = directory.resolve(PAUSED);
        if (Files.exists(record)) {
            List<String> recorded = Files.readAllLines(record);
            locks.acquire(recorded);
            try {
                for (String container :
                        docker("ps", "-q", "--no-trunc", "-f", "status=paused")
                                .lines()
                                .filter(recorded::contains)
                                .toList()) {
                    docker("unpause", container);
                }
            } finally {
                locks.release(recorded);
            }
            Files.deleteIfExists(record);
        }
    }

    String docker(String... arguments) throws IOException, InterruptedException {
        return programs.within(ENGINE_TIMEOUT)
                .run(directory, Stream.concat(Stream.of("docker"), Stream.of(arguments)).toList())
                .require("docker " + arguments[0]);
    }
}
