package belt.agent.backup;

import belt.core.Deadline;
import belt.core.json.JsonObject;
import belt.model.setting.BackupSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;

/// Runs restic on one repository, and deals with the locks that it meets.
///
/// restic considers a lock stale if it has the local host name and its process is gone. Host names repeat between clusters, and process ids
/// after a reboot, so every task runs restic under a host name of its own.
///
/// @param programs with the repository and its credentials in the environment
/// @param owner this task's host name
record Restic(
        Programs programs,
        BackupSettings settings,
        String owner,
        BackupLeader leader,
        Consumer<String> log) {
    /// restic refreshes its lock every 5 minutes, and `unlock` removes every lock of this age.
    private static final Duration STALE = Duration.ofMinutes(30);

    private static final Duration NEARLY_STALE = Duration.ofMinutes(25);
    private static final int MAX_RETRY_MILLIS = 20_000;

    private record Lock(String owner, Instant time) {}

    interface Attempt {
        Programs.Result run() throws IOException, InterruptedException;
    }

    Restic within(Duration limit) {
        return using(programs.within(limit));
    }

    Restic using(Programs other) {
        return new Restic(other, settings, owner, leader, log);
    }

    /// A cache that survived a power loss may be damaged, so every run has its own.
    Path cache() {
        return programs.scratch().resolve("cache").resolve(settings.volume());
    }

    Programs.Result run(String... arguments) throws IOException, InterruptedException {
        return run(programs.scratch(), List.of(arguments));
    }

    Programs.Result run(Path directory, List<String> arguments)
            throws IOException, InterruptedException {
        return programs.runInVolume(directory, command(owner, List.of(), arguments));
    }

    Programs.Result runToFile(Path output, String... arguments)
            throws IOException, InterruptedException {
        return programs.run(
                programs.scratch(),
                command(owner, List.of(), List.of(arguments)),
                ProcessBuilder.Redirect.to(output.toFile()));
    }

    private List<String> command(String host, List<String> namespaces, List<String> arguments) {
        var command =
                new ArrayList<>(
                        List.of("unshare", "--uts", "--mount-proc", "--propagation", "slave"));
        command.addAll(namespaces);
        command.addAll(
                List.of(
                        "sh",
                        "-c",
                        "printf %s \"$0\" >/proc/sys/kernel/hostname && exec restic \"$@\"",
                        host));
        command.addAll(arguments);
        command.addAll(List.of("--cache-dir", cache().toString()));
        return command;
    }

    static boolean isLocked(Programs.Result result) {
        return !result.succeeded() && result.err().contains("repository is already locked");
    }

    /// Repeats a command while the repository is locked, up to the job's deadline.
    Programs.Result runWhenUnlocked(Path directory, List<String> arguments)
            throws IOException, InterruptedException {
        return runWhenUnlocked(directory, arguments, programs.deadline());
    }

    /// No other command of this task may be running.
    Programs.Result runWhenUnlocked(Path directory, List<String> arguments, Deadline patience)
            throws IOException, InterruptedException {
        return runWhenUnlocked(() -> run(directory, arguments), patience);
    }

    Programs.Result runWhenUnlocked(Attempt command, Deadline patience)
            throws IOException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            Programs.Result result = command.run();
            if (!isLocked(result) || patience.passed()) {
                return result;
            }
            if (attempt == 1) {
                log.accept(
                        "waiting: "
                                + result.err()
                                        .lines()
                                        .filter(line ->
                                                line.contains("locked by")
                                                        || line.contains("locked exclusively"))
                                        .findFirst()
                                        .orElse("the repository is locked"));
            }
            removeDeadLocks();
            // Two jobs that lock at the same moment both fail, so they must not retry in step.
            patience.pause(
                    Duration.ofMillis(
                            ThreadLocalRandom.current()
                                    .nextInt(Math.min(MAX_RETRY_MILLIS, 1000 * attempt))));
        }
    }

    private void removeDeadLocks() throws IOException, InterruptedException {
        List<Lock> locks = locks();
        var running =
                new HashMap<>(leader.running(locks.stream().map(Lock::owner).distinct().toList()));
        running.put(owner, false);
        Instant now = programs.clock().instant();
        if (locks.stream()
                .anyMatch(lock ->
                        running.getOrDefault(lock.owner(), false)
                                && lock.time().plus(NEARLY_STALE).isBefore(now))) {
            return; // unlock would also remove the lock of a frozen task, which may continue
        }
        for (Lock lock : locks) {
            boolean ended = !running.getOrDefault(lock.owner(), true);
            if (ended || lock.time().plus(STALE).isBefore(now)) {
                log.accept("removing the stale lock of " + lock.owner());
                // restic probes the lock's process with SIGHUP; the PID namespace hides the node's.
                programs.run(
                        programs.scratch(),
                        command(
                                ended ? lock.owner() : owner,
                                List.of("--pid", "--fork"),
                                List.of("unlock")));
            }
        }
    }

    private List<Lock> locks() throws IOException, InterruptedException {
        var locks = new ArrayList<Lock>();
        for (String id : run("list", "locks", "--no-lock", "-q").out().lines().toList()) {
            // restic keeps retrying if the lock has just been released.
            Programs.Result result =
                    within(Duration.ofSeconds(20)).run("cat", "lock", id, "--no-lock", "-q");
            if (result.succeeded()) {
                JsonObject lock = JsonObject.parse(result.out());
                locks.add(new Lock(lock.text("hostname"), lock.time("time")));
            }
        }
        return locks;
    }
}
