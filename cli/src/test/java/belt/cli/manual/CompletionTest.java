package belt.cli.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import belt.cli.Belt;
import belt.cli.term.Io;
import belt.cli.term.Terminals;
import belt.operations.up.schema.EditorSchemas;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The completion scripts in real shells. `belt` is a program that knows two nodes and reports when it is started.
class CompletionTest {
    /// Loads the script and prints what completes the last word; the words of the line are the arguments.
    private static final Map<Shell, String> ASK =
            Map.of(
                    Shell.BASH,
                    """
                    compopt() { echo FILES; }
                    . ./script
                    COMP_WORDS=("$@") COMP_CWORD=$(($# - 1))
                    _belt
                    printf '%s\\n' "${COMPREPLY[@]}"
                    """,
                    Shell.ZSH,
                    """
                    compdef() { }
                    _files() { echo FILES; }
                    _describe() { eval "print -l -- \\"\\${(@)${@[-1]}%%:*}\\""; }
                    compadd() { print -l "$@"; }
                    . ./script
                    words=("$@") CURRENT=$#
                    _belt
                    """,
                    Shell.FISH,
                    """
                    function __fish_complete_path; echo FILES; end
                    source ./script
                    complete -C "$argv"
                    """);

    @TempDir private Path folder;

    @BeforeEach
    void makeBelt() throws IOException {
        Path belt = folder.resolve("belt");
        Files.writeString(belt, "#!/bin/sh\necho \"$*\" >>started\nprintf 'node1\\nnode2\\n'\n");
        assertThat(belt.toFile().setExecutable(true)).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void commandsAndOptionsNeedNoBelt(Shell shell) throws Exception {
        assertThat(complete(shell, ""))
                .contains("up", "ls", "cluster", "help")
                .doesNotContain("new");
        assertThat(complete(shell, "cluster", "")).contains("new", "ls").doesNotContain("up");
        assertThat(complete(shell, "cluster", "new", "--dr")).contains("--driver");
        assertThat(complete(shell, "-y", "ls", "--out")).contains("--output");
        assertThat(complete(shell, "help", "")).contains("up", "cluster");
        assertThat(folder.resolve("started")).doesNotExist();
    }

    @ParameterizedTest
    @EnumSource
    void nodesAreThoseOfTheCluster(Shell shell) throws Exception {
        assertThat(complete(shell, "ip", "")).contains("node1", "node2");
        assertThat(complete(shell, "ls", "--nodes", "")).contains("node1", "node2");
        assertThat(folder.resolve("started")).content().startsWith("ls -o name");
    }

    @ParameterizedTest
    @EnumSource
    void namesComeFromFiles(Shell shell) throws Exception {
        for (String cluster : List.of("demo", "other")) {
            Path state = Files.createDirectories(folder.resolve(".belt").resolve(cluster));
            Files.writeString(state.resolve("config.yml"), "fake: {}\n");
            Files.writeString(
                    state.resolve("machines.jsonl"),
                    "{\"format\":1,\"name\":\"%s1\",\"labels\":{\"name\":\"x\"}}\n"
                            .formatted(cluster));
        }
        Files.writeString(folder.resolve(".belt/active"), "cluster: demo\n");
        assertThat(complete(shell, "ip", "")).contains("demo1").doesNotContain("other1", "x");
        assertThat(complete(shell, "-c", "other", "ip", "")).contains("other1");
        assertThat(complete(shell, "use", "")).contains("demo", "other");
        assertThat(folder.resolve("started")).doesNotExist();
    }

    @ParameterizedTest
    @EnumSource
    void filesAreLeftToTheShell(Shell shell) throws Exception {
        assertThat(complete(shell, "up", "")).contains("FILES");
    }

    private List<String> complete(Shell shell, String... words)
            throws IOException, InterruptedException {
        String program = shell.name().toLowerCase(Locale.ROOT);
        assumeTrue(
                Files.isExecutable(Path.of("/usr/bin", program)),
                program + " is missing: apt-get install " + program);
        Files.writeString(folder.resolve("script"), script(program));
        Files.writeString(folder.resolve("ask"), ASK.get(shell));
        var command = new ArrayList<>(List.of(program, "./ask"));
        if (shell == Shell.FISH) {
            command.add("./belt " + String.join(" ", words));
        } else {
            command.add("./belt");
            command.addAll(List.of(words));
        }
        var builder = new ProcessBuilder(command).directory(folder.toFile());
        builder.environment().put("HOME", folder.toString());
        builder.redirectErrorStream(true);
        Process process = builder.start();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(out).isZero();
        return out.lines().map(line -> line.split("\t")[0]).toList();
    }

    @Test
    void printsTheSchemasForEditors() {
        assertThat(script("belt.yaml")).isEqualTo(EditorSchemas.clusterFile());
        assertThat(script("x-belt")).isEqualTo(EditorSchemas.composeFile());
    }

    private String script(String shell) {
        var out = new ByteArrayOutputStream();
        var stream = new PrintStream(out, true, StandardCharsets.UTF_8);
        int exit =
                Belt.run(
                        new String[] {"completion", shell},
                        new Io(
                                new ByteArrayInputStream(new byte[0]),
                                stream,
                                stream,
                                Terminals.NONE,
                                Map.of("HOME", folder.toString()),
                                folder,
                                folder,
                                InstantSource.system(),
                                () -> 0));
        assertThat(exit).isZero();
        return out.toString(StandardCharsets.UTF_8);
    }
}
