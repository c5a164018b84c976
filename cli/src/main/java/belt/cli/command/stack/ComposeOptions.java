package belt.cli.command.stack;

import belt.cli.command.Call;
import belt.cli.command.Opt;
import belt.core.BeltException;
import belt.operations.applications.compose.Compose;
import belt.operations.applications.compose.ComposeReader;
import belt.operations.applications.compose.StoredNames;
import belt.operations.workspace.file.FileProblem;
import belt.operations.workspace.file.OperatorFile;
import belt.operations.workspace.invocation.ProjectSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Which compose files a command reads.
final class ComposeOptions {
    private static final List<String> DEFAULT_FILES =
            List.of("compose.yaml", "compose.yml", "docker-compose.yaml", "docker-compose.yml");

    final Opt<List<String>> files =
            Opt.commaList("-c, --compose-file", "FILE")
                    .help(
                            "Compose file, or - for standard input; later files override earlier ones");

    final Opt<List<String>> variables =
            Opt.list("--env-file", "FILE").help("read variables from this file instead of .env");

    /// Reads them, and reports the keys that a stack ignores.
    Compose read(Call call) {
        Compose compose = reader(call).readStack(StoredNames.none());
        compose.notices().forEach(call.out()::warn);
        return compose;
    }

    ComposeReader reader(Call call) {
        List<Path> given = call.get(variables).stream().map(call.io()::path).toList();
        return new ComposeReader(
                names(call), given, call.io().directory(), call.io().environment());
    }

    /// Says which files `docker compose` would choose by itself. They stay unread, since they mostly hold the settings of a developer's machine.
    private static void nameUnread(Call call) {
        Path folder = call.io().directory();
        Path dotEnv = folder.resolve(".env");
        if (call.io().environment().env().containsKey("COMPOSE_FILE")
                || (Files.isRegularFile(dotEnv)
                        && OperatorFile.text(dotEnv)
                                .lines()
                                .anyMatch(line ->
                                        line.matches("\\s*(export\\s+)?COMPOSE_FILE\\s*[=:].*")))) {
            call.out()
                    .warn(
                            "unlike docker compose, this command ignores COMPOSE_FILE: specify the files with -c");
            return;
        }
        DEFAULT_FILES.stream()
                .map(name -> name.replace(".y", ".override.y"))
                .filter(name -> Files.isRegularFile(folder.resolve(name)))
                .findFirst()
                .ifPresent(name ->
                        call.out()
                                .warn(
                                        name
                                                + " is not loaded automatically as it is by docker compose: specify both files with -c"));
    }

    private List<String> names(Call call) {
        List<String> given = call.get(files);
        if (!given.isEmpty()) {
            return given.stream()
                    .map(name -> name.startsWith("~/") ? call.io().path(name).toString() : name)
                    .toList();
        }
        List<Path> declared = call.io().project().map(ProjectSettings::files).orElse(List.of());
        if (!declared.isEmpty()) {
            return declared.stream().map(Path::toString).toList();
        }
        Path folder = call.io().directory();
        nameUnread(call);
        return DEFAULT_FILES.stream()
                .filter(name -> Files.isRegularFile(folder.resolve(name)))
                .findFirst()
                .map(List::of)
                .orElseThrow(() ->
                        new BeltException.InvalidInput(
                                        FileProblem.UNREADABLE,
                                        "no Compose file found in this directory: specify one with -c")
                                .withDetail("looked for " + String.join(", ", DEFAULT_FILES)));
    }
}
