package belt.playbooks;

import static belt.core.ShellWords.quote;

import belt.core.ShellWords;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Modules that run what the playbook's author wrote.
final class CommandModules {
    private CommandModules() {}

    static ModulePlan command(Arguments args, NodeProbe probe) throws InterruptedException {
        if (isDone(args, probe)) {
            return ModulePlan.NOTHING;
        }
        String line = line(args);
        return new ModulePlan.Command(
                "run " + args.find("cmd").orElse(line).lines().findFirst().orElse(""),
                folder(args) + withInput(args, line),
                Optional.empty());
    }

    /// `printf` is part of the shell, so the text is in no process list.
    private static String withInput(Arguments args, String line) {
        String end = args.flag("stdin_add_newline").orElse(true) ? "\n" : "";
        return args.find("stdin")
                .map(text -> "printf %s " + quote(text + end) + " | {\n" + line + "\n}")
                .orElse(line);
    }

    private static String folder(Arguments args) {
        return args.find("chdir").map(d -> "cd " + quote(d) + " || exit\n").orElse("");
    }

    /// A script of the operator, sent to the node for this one run.
    static ModulePlan script(Arguments args, NodeProbe probe, SearchPath searched)
            throws InterruptedException {
        if (isDone(args, probe)) {
            return new ModulePlan.Skip("creates or removes says that it is done");
        }
        List<String> words =
                ShellWords.splitAsPython(
                        args.require("cmd"),
                        () -> args.wrong("cmd", "has a quote that is not closed"));
        Path file = searched.require(args, "files", words.getFirst());
        String start =
                args.find("executable").map(program -> program + " ").orElse("")
                        + "\"$t\""
                        + words.stream()
                                .skip(1)
                                .map(w -> " " + quote(w))
                                .collect(Collectors.joining());
        String script =
                "t=$(mktemp) || exit\ntrap 'rm -f \"$t\"' EXIT\ncat >\"$t\" && chmod 700 \"$t\" || exit\n"
                        + folder(args)
                        + start
                        + " </dev/null\n";
        return new ModulePlan.Command("run " + args.require("cmd"), script, Optional.of(file));
    }

    /// Whether `creates` or `removes` say that nothing is to be done.
    private static boolean isDone(Arguments args, NodeProbe probe) throws InterruptedException {
        Optional<String> creates = args.find("creates");
        Optional<String> removes = args.find("removes");
        for (String path : List.of(creates.orElse(""), removes.orElse(""))) {
            if (path.matches(".*[*?\\[].*")) {
                throw args.task()
                        .place()
                        .wrong(
                                PlaybookProblem.NOT_SUPPORTED,
                                "a pattern in creates or removes is not supported by belt");
            }
        }
        return creates.isPresent() && exists(probe, creates.get())
                || removes.isPresent() && !exists(probe, removes.get());
    }

    /// `command` starts a program without a shell: variables, pipes and wildcards have no meaning.
    private static String line(Arguments args) {
        List<String> argv = args.list("argv");
        Optional<String> text = args.find("cmd");
        if (text.isPresent() == !argv.isEmpty()) {
            throw args.wrong("cmd", "and argv: exactly one of them is needed");
        }
        if (args.task().module() != ModuleKind.COMMAND) {
            return args.find("executable")
                    .map(shell -> "exec " + quote(shell) + " -c " + quote(text.orElseThrow()))
                    .orElse(text.orElseThrow());
        }
        List<String> words =
                text.isPresent()
                        ? ShellWords.splitAsPython(
                                text.get(),
                                () -> args.wrong("cmd", "has a quote that is not closed"))
                        : argv;
        if (words.isEmpty()) {
            throw args.wrong("cmd", "is empty");
        }
        return words.stream().map(w -> quote(w)).collect(Collectors.joining(" "));
    }

    private static boolean exists(NodeProbe probe, String path) throws InterruptedException {
        return probe.look("[ -e " + quote(path) + " ] && echo y").equals("y");
    }
}
