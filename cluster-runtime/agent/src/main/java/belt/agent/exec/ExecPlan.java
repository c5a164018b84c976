package belt.agent.exec;

import belt.agent.problem.AgentProblem;
import belt.agent.task.TaskTemplate;
import belt.agent.task.TaskWork;
import belt.core.BeltException;
import belt.core.ShellWords;
import belt.linux.CgroupLimits;
import belt.linux.NetNamespace;
import belt.model.ContainerSpec;
import belt.model.FileKind;
import belt.model.Resources;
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

    ExecPlan(TaskWork work) {
        this.work = work;
        this.spec = new TaskTemplate(work).filledSpec();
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
                    "service " + work.spec().name() + " runs as a process and names no command");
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
        var text = new StringBuilder("PATH=").append(PATH).append('\n');
        text.append("cd /\n");
        // beltd is shielded from the OOM killer, which its children inherit
        text.append("echo 0 2>/dev/null > /proc/$$/oom_score_adj\n");
        for (Path group : groups) {
            text.append("echo $$ > ")
                    .append(ShellWords.quote(group.resolve("cgroup.procs").toString()))
                    .append(" || exit 125\n");
        }
        return text.append("read -r stat < /proc/$$/stat\n")
                .append("read -r boot < /proc/sys/kernel/random/boot_id\n")
                .append("set -- $stat\n")
                .append(note(folder, ExecFolder.PID, "\"$1 ${22} $boot\""))
                .append("exec ")
                .append(
                        network == null
                                ? ""
                                : "nsenter --net="
                                        + ShellWords.quote(network.file().toString())
                                        + " ")
                .append("unshare --mount --uts --ipc --pid --fork --kill-child --mount-proc ")
                .append("sh ")
                .append(ShellWords.quote(folder.resolve(ExecFolder.INIT).toString()))
                .append('\n')
                .toString();
    }

    /// @param files the folder of its secrets and configs; null if it has none
    /// @param ownNetwork whether it uses the name servers of {@link ExecFolder#RESOLVER}
    String initScript(Path folder, @Nullable Path files, boolean ownNetwork) {
        String hostname = spec.hostname().isEmpty() ? work.node().hostname() : spec.hostname();
        return "echo "
                + ShellWords.quote(hostname)
                + " > /proc/sys/kernel/hostname\n"
                // the new /proc is writable where the host's was mounted read-only
                + "mount --bind /proc/sys /proc/sys && mount -o remount,bind,ro /proc/sys\n"
                + (ownNetwork ? resolver(folder) : "")
                + (files == null ? "" : mounts(folder, files))
                + "sh "
                + ShellWords.quote(folder.resolve(ExecFolder.PROGRAM).toString())
                + "\ncode=$?\n"
                + note(folder, ExecFolder.EXIT, "$code")
                + "exit $code\n";
    }

    /// Visible to this process only.
    private static String resolver(Path folder) {
        return "[ -e /etc/resolv.conf ] || : > /etc/resolv.conf\nmount --bind "
                + ShellWords.quote(folder.resolve(ExecFolder.RESOLVER).toString())
                + " /etc/resolv.conf"
                + orEnd(folder);
    }

    private static String orEnd(Path folder) {
        return " || {\n" + note(folder, ExecFolder.EXIT, "125") + "exit 125\n}\n";
    }

    private String mounts(Path folder, Path files) {
        String text = mount(files, FILES);
        boolean usual =
                spec.secrets().stream()
                        .anyMatch(each ->
                                FileKind.SECRET.path(each.target()).startsWith(SECRETS + "/"));
        if (usual) {
            text += " && " + mount(files.resolve(SECRETS.substring(1)), SECRETS);
        }
        return text + orEnd(folder);
    }

    /// Visible to this process only; the node sees just the empty folder.
    private static String mount(Path from, String to) {
        return "mkdir -p %2$s && mount --bind %1$s %2$s && mount -o remount,bind,ro %2$s"
                .formatted(ShellWords.quote(from.toString()), to);
    }

    String programScript(Path folder) {
        var text = new StringBuilder();
        text.append("cd ").append(ShellWords.quote(folder())).append(" || exit 126\n");
        text.append("set -- ").append(ShellWords.join(arguments())).append('\n');
        if (!spec.user().isEmpty()) {
            String[] names = spec.user().split(":", 2);
            text.append("u=").append(ShellWords.quote(names[0])).append('\n');
            text.append("g=").append(ShellWords.quote(names.length > 1 ? names[1] : ""));
            text.append(
                    """

                    if id "$u" >/dev/null 2>&1; then
                      set -- setpriv --reuid "$u" --regid "${g:-$(id -g "$u")}" --init-groups -- "$@"
                    else
                      set -- setpriv --reuid "$u" --regid "${g:-$u}" --clear-groups -- "$@"
                    fi
                    """);
        }
        // beltd may have been started with ignored signals, which children inherit
        text.append(
                "env --default-signal true 2>/dev/null && set -- env --default-signal \"$@\"\n");
        text.append(note(folder, ExecFolder.CHILD, "$$"));
        return text.append("unset u g\nexec \"$@\"\n").toString();
    }

    /// Writes a small file atomically.
    private static String note(Path folder, String name, String value) {
        String file = ShellWords.quote(folder.resolve(name).toString());
        return "echo " + value + " > " + file + ".new && mv " + file + ".new " + file + "\n";
    }
}
