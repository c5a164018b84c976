package belt.agent.backup;

import belt.agent.task.TaskWork;
import belt.core.Deadline;
import belt.core.shell.PackageScripts;
import belt.model.SecretReferences;
import belt.model.StagedCopy;
import belt.model.backup.BackupEvent;
import belt.model.backup.BackupJobMigration;
import belt.model.backup.BackupPlan;
import belt.model.backup.RepositoryRequest;
import belt.model.backup.SnapshotListing;
import belt.model.backup.VolumeSnapshot;
import belt.model.setting.BackupSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// The work of one task of a backup job, or of a job with a {@link RepositoryRequest}.
record BackupTask(BackupHost host, TaskWork work) {
    /// Limits the damage if the backup itself is what ends beltd.
    private static final int MAX_STARTS = 3;

    private static final Duration SERVICE_TIMEOUT = Duration.ofMinutes(10);
    private static final Duration IDENTITY_TIMEOUT = Duration.ofSeconds(20);

    /// Ends an export whose command was killed, so that its files do not stay on the node.
    private static final Duration PICKUP_TIMEOUT = Duration.ofMinutes(5);

    void run() throws IOException, InterruptedException {
        Optional<RepositoryRequest> request =
                RepositoryRequest.isJob(work.spec())
                        ? Optional.of(host.session().requireRequest(work.id()))
                        : Optional.empty();
        BackupSettings settings =
                request.map(RepositoryRequest::settings).or(this::findBackup).orElseThrow();
        Programs programs = host.programs(work.id(), settings.timeout());
        Files.createDirectories(
                programs.scratch(),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        if (Files.size(
                        Files.writeString(
                                host.directory(work.id()).resolve("starts"),
                                ".",
                                StandardOpenOption.CREATE,
                                StandardOpenOption.APPEND))
                > MAX_STARTS) {
            throw new BackupFailure("beltd exited " + MAX_STARTS + " times during this run");
        }
        BackupPlan plan = leader().plan();
        log("using repository " + settings.repository());
        programs.run("sh", "-c", PackageScripts.ensureProgram("restic").text())
                .require("installing restic");
        if (new ResticProgram(Path.of("/")).isLacking()) {
            throw new BackupFailure(
                    "this node's restic is older than 0.11; install a newer one as /usr/local/bin/restic");
        }
        var restic =
                new Restic(
                        programs.with(environment(settings, programs.scratch())),
                        settings,
                        plan.scope().lockOwner(work.node().id(), work.id()),
                        leader(),
                        this::log);
        if (request.isEmpty()) {
            new RepositoryOpener(restic).open(plan, false);
            awaitServices(restic, plan);
            awaitIdentities(plan);
            DockerWorkloads workloads = host.workloads(work.id(), programs);
            List<VolumeSnapshot> saved = backUp(restic, plan.exclusion(), workloads);
            workloads.removeCopies();
            if (settings.drill() != null) {
                new RestoreDrill(workloads, host.engineSocket()).runIfDue(restic, saved);
            }
            return;
        }
        switch (request.get().operation()) {
            case LIST -> {
                new RepositoryOpener(restic)
                        .readConfig()
                        .require("opening repository " + settings.repository());
                var catalog =
                        SnapshotCatalog.read(
                                restic, List.of(settings.volume()), request.get().wantedId());
                var listing = new SnapshotListing(plan.scope(), catalog.withoutFinishedUploads());
                host.session().report(work.id(), listing);
            }
            case FETCH -> fetch(restic, request.get().fetches());
            case NEW_REPOSITORY -> new RepositoryOpener(restic).open(plan, true);
            case EXPORT -> {
                Path files =
                        new SnapshotExport(restic, host.workloads(work.id(), programs))
                                .download(request.get().exports());
                host.volumes()
                        .exports()
                        .offer(work.id(), files, PICKUP_TIMEOUT, programs.deadline());
            }
        }
    }

    /// After the timeout, the backup continues and reports what is missing.
    private void awaitServices(Restic restic, BackupPlan plan)
            throws IOException, InterruptedException {
        Deadline deadline = restic.programs().within(SERVICE_TIMEOUT).deadline();
        boolean starting = plan.serviceStarting();
        if (starting) {
            log("waiting for the volume's service to start");
        }
        while (starting && deadline.pause(Duration.ofSeconds(1))) {
            starting = restic.leader().plan().serviceStarting();
        }
    }

    /// A new volume gets its identity shortly after its first task has started.
    private void awaitIdentities(BackupPlan plan) throws InterruptedException {
        Deadline.in(IDENTITY_TIMEOUT)
                .await(
                        Duration.ofSeconds(1),
                        () ->
                                host.volumes().list().volumes().stream()
                                        .noneMatch(each ->
                                                each.identity() == null
                                                        && plan.volumes().contains(each.name())));
    }

    void reportFailure(String error) throws InterruptedException {
        log(error);
        try {
            if (findBackup().isPresent()) {
                leader().report(new BackupEvent.Failed(host.clock().instant(), error));
            }
        } catch (IOException e) {
            log(BackupFailure.describe(e));
        }
    }

    private Optional<BackupSettings> findBackup() {
        return BackupJobMigration.apply(work.spec()).backup();
    }

    private BackupLeader leader() {
        return host.session().leaderOf(work.id());
    }

    private void log(String line) {
        host.log(work.id()).append(line);
    }

    private Map<String, String> environment(BackupSettings settings, Path scratch)
            throws IOException, InterruptedException {
        Path secrets = work.files().place(work).resolve("run/secrets");
        Path credentials = secrets.resolve(BackupSettings.CREDENTIALS);
        var environment =
                new HashMap<>(
                        Map.of(
                                "RESTIC_REPOSITORY",
                                settings.repository(),
                                "RESTIC_PASSWORD_FILE",
                                secrets.resolve(BackupSettings.PASSWORD).toString(),
                                "TMPDIR",
                                scratch.toString()));
        Stream.concat(
                        SecretReferences.resolve(
                                work.spec().container(), work.storedSecrets()::require)
                                .env()
                                .stream(),
                        Files.exists(credentials)
                                ? Files.readAllLines(credentials).stream()
                                : Stream.empty())
                .filter(line -> line.matches("[A-Za-z_]\\w*=[^\\x00]*"))
                .map(line -> line.split("=", 2))
                .forEach(pair -> environment.put(pair[0], pair[1]));
        environment.put("TZ", "UTC");
        return environment;
    }

    private List<VolumeSnapshot> backUp(Restic restic, String exclusion, Workloads workloads)
            throws IOException, InterruptedException {
        Semaphore turn = host.exclusions().computeIfAbsent(exclusion, _ -> new Semaphore(1, true));
        if (turn.availablePermits() == 0) {
            log("waiting for another backup of the same containers");
        }
        if (!turn.tryAcquire(
                restic.programs().deadline().left().toMillis(), TimeUnit.MILLISECONDS)) {
            throw new BackupFailure("timed out waiting for another backup of the same containers");
        }
        try {
            return new BackupRun(restic, restic.leader().plan(), workloads).run();
        } finally {
            turn.release();
        }
    }

    private void fetch(Restic restic, List<RepositoryRequest.Fetch> fetches)
            throws IOException, InterruptedException {
        for (RepositoryRequest.Fetch fetch : fetches) {
            String volume = fetch.volume();
            log(
                    "fetching snapshot "
                            + fetch.snapshot().shortId()
                            + " of "
                            + fetch.snapshot().volume());
            StagedCopy copy =
                    host.volumes().staging().stage(volume, fetch.identity(), fetch.labels());
            try {
                new SnapshotDownload(restic)
                        .into(
                                fetch.snapshot(),
                                volume,
                                Path.of(copy.directory()),
                                copy.freeBytes());
            } catch (IOException | InterruptedException e) {
                host.volumes().staging().discard(volume, fetch.identity());
                throw e;
            }
        }
        for (RepositoryRequest.Fetch fetch : fetches) {
            host.volumes().staging().seal(fetch.volume(), fetch.identity());
        }
    }
}
