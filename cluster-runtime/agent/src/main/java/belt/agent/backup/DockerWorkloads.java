package belt.agent.backup;

import belt.agent.volume.LocalVolumes;
import belt.agent.volume.NodePath;
import belt.core.Deadline;
import belt.core.Durations;
import belt.core.json.JsonObject;
import belt.core.json.JsonReader;
import belt.model.LocalVolume;
import belt.model.ProjectMount;
import belt.model.TaskId;
import belt.model.backup.BackupPlan;
import belt.model.setting.BackupSettings;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/// Pauses containers and runs hooks with the node's `docker` command, which can resume containers after beltd has died.
///
/// @param directory the task's directory, where the paused containers are recorded
record DockerWorkloads(
        Programs programs, LocalVolumes volumes, TaskId task, Path directory, Consumer<String> log)
        implements Workloads {
    private static final String PAUSED = "paused";
    private static final String COPIES = "copies";
    private static final Duration ENGINE_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration START_TIMEOUT = Duration.ofMinutes(10);
    private static final int PAUSE_ATTEMPTS = 3;
    private static final int MAX_HOOK_LINES = 200;

    /// Keeps the output of `docker inspect` below the limit of {@link Programs}.
    private static final int INSPECT_BATCH = 20;

    @Override
    public Path requireData(BackupPlan.Member member) throws IOException, InterruptedException {
        String name = member.volume();
        if (ProjectMount.isNodePath(name)) {
            Path path = NodePath.of(name).path();
            if (Files.notExists(path)) {
                throw new BackupFailure(path + " does not exist on this node");
            }
            return path;
        }
        JsonObject volume =
                JsonObject.objectsIn(JsonReader.parse(docker("volume", "inspect", name)))
                        .getFirst();
        Optional<LocalVolume> local =
                volumes.list().volumes().stream()
                        .filter(each -> each.name().equals(name))
                        .findFirst();
        if (member.identity() != null
                && local.isPresent()
                && (local.get().superseded()
                        || !member.identity().equals(local.get().identity()))) {
            throw new BackupFailure(
                    "this node does not have the claimed copy of volume "
                            + name
                            + "; see: belt volume ls");
        }
        boolean mountedOnDemand =
                !volume.text("Driver").equals("local")
                        || !volume.text("Options", "device").isEmpty();
        String path = volume.text("Mountpoint");
        if (path.isEmpty()
                || (mountedOnDemand && docker("ps", "-q", "-f", "volume=" + name).isBlank())) {
            throw new BackupFailure(
                    "volume " + name + " is not mounted, because no running container uses it");
        }
        return Path.of(path).toRealPath();
    }

    @Override
    public void runHook(BackupSettings settings) throws IOException, InterruptedException {
        awaitStartedWriters(List.of(settings.volume()));
        String container =
                users(
                                settings.volume(),
                                "--filter=label=com.docker.swarm.service.name="
                                        + settings.service())
                        .stream()
                        .map(InspectedContainer::id)
                        .findFirst()
                        .orElseThrow(() ->
                                new BackupFailure(
                                        "the before command cannot run: service "
                                                + settings.service()
                                                + " has no running task"));
        log.accept("running the before command of " + settings.volume());
        Programs.Result result =
                programs.within(settings.beforeTimeout())
                        .run(
                                "docker",
                                "exec",
                                "-e",
                                HookProcesses.marker(task),
                                container,
                                "sh",
                                "-c",
                                settings.before());
        Stream.concat(result.out().lines(), result.err().lines())
                .limit(MAX_HOOK_LINES)
                .forEach(log);
        if (result.exit() == Programs.Result.TIMED_OUT) {
            HookProcesses.kill(task);
            throw new BackupFailure(
                    "the before command of "
                            + settings.volume()
                            + " timed out and was killed; before_timeout is "
                            + Durations.text(settings.beforeTimeout()));
        }
        result.require("the before command of " + settings.volume());
    }

    @Override
    public Pause pause(List<String> names, Duration limit)
            throws IOException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            List<String> containers = awaitStartedWriters(names);
            try {
                return containers.isEmpty() ? () -> {} : pauseContainers(containers, limit);
            } catch (BackupFailure e) {
                // A container may have stopped since it was listed.
                if (attempt == PAUSE_ATTEMPTS) {
                    throw e;
                }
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
    private List<String> awaitStartedWriters(List<String> names)
            throws IOException, InterruptedException {
        Deadline deadline = programs.within(START_TIMEOUT).deadline();
        do {
            var writers = new ArrayList<InspectedContainer>();
            for (String name : names) {
                for (InspectedContainer each : users(name, "--filter=status=running")) {
                    if (each.mountsOf(name).stream().anyMatch(InspectedContainer::isWritable)) {
                        writers.add(each);
                    }
                }
            }
            if (writers.stream().noneMatch(InspectedContainer::isStarting)) {
                return writers.stream().map(InspectedContainer::id).distinct().toList();
            }
        } while (deadline.pause(Duration.ofSeconds(1)));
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

    @Override
    public List<FileMount> fileMounts(String volume, Path data)
            throws IOException, InterruptedException {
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

    @Override
    public Path createCopyDirectory() throws IOException, InterruptedException {
        removeCopies();
        Path root =
                Path.of(docker("info", "-f", "{{.DockerRootDir}}").strip())
                        .toRealPath()
                        .resolve("belt-backup-" + task.value());
        Files.createSymbolicLink(directory.resolve(COPIES), root);
        return Files.createDirectory(
                root,
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }

    void removeCopies() throws IOException, InterruptedException {
        Path record = directory.resolve(COPIES);
        if (Files.isSymbolicLink(record)) {
            programs.run(
                            directory,
                            List.of(
                                    "rm",
                                    "-rf",
                                    "--one-file-system",
                                    Files.readSymbolicLink(record).toString()))
                    .require("removing the local copy of the volumes");
            Files.delete(record);
        }
    }

    /// Ends the hook and the pause of an interrupted run, and removes its copies.
    void recover() throws IOException, InterruptedException {
        HookProcesses.kill(task);
        Path record = directory.resolve(PAUSED);
        if (Files.exists(record)) {
            List<String> recorded = Files.readAllLines(record);
            for (String container :
                    docker("ps", "-q", "--no-trunc", "-f", "status=paused")
                            .lines()
                            .filter(recorded::contains)
                            .toList()) {
                docker("unpause", container);
            }
            Files.deleteIfExists(record);
        }
        removeCopies();
    }

    private String docker(String... arguments) throws IOException, InterruptedException {
        return programs.within(ENGINE_TIMEOUT)
                .run(directory, Stream.concat(Stream.of("docker"), Stream.of(arguments)).toList())
                .require("docker " + arguments[0]);
    }
}
