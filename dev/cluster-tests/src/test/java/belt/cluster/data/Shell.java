package belt.cluster.data;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Runs the operator's commands in the cluster's directory, and keeps their output for the report of a failure. Used by one thread.
final class Shell {
    /// A started command.
    record Job(String command, Process process, Path log) {
        String output() throws IOException {
            return new String(Files.readAllBytes(log), StandardCharsets.UTF_8).strip();
        }
    }

    final Path directory;
    final Path resources;
    final Checks checks = new Checks();
    private final Map<String, String> environment = new HashMap<>();
    private final List<Job> jobs = new ArrayList<>();

    Shell(Path clone, Path belt, Path directory) {
        this.directory = directory;
        resources = clone.resolve("dev/cluster-tests/src/test/resources/belt/cluster/data");
        export("CLONE", clone.toString());
        export("BELT", belt.toString());
        export("RESOURCES", resources.toString());
        export("BELT_NO_BUILD", "1");
        export("BELT_BACKUP_PASSPHRASE", "file:" + directory.resolve("password.txt"));
        for (String name : List.of("XDG_STATE_HOME", "XDG_CONFIG_HOME", "DOCKER_CONFIG")) {
            export(name, directory.resolve(name).toString());
        }
    }

    void export(String name, String value) {
        environment.put(name, value);
    }

    /// Starts a simple command, in which `belt` is the one under test.
    Job start(String command) throws IOException {
        Path log = Files.createTempFile(directory, "command", ".log");
        var builder =
                new ProcessBuilder(
                                "sh",
                                "-c",
                                "exec " + command.replaceFirst("^belt ", "\"\\$BELT\" "))
                        .directory(directory.toFile())
                        .redirectInput(new File("/dev/null"))
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile());
        builder.environment()
                .keySet()
                .removeIf(name -> name.matches("(DOCKER|BELT|RESTIC)_.*|PG.*"));
        builder.environment().putAll(environment);
        jobs.add(new Job(command, builder.start(), log));
        return jobs.getLast();
    }

    /// @return the exit code
    int await(Job job) throws Exception {
        checks.await(
                "'" + job.command() + "' ends", () -> job.process().waitFor(Duration.ofSeconds(2)));
        return job.process().exitValue();
    }

    /// Runs a command that must succeed, and returns its output.
    String run(String command) throws Exception {
        Job job = start(command);
        int code = await(job);
        Checks.require(code == 0, "'" + command + "' exited with " + code);
        return job.output();
    }

    /// The commands since the last {@link #reset}, with their output.
    String transcript() throws IOException {
        var text = new StringBuilder();
        for (Job job : jobs) {
            text.append("$ ").append(job.command()).append('\n').append(job.output().indent(2));
        }
        return text.toString();
    }

    /// Kills the commands that still run, and begins a new transcript.
    void reset() throws InterruptedException {
        for (Job job : jobs) {
            job.process().destroyForcibly().waitFor();
        }
        jobs.clear();
    }
}
