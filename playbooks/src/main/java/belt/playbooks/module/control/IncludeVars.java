package belt.playbooks.module.control;

import belt.core.FileFailure;
import belt.playbooks.module.ModulePlan;
import belt.playbooks.task.Arguments;
import belt.playbooks.task.ModuleKind;
import belt.playbooks.task.SearchPath;
import belt.playbooks.task.VariablesFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The module `include_vars`: variables from a file on the operator's machine, or from all files of a folder.
public record IncludeVars(Arguments args, SearchPath searched) {
    public ModulePlan plan() {
        Map<String, @Nullable Object> vars = new LinkedHashMap<>();
        for (Path file : files()) {
            vars.putAll(VariablesFile.read(file));
        }
        return new ModulePlan.Facts(
                args.find("name")
                        .<Map<String, @Nullable Object>>map(n -> Map.of(n, vars))
                        .orElse(vars));
    }

    private List<Path> files() {
        if (args.find("dir").isEmpty()) {
            String name = args.find("file").or(() -> args.find(ModuleKind.FREE_TEXT)).orElse("");
            return List.of(searched.require(args, "vars", name));
        }
        Path folder = searched.requireAny(args, "vars", args.require("dir"));
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(Files::isRegularFile)
                    .filter(file -> file.toString().matches(".*\\.(ya?ml|json)"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw args.wrong("dir", "cannot be read: " + FileFailure.reason(e));
        }
    }
}
