package belt.agent.backup;

import belt.agent.volume.LocalVolumes;
import belt.agent.volume.NodePath;
import belt.core.Durations;
import belt.core.json.JsonObject;
import belt.core.json.JsonReader;
import belt.model.LocalVolume;
import belt.model.ProjectMount;
import belt.model.TaskId;
import belt.model.backup.BackupPlan;
import belt.model.setting.BackupSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Finds the volumes of a backup and runs its hooks with the node's `docker` command.
///
/// @param directory the task's directory, where the paused containers are recorded
record DockerWorkloads(
        Programs programs,
        LocalVolumes volumes,
        TaskId task,
        Path directory,
        Consumer<String> log,
        PauseLocks locks)
        implements Workloads {
    private static final String COPIES = "copies";
    private static final Duration START_TIMEOUT = Duration.ofMinutes(10);
    private static final int MAX_HOOK_LINES = 200;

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
        containers().awaitStartedWriters(List.of(settings.volume()));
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
        return containers().pause(names, limit);
    }

    List<InspectedContainer> users(String name, String selection)
            throws IOException, InterruptedException {
        return containers().users(name, selection);
    }

    @Override
    public List<FileMount> fileMounts(String volume, Path data)
            throws IOException, InterruptedException {
        return containers().fileMounts(volume, data);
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
        containers().resume();
        removeCopies();
    }

    private String docker(String... arguments) throws IOException, InterruptedException {
        return containers().docker(arguments);
    }

    private VolumeContainers containers() {
        return new VolumeContainers(programs, directory, locks, START_TIMEOUT, false);
    }
}
