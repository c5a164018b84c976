package belt.agent.exec;

import belt.agent.problem.AgentProblem;
import belt.agent.task.TaskTemplate;
import belt.agent.task.TaskWork;
import belt.core.BeltException;
import belt.core.shell.ShellScript;
import belt.linux.CgroupLimits;
import belt.linux.NetNamespace;
import belt.model.ContainerSpec;
import belt.model.FileKind;
import belt.model.Resources;
import belt.model.SecretValues;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// How a task's process is started: its arguments, environment, and the three small scripts that start it. Pure
/// functions.
///
/// * `run`, in the host's namespaces: enters the control group, records its own pid and start time, execs `unshare`.
/// * `init`, the first process of the new namespaces: sets the host name, waits for the program, records its exit
///   status.
/// * `program`: records its pid, sets folder and user, execs the program. It is not the first process of its namespace,
///   so that signals have their usual effect.
final class ExecPlan {
    private static final String PATH =
            "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    /// Where a process finds its secrets and configs: it sees the node's files, none of which may be hidden by a mount.
    private static final String FILES = "/run/belt-files";

    private static final String SECRETS = "/run/secrets";

    private final TaskWork work;
    private final ContainerSpec spec;

    /// For checks, whose errors must not contain a stored secret.
    ExecPlan(TaskWork work) {
        this.work = work;
        this.spec = new TaskTemplate(work).filledSpec();
    }

    ExecPlan(TaskWork work, SecretValues stored) {
        this.work = work;
        this.spec = new TaskTemplate(work).filledSpec(stored);
    }

    /// The program and its arguments.
    ///
    /// @throws BeltException.InvalidInput if the service names no program
    List<String> arguments() {
        var arguments = new ArrayList<>(spec.command());
        arguments.addAll(spec.args());
        if (arguments.isEmpty()) {
            throw new BeltException.InvalidInput(
                    AgentProblem.EXEC_MISSING,
                    "service "
                            + work.spec().name()
                            + " runs as a process but specifies no command");
        }
        return arguments;
    }

    /// @throws BeltException.NotFound if the program is not on this node
    void requireProgram() {
        String program = arguments().getFirst();
        boolean found =
                program.contains("/")
                        ? Files.isExecutable(Path.of("/").resolve(folder()).resolve(program))
                        : List.of(environment(Map.of()).getOrDefault("PATH", PATH).split(":"))
                                .stream()
                                .filter(folder -> !folder.isEmpty())
                                .anyMatch(folder -> Files.isExecutable(Path.of(folder, program)));
        if (!found) {
            throw new BeltException.NotFound(
                    AgentProblem.EXEC_MISSING,
                    "exec: \""
                            + program
                            + "\": executable file not found on node "
                            + work.node().hostname());
        }
    }

    private String folder() {
        return spec.dir().isEmpty() ? "/" : spec.dir();
    }

    /// The complete environment of the process; nothing is inherited from beltd. Variables common to containers and
    /// processes come with the filled-in spec.
    Map<String, String> environment(Map<String, String> ports) {
        var environment = new LinkedHashMap<String, String>();
        environment.put("PATH", PATH);
        environment.put("HOME", spec.user().isEmpty() ? "/root" : "/");
        environment.put("BELT_SERVICE_NAME", work.spec().name());
        environment.put("BELT_TASK_ID", work.id().value());
        environment.put("BELT_TASK_SLOT", work.slot());
        environment.put("BELT_NODE_ID", work.node().id().value());
        environment.put("BELT_NODE_HOSTNAME", work.node().hostname());
        environment.put("BELT_NODE_ADDRESS", work.node().address());
        if (work.hasFiles()) {
            environment.put("BELT_FILES", FILES);
        }
        environment.putAll(ports);
        for (String entry : spec.env()) {
            int equals = entry.indexOf('=');
            if (equals > 0) {
                environment.put(entry.substring(0, equals), entry.substring(equals + 1));
            }
        }
        return environment;
    }

    CgroupLimits limits() {
        Resources limits = work.spec().task().limits();
        return new CgroupLimits(
                limits.memoryBytes(), limits.nanoCpus() / 1_000_000, Math.max(0, limits.pids()));
    }

    /// @param groups the control group's folder in each hierarchy
    /// @param network its network namespace; null = the node's
    String runScript(Path folder, List<Path> groups, @Nullable NetNamespace network) {
        return ShellScript.load(ExecPlan.class, "run-task.sh")
                .with("PATH", PATH)
                .with("belt_pid_file", folder.resolve(ExecFolder.PID).toString())
                .with("belt_init", folder.resolve(ExecFolder.INIT).toString())
                .with("belt_network", network == null ? "" : network.file().toString())
                .withArguments(groups.stream().map(Path::toString).toList())
                .text();
    }

    /// @param files the folder of its secrets and configs; null if it has none
    /// @param ownNetwork whether it uses the name servers of {@link ExecFolder#RESOLVER}
    String initScript(Path folder, @Nullable Path files, boolean ownNetwork) {
        String hostname = spec.hostname().isEmpty() ? work.node().hostname() : spec.hostname();
        return ShellScript.load(ExecPlan.class, "init-task.sh")
                .with("belt_hostname", hostname)
                .with(
                        "belt_resolver",
                        ownNetwork ? folder.resolve(ExecFolder.RESOLVER).toString() : "")
                .with("belt_program", folder.resolve(ExecFolder.PROGRAM).toString())
                .with("belt_exit_file", folder.resolve(ExecFolder.EXIT).toString())
                .withArguments(files == null ? List.of() : mounts(files))
                .text();
    }

    /// Pairs of source and target. The mounts are visible only to the task.
    private List<String> mounts(Path files) {
        var pairs = new ArrayList<>(List.of(files.toString(), FILES));
        boolean usual =
                spec.secrets().stream()
                        .anyMatch(each ->
                                FileKind.SECRET.path(each.target()).startsWith(SECRETS + "/"));
        if (usual) {
            pairs.addAll(List.of(files.resolve(SECRETS.substring(1)).toString(), SECRETS));
        }
        return pairs;
    }

    String programScript(Path folder) {
        String[] names = spec.user().split(":", 2);
        return ShellScript.load(ExecPlan.class, "start-program.sh")
                .with("belt_directory", folder())
                .with("belt_switch_user", !spec.user().isEmpty())
                .with("belt_user", names[0])
                .with("belt_group", names.length > 1 ? names[1] : "")
                .with("belt_pid_file", folder.resolve(ExecFolder.CHILD).toString())
                .withArguments(arguments())
                .text();
    }
}
