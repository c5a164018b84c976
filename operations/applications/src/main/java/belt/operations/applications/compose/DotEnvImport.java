package belt.operations.applications.compose;

import belt.core.BeltException;
import belt.core.Secret;
import belt.model.Dialect;
import belt.model.SecretReferences;
import belt.model.state.StoredSecret;
import belt.operations.workspace.invocation.Environment;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/// The variables of a file such as `.env` that can become stored secrets.
///
/// @param skipped why the others cannot, by name
public record DotEnvImport(Map<String, Secret> values, Map<String, String> skipped) {
    /// A value that is built from other variables is skipped: stored, it would not follow their rotation.
    ///
    /// @param file its name in messages
    /// @param project reads and converts the Compose files with these names, and with the file's other variables
    /// @param stored the names that the project has already
    /// @throws BeltException.InvalidInput if the file is malformed, or uses a variable that is not set
    public static DotEnvImport of(
            String file,
            String text,
            Environment environment,
            BiConsumer<StoredNames, Map<String, String>> project,
            Set<String> stored) {
        var findings = Findings.of(StoredNames.of(stored));
        DotEnv read = parse(file, text, findings, environment);
        if (!findings.unset().isEmpty()) {
            // The name may be the rest of a password.
            throw new BeltException.InvalidInput(
                            ComposeProblem.VARIABLE,
                            "a value in " + file + " has a $ before a variable that is not set")
                    .withDetail(
                            "nothing was stored; put the value in single quotes, or set the variable");
        }
        var values = new TreeMap<String, Secret>();
        var skipped = new TreeMap<String, String>();
        read.values()
                .forEach((name, value) ->
                        findObstacle(read, name, value)
                                .ifPresentOrElse(
                                        why -> skipped.put(name, why),
                                        () -> values.put(name, Secret.of(value))));
        while (true) {
            var all = new HashSet<>(stored);
            all.addAll(values.keySet());
            StoredNames names = StoredNames.atLeast(all);
            try {
                project.accept(
                        names,
                        parse(file, text, Findings.of(StoredNames.of(all)), environment).values());
                return new DotEnvImport(values, skipped);
            } catch (BeltException.InvalidInput e) {
                List<String> misplaced =
                        names.misplaced().stream().filter(values::containsKey).toList();
                if (misplaced.isEmpty()) {
                    throw e;
                }
                for (String name : misplaced) {
                    values.remove(name);
                    skipped.put(name, "the Compose files use it where belt needs the value");
                }
            }
        }
    }

    private static DotEnv parse(
            String file, String text, Findings findings, Environment environment) {
        return DotEnv.parse(
                file,
                text,
                Variables.of(Dialect.COMPOSE, findings, environment),
                _ -> Optional.empty());
    }

    private static Optional<String> findObstacle(DotEnv file, String name, String value) {
        if (!SecretReferences.isStorable(name)) {
            return Optional.of("a stored secret cannot have this name");
        }
        return file.isDerived(name)
                ? Optional.of(
                        "its value comes from another variable; keep its line, or move it to the Compose file")
                : StoredSecret.findFault(Secret.of(value)).map(fault -> "its value " + fault);
    }
}
