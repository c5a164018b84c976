package belt.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import belt.cli.Belt;
import belt.cli.term.Io;
import belt.cli.term.Terminals;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One sequence's project directories, and the two tools that run in them. belt has two checkouts. Compose has one, because belt's
/// checkouts must behave like a single directory ({@link ComposeDifference#CHECKOUTS}).
final class SequenceTools {
    /// @param ownEdits the container paths of files whose latest version is only in this checkout
    private record Checkout(Path parent, Set<String> ownEdits) {}

    private final Terminal terminal;
    private final Path work;
    private List<Checkout> checkouts; // the current one is first
    private boolean built;
    private String directory;

    SequenceTools(Terminal terminal, int seed) {
        this.terminal = terminal;
        work = terminal.operator().folder();
        checkouts =
                Stream.of("belt/laptop", "belt/ci")
                        .map(name -> new Checkout(work.resolve(name), new HashSet<>()))
                        .toList();
        directory = "seed" + seed;
    }

    static String script(String commands) {
        return "WORK=$PWD; " + commands;
    }

    List<SequenceMachine> reference() {
        return List.of(new SequenceMachine(work, "reference"));
    }

    List<SequenceMachine> nodes() {
        return List.of(new SequenceMachine(work, "node1"), new SequenceMachine(work, "node2"));
    }

    void shell(String commands) {
        terminal.ok(script(commands));
    }

    /// The variables make builds reproducible, so that `--build` replaces a container only if its sources have changed.
    Operator.Result compose(List<String> arguments) throws IOException {
        String words =
                arguments.stream()
                        .map(word ->
                                word.matches("up|run")
                                        ? word + " --build"
                                        : "'" + word + "'") // ComposeDifference.BUILDS
                        .collect(Collectors.joining(" "));
        String variables = "SOURCE_DATE_EPOCH=1 BUILDX_NO_DEFAULT_ATTESTATIONS=1";
        return withDownload(
                terminal.run(
                        script(
                                "on_reference /srv/%s %s /usr/libexec/docker/cli-plugins/docker-compose %s"
                                        .formatted(directory, variables, words))),
                directories().getFirst());
    }

    /// Runs in this JVM, since starting hundreds of others would take much of the test's time.
    Operator.Result belt(List<String> words) throws IOException {
        var arguments = new ArrayList<>(words);
        built |= words.contains("build");
        if (built && words.contains("run")) {
            arguments.add(words.indexOf("run") + 1, "--build"); // ComposeDifference.BUILDS
        }
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        var io =
                new Io(
                        InputStream.nullInputStream(),
                        new PrintStream(out, true, UTF_8),
                        new PrintStream(err, true, UTF_8),
                        Terminals.NONE,
                        Map.of(
                                "HOME",
                                work.toString(),
                                "PATH",
                                "/usr/local/bin:/usr/sbin:/usr/bin"),
                        directories().get(1),
                        Operator.CLONE,
                        InstantSource.system(),
                        () -> 0);
        int code =
                Belt.run(
                        Stream.concat(Stream.of("compose"), arguments.stream())
                                .toArray(String[]::new),
                        io);
        return withDownload(
                new Operator.Result(code, out.toString(UTF_8), err.toString(UTF_8)),
                io.directory());
    }

    /// Treats the file that `cp` has downloaded as the command's output.
    private static Operator.Result withDownload(Operator.Result result, Path directory)
            throws IOException {
        Path file = directory.resolve(SequenceGenerator.DOWNLOAD);
        if (!Files.exists(file)) {
            return result;
        }
        String text = Files.readString(file);
        Files.delete(file);
        return new Operator.Result(result.code(), result.out() + text, result.err());
    }

    void edit(SequenceAction.Edit edit) throws IOException {
        for (Path each : edit.isTracked() ? directories() : directories().subList(0, 2)) {
            Path file = each.resolve(edit.path());
            if (edit.text().isEmpty()) {
                Files.deleteIfExists(file);
            } else {
                Files.createDirectories(file.getParent());
                Files.writeString(file, edit.text() + "\n");
            }
        }
        // belt asks Git which files of a read-only mount another checkout may remove.
        if (edit.path().startsWith("conf/")) {
            for (Path each : directories().subList(1, 3)) {
                shell("git init -q %1$s && git -C %1$s add conf".formatted(work.relativize(each)));
            }
        }
        if (!edit.isTracked()) {
            checkouts.getFirst().ownEdits().add(edit.pathInContainer());
            checkouts.getLast().ownEdits().remove(edit.pathInContainer());
        }
    }

    Set<String> editsInOtherCheckout() {
        return checkouts.getLast().ownEdits();
    }

    void switchCheckout() {
        checkouts = checkouts.reversed();
    }

    void rename(String name) throws IOException {
        for (Path each : directories()) {
            Files.move(each, each.resolveSibling(name));
        }
        directory = name;
    }

    /// Compose's directory, the current checkout, and the other checkout.
    private List<Path> directories() throws IOException {
        return Stream.of(
                        reference().getFirst().root().resolve("srv"),
                        checkouts.getFirst().parent(),
                        checkouts.getLast().parent())
                .map(parent -> parent.resolve(directory))
                .toList();
    }
}
