package belt.playbooks.module.system;

import static belt.core.ShellWords.quote;

import belt.playbooks.module.ModulePlan;
import belt.playbooks.module.NodePath;
import belt.playbooks.module.NodeProbe;
import belt.playbooks.module.TextDiff;
import belt.playbooks.task.Arguments;
import belt.provision.step.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The module `cron`: a job below a comment with its name, in the form that Ansible writes and finds again.
public final class CronModule {
    private static final Duration SHORT = Duration.ofSeconds(20);

    private CronModule() {}

    public static ModulePlan plan(Arguments args, NodeProbe probe) throws InterruptedException {
        String name = args.require("name");
        boolean present = args.choice("state", "present").equals("present");
        Optional<String> file =
                args.find("cron_file").map(f -> f.startsWith("/") ? f : "/etc/cron.d/" + f);
        String user = args.find("user").orElse("root");
        boolean variable = args.flag("env").orElse(false);
        Optional<String> job =
                !present
                        ? Optional.empty()
                        : Optional.of(
                                variable
                                        ? name + "=\"" + args.require("job") + "\""
                                        : job(args, file.isPresent(), user));
        UnaryOperator<String> edit =
                text -> variable ? variable(text, name, job) : changed(text, name, job);
        if (file.isPresent()) {
            NodePath there = NodePath.look(file.get(), probe);
            String before = there.text(args, probe);
            String after = edit.apply(before);
            Map<String, @Nullable Object> rights = new LinkedHashMap<>();
            return after.equals(before)
                    ? ModulePlan.NOTHING
                    : there.write(args.with(rights, args.creator()), probe, after);
        }
        // between markers: the output is stripped, and a job may end in a blank
        String printed =
                probe.look("printf '<'; crontab -l -u " + quote(user) + " 2>/dev/null; printf '>'");
        String table = printed.substring(1, printed.length() - 1);
        String after = edit.apply(table);
        if (after.equals(table)) {
            return ModulePlan.NOTHING;
        }
        String what =
                (present ? "write" : "remove")
                        + (variable ? " the variable " : " the job ")
                        + "'"
                        + name
                        + "' of "
                        + user;
        String script = "printf %s " + quote(after) + " | crontab -u " + quote(user) + " -";
        ModulePlan.Steps plan = new ModulePlan.Steps(List.of(new Step.Exec(what, script, SHORT)));
        return args.diff()
                ? plan.with(new TextDiff("crontab of " + user, table, after).lines())
                : plan;
    }

    private static String job(Arguments args, boolean inFile, String user) {
        String command = args.require("job").replaceAll("^[\\r\\n]+|[\\r\\n]+$", "");
        String account = inFile ? user + " " : "";
        String off = args.flag("disabled").orElse(false) ? "#" : "";
        Optional<String> special = args.find("special_time");
        if (special.isPresent()) {
            return off + "@" + args.choice("special_time", "") + " " + account + command;
        }
        var times = new ArrayList<String>();
        for (String field : List.of("minute", "hour", "day", "month", "weekday")) {
            times.add(args.find(field).orElse("*"));
        }
        return off + String.join(" ", times) + " " + account + command;
    }

    /// A new variable is the first line: it holds for the jobs below it.
    private static String variable(String table, String name, Optional<String> line) {
        List<String> lines = new ArrayList<>(table.lines().toList());
        int at =
                IntStream.range(0, lines.size())
                        .filter(i -> lines.get(i).startsWith(name + "="))
                        .findFirst()
                        .orElse(-1);
        if (at >= 0) {
            lines.remove(at);
        }
        line.ifPresent(text -> lines.add(Math.max(at, 0), text));
        return lines.isEmpty() ? "" : String.join("\n", lines) + "\n";
    }

    /// @param job its line; empty to remove it
    private static String changed(String table, String name, Optional<String> job) {
        String comment = "#Ansible: " + name;
        List<String> lines = new ArrayList<>(table.lines().toList());
        int at = lines.indexOf(comment);
        if (at >= 0) {
            lines.subList(at, Math.min(lines.size(), at + 2)).clear();
        }
        job.ifPresent(line -> lines.addAll(at < 0 ? lines.size() : at, List.of(comment, line)));
        return lines.isEmpty() ? "" : String.join("\n", lines) + "\n";
    }
}
