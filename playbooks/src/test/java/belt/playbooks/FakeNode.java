package belt.playbooks;

import belt.core.BeltException;
import belt.core.Sha256;
import belt.core.ShellWords;
import belt.core.StopRequest;
import belt.playbooks.connection.AnsibleFacts;
import belt.playbooks.connection.NodeConnection;
import belt.provision.ssh.ExecResult;
import belt.provision.ssh.RemoteCommand;
import belt.provision.ssh.connect.SshTarget;
import belt.provision.step.Step;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A Debian host in memory with files and packages. Other commands return what the test set, or do nothing and succeed.
public final class FakeNode implements NodeConnection {
    private static final String FROM_INPUT = "eval \"$(cat)\"";
    private static final Pattern STAT_SCRIPT =
            Pattern.compile("^set -- (.+)\n(?s:.*); do\nif \\[ -L");
    private static final Pattern EXISTS = Pattern.compile("^\\[ -e (\\S+) ] && echo y$");
    private static final Pattern CONTENT = Pattern.compile("^base64 <(\\S+)$");
    private static final Pattern PACKAGES = Pattern.compile("(?m)^query_packages (.*)");
    private static final Pattern INSTALL = Pattern.compile("(install|remove the packages) (.*)");
    private static final Pattern CHANGE = Pattern.compile("^(chmod|chown) (\\S+) (\\S+)$");

    /// A file system entry.
    ///
    /// @param kind `file`, `folder` or `link`
    /// @param text a file's content, a link's target
    public record Entry(String kind, int mode, String owner, String text) {
        String seen() {
            String detail = kind.equals("file") ? Sha256.ofText(text) : text;
            return kind
                    + " "
                    + (kind.equals("link") ? "0022" : Integer.toOctalString(mode))
                    + " "
                    + owner
                    + " "
                    + detail;
        }
    }

    public final Map<String, Entry> files = new TreeMap<>();
    final TreeSet<String> packages = new TreeSet<>();

    /// Commands of tasks and scripts of steps, in order.
    final List<String> ran = new ArrayList<>();

    /// How long each command of a task may take.
    final List<Duration> limits = new ArrayList<>();

    private final SshTarget target;
    private final Map<String, ExecResult> answers = new LinkedHashMap<>();

    public FakeNode(String name, String user) {
        target = SshTarget.of(name, "127.0.0.1", 22, user);
    }

    /// Sets the answer to scripts that match a regular expression.
    FakeNode answers(String pattern, int exit, String stdout, String stderr) {
        answers.put(pattern, new ExecResult(exit, null, stdout, stderr, Duration.ZERO));
        return this;
    }

    @Override
    public SshTarget target() {
        return target;
    }

    @Override
    public AnsibleFacts facts() {
        return new AnsibleFacts(
                Map.of("ID", "debian", "VERSION_ID", "12"),
                target.node() + "-host",
                "x86_64",
                "6.1.0",
                1 << 20,
                2,
                true,
                "apt-get");
    }

    @Override
    public synchronized ExecResult run(RemoteCommand command) {
        String script = script(command);
        String known = look(script);
        if (known != null) {
            return new ExecResult(0, null, known, "", Duration.ZERO);
        }
        ran.add((command.asRoot() ? "# " : "$ ") + script);
        limits.add(command.limit().time());
        return answer(script);
    }

    @Override
    public synchronized ExecResult look(RemoteCommand command) {
        return run(command);
    }

    /// As if the script had been an argument.
    private static String script(RemoteCommand command) {
        InputStream input = command.stdin();
        if (input == null || !command.script().contains(FROM_INPUT)) {
            return command.script();
        }
        try {
            var read = new String(input.readAllBytes(), StandardCharsets.UTF_8);
            return command.script()
                    .replace(ShellWords.quote(FROM_INPUT), ShellWords.quote(read))
                    .replace(FROM_INPUT, read);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private ExecResult answer(String script) {
        return answers.entrySet().stream()
                .filter(each -> Pattern.compile(each.getKey()).matcher(script).find())
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(new ExecResult(0, null, "", "", Duration.ZERO));
    }

    /// The output of the modules' scripts that read files and packages; null for other scripts.
    private @Nullable String look(String script) {
        Matcher look = STAT_SCRIPT.matcher(script);
        if (look.find()) {
            return List.of(look.group(1).split(" ")).stream()
                    .map(path -> files.get(path.replaceFirst("/\\.$", "")))
                    .map(there -> there == null ? "none 0022 -\n" : there.seen() + "\n")
                    .collect(Collectors.joining());
        }
        Matcher exists = EXISTS.matcher(script);
        if (exists.find()) {
            return files.containsKey(exists.group(1)) ? "y\n" : "";
        }
        Matcher content = CONTENT.matcher(script);
        if (content.find()) {
            byte[] bytes = require(content.group(1)).text().getBytes(StandardCharsets.UTF_8);
            return Base64.getMimeEncoder().encodeToString(bytes) + "\n";
        }
        Matcher asked = PACKAGES.matcher(script);
        return asked.find()
                ? List.of(asked.group(1).split(" ")).stream()
                        .filter(packages::contains)
                        .map(name -> name + "\n")
                        .collect(Collectors.joining("", "", ",\n"))
                : null;
    }

    private Entry require(String path) {
        Entry there = files.get(path);
        if (there == null) {
            throw new AssertionError("there is no " + path);
        }
        return there;
    }

    @Override
    public synchronized void carryOut(List<Step> steps, StopRequest stop)
            throws InterruptedException {
        for (Step step : steps) {
            stop.check();
            carryOut(step);
        }
    }

    @Override
    public synchronized void await(Duration limit, StopRequest stop) {
        ran.add("* wait for the connection, " + limit.toSeconds() + " s");
    }

    @Override
    public synchronized void reboot(Duration limit, StopRequest stop) {
        ran.add("* reboot within " + limit.toSeconds() + " s");
    }

    private void carryOut(Step step) {
        switch (step) {
            case Step.WriteFile(var path, var content, var mode) ->
                    files.put(path, new Entry("file", mode, "root:root", content));
            case Step.SendFile(var source, var path, var mode, _) ->
                    files.put(path, new Entry("file", mode, "root:root", read(source)));
            case Step.Directory(var path, var mode) ->
                    files.put(path, new Entry("folder", mode, "root:root", ""));
            case Step.Link(var path, var to) -> files.put(path, new Entry("link", 0777, "-", to));
            case Step.Remove(var paths) -> files.keySet().removeAll(paths);
            case Step.Exec exec -> script(exec);
            default -> ran.add("* " + step.summary());
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void script(Step.Exec exec) {
        Matcher install = INSTALL.matcher(exec.purpose());
        if (install.matches()) {
            List<String> names = List.of(install.group(2).split(", "));
            if (install.group(1).equals("install")) {
                packages.addAll(names);
            } else {
                names.forEach(packages::remove);
            }
        }
        Matcher change = CHANGE.matcher(exec.script());
        if (change.find()) {
            Entry before = require(change.group(3));
            boolean mode = change.group(1).equals("chmod");
            files.put(
                    change.group(3),
                    new Entry(
                            before.kind(),
                            mode ? Integer.parseInt(change.group(2), 8) : before.mode(),
                            mode ? before.owner() : change.group(2),
                            before.text()));
            return;
        }
        ran.add("# " + exec.script());
        ExecResult result = answer(exec.script());
        if (!result.ok()) {
            throw new BeltException.OperationFailed(
                    PlaybookProblem.TASK_FAILED,
                    target.node() + ": cannot " + exec.purpose() + ": " + result.describe());
        }
    }
}
