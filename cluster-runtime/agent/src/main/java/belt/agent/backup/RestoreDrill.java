package belt.agent.backup;

import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.Durations;
import belt.engine.ContainerState;
import belt.engine.DockerEngine;
import belt.engine.NewContainer;
import belt.model.SecretReferences;
import belt.model.backup.BackupEvent;
import belt.model.backup.BackupPlan;
import belt.model.backup.VolumeSnapshot;
import belt.model.setting.DrillSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Proves a backup: restores it to a temporary directory, and runs the service's health check on it in a {@link DrillContainer}.
record RestoreDrill(DockerWorkloads workloads, Path engineSocket) {
    /// The share of the free disk space that a drill may use. The rest is for the running services.
    private static final double DISK_SHARE = 0.8;

    private static final String LOG_LINES = "30";

    /// Reports the result to the leader. A failed drill does not fail the backup, and is repeated after the next one. The caller must
    /// {@link #cleanUp} afterwards.
    void runIfDue(Restic restic, List<VolumeSnapshot> saved)
            throws IOException, InterruptedException {
        BackupPlan plan = restic.leader().plan();
        // A leader that cannot store the result does not pass on the setting either.
        DrillSettings settings = plan.settings().drill();
        VolumeSnapshot own = snapshotOf(plan.members().getFirst(), saved).orElseThrow();
        if (settings == null
                || plan.status()
                        .findProof()
                        .filter(last ->
                                plan.status().drillFailure() == null
                                        && settings.dueAfter(last.time()).isAfter(own.time()))
                        .isPresent()) {
            return;
        }
        String error = "";
        try {
            if (findOriginal(plan).isEmpty()) {
                restic.log()
                        .accept(
                                "postponing the restore drill: service "
                                        + plan.settings().service()
                                        + " is not running");
                return;
            }
            requireOriginal(plan);
            restic.log().accept("restore drill: restoring snapshot " + own.shortId());
            List<DrillContainer.Copy> copies = restore(restic, plan, saved);
            // The task and its secret files may have been replaced during the download.
            awaitHealthy(
                    new DrillContainer(requireOriginal(plan), copies).plan(name()),
                    settings.timeout());
        } catch (IOException | BeltException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            error = BackupFailure.describe(e);
        }
        restic.log()
                .accept(
                        error.isEmpty()
                                ? "restore drill passed"
                                : "restore drill failed: " + error);
        restic.leader().report(new BackupEvent.Drilled(own.time(), own.dataSet(), error));
    }

    private static Optional<VolumeSnapshot> snapshotOf(
            BackupPlan.Member member, List<VolumeSnapshot> saved) {
        return saved.stream().filter(each -> each.volume().equals(member.volume())).findFirst();
    }

    private Optional<InspectedContainer> findOriginal(BackupPlan plan)
            throws IOException, InterruptedException {
        return workloads
                .users(
                        plan.settings().volume(),
                        "--filter=label=com.docker.swarm.service.name=" + plan.settings().service())
                .stream()
                .findFirst();
    }

    private InspectedContainer requireOriginal(BackupPlan plan)
            throws IOException, InterruptedException {
        String service = "service " + plan.settings().service();
        InspectedContainer original =
                findOriginal(plan)
                        .orElseThrow(
                                () -> new BackupFailure(service + " stopped during the drill"));
        if (!DrillContainer.hasHealthCheck(original)) {
            throw new BackupFailure(service + " has no health check; add one that reads its data");
        }
        return original;
    }

    private List<DrillContainer.Copy> restore(
            Restic restic, BackupPlan plan, List<VolumeSnapshot> saved)
            throws IOException, InterruptedException {
        String dataRoot =
                workloads
                        .programs()
                        .run("docker", "info", "-f", "{{.DockerRootDir}}")
                        .require("docker info")
                        .strip();
        Path root = Path.of(dataRoot).toRealPath().resolve(name());
        Files.createSymbolicLink(record(), root);
        Files.createDirectory(
                root,
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        var copies = new ArrayList<DrillContainer.Copy>();
        for (BackupPlan.Member member : plan.members()) {
            Optional<VolumeSnapshot> snapshot = snapshotOf(member, saved);
            if (snapshot.isPresent()) {
                Path copy = Files.createDirectories(root.resolve(copies.size() + "/data"));
                new SnapshotDownload(restic)
                        .into(
                                snapshot.get(),
                                copy,
                                (long) (root.toFile().getUsableSpace() * DISK_SHARE));
                copies.add(new DrillContainer.Copy(workloads.requireData(member), copy));
            }
        }
        return copies;
    }

    private void awaitHealthy(NewContainer container, Duration timeout)
            throws IOException, InterruptedException {
        try (DockerEngine engine = DockerEngine.at(engineSocket)) {
            start(engine, container);
            Deadline deadline = workloads.programs().within(timeout).deadline();
            ContainerState state;
            do {
                state =
                        engine.find(name())
                                .orElseThrow(() -> new BackupFailure("the container was removed"));
                if (!state.ended() && state.health().equals("healthy")) {
                    return;
                }
            } while (!state.ended() && deadline.pause(Duration.ofMillis(500)));
            // The output may contain data, so it goes to the job's log and not into the alert.
            Programs.Result output =
                    workloads.programs().run("docker", "logs", "--tail", LOG_LINES, name());
            Stream.of(output.out(), output.err(), printable(container, state.check()))
                    .flatMap(String::lines)
                    .forEach(workloads.log());
            throw new BackupFailure(
                    state.ended()
                            ? "the container exited with code " + state.exitCode()
                            : "the health check did not pass within drill_timeout ("
                                    + Durations.text(timeout)
                                    + ")");
        }
    }

    private static void start(DockerEngine engine, NewContainer container)
            throws IOException, InterruptedException {
        try {
            engine.start(engine.create(container));
        } catch (BeltException e) {
            throw new BackupFailure(printable(container, BackupFailure.describe(e)));
        }
    }

    /// The engine's errors and a health check's output can quote a command, in which stored secrets are resolved. The role `read` sees the log.
    private static String printable(NewContainer container, String message) {
        return message.isEmpty() || !container.labels().containsKey(SecretReferences.LABEL)
                ? message
                : "a message of the engine or the health check is hidden, because it may contain a stored secret";
    }

    /// Removes the container and the restored data, also those of a run that was interrupted.
    void cleanUp() throws IOException, InterruptedException {
        if (Files.isSymbolicLink(record())) {
            try (DockerEngine engine = DockerEngine.at(engineSocket)) {
                engine.remove(name());
            }
            workloads
                    .programs()
                    .run(
                            "rm",
                            "-rf",
                            "--one-file-system",
                            Files.readSymbolicLink(record()).toString())
                    .require("removing the restored data");
            Files.delete(record());
        }
    }

    private String name() {
        return "belt-drill-" + workloads.task().value();
    }

    private Path record() {
        return workloads.directory().resolve("drill");
    }
}
