package belt.playbooks.module;

import belt.core.BeltException;
import belt.playbooks.PlaybookProblem;
import belt.playbooks.connection.Actor;
import belt.playbooks.connection.NodeConnection;
import belt.playbooks.task.Arguments;
import belt.provision.ssh.ExecResult;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Fits a module's arguments to the account that it runs as: the home folder for `~` in paths, and the owner of new
/// files.
public record AccountPaths(NodeConnection node, Actor actor) {
    private static final Pattern HOME =
            Pattern.compile("(~[\\w.-]*|\\$HOME|\\$\\{HOME})(/.*)?", Pattern.DOTALL);
    private static final Set<String> PATHS =
            Set.of("path", "paths", "dest", "chdir", "creates", "removes");

    public Arguments fit(Arguments args) throws InterruptedException {
        Map<String, @Nullable Object> values = new LinkedHashMap<>(args.values());
        for (Map.Entry<String, @Nullable Object> each : values.entrySet()) {
            if (isPathOnNode(args, each.getKey())) {
                each.setValue(expanded(each.getValue()));
            }
        }
        boolean own = args.task().module().writesFiles() && !actor.isRoot();
        return args.with(values, own ? printed("echo \"$(id -un):$(id -gn)\"") : Arguments.ROOT);
    }

    private static boolean isPathOnNode(Arguments args, String key) {
        return switch (args.task().module()) {
            case SET_FACT, ADD_HOST -> false;
            case PIP -> key.matches("chdir|requirements|virtualenv|executable");
            case FETCH, SLURP -> key.equals("src");
            case FILE -> key.equals("src") || key.equals("path");
            default ->
                    PATHS.contains(key)
                            || key.equals("src") && args.flag("remote_src").orElse(false);
        };
    }

    private @Nullable Object expanded(@Nullable Object value) throws InterruptedException {
        if (value instanceof List<?> paths) {
            var all = new ArrayList<@Nullable Object>();
            for (Object path : paths) {
                all.add(expanded(path));
            }
            return all;
        }
        Matcher home = HOME.matcher(String.valueOf(value));
        if (!home.matches()) {
            return value;
        }
        String start = home.group(1);
        return printed("printf %s " + (start.startsWith("~") ? start : "\"$HOME\""))
                + Objects.requireNonNullElse(home.group(2), "");
    }

    private String printed(String script) throws InterruptedException {
        ExecResult done = node.run(actor.command(script));
        if (!done.ok()) {
            throw new BeltException.OperationFailed(
                            PlaybookProblem.TASK_FAILED,
                            "cannot run commands as "
                                    + actor.user().orElse(node.target().user())
                                    + ": "
                                    + done.describe())
                    .withDetail(String.join("\n", done.lastLines(3)));
        }
        return done.stdout().strip();
    }
}
