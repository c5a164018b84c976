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
    /// The operator's environment is only used for the variables that the file itself names in its values.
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
        var findings = Findings.none();
        Map<String, String> read =
                DotEnv.read(
                        file,
                        text,
                        new Variables(Dialect.COMPOSE, findings, environment::deploymentVariable), _ -> Optional.empty());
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
        read.forEach((name, value) ->
                (SecretReferences.isStorable(name)
                                ? StoredSecret.findFault(Secret.of(value))
                                        .map(fault -> "its value " + fault)
                                : Optional.of("a stored secret cannot have this name"))
                        .ifPresentOrElse(
                                why -> skipped.put(name, why),
                                () -> values.put(name, Secret.of(value))));
        while (true) {
            var all = new HashSet<>(stored);
            all.addAll(values.keySet());
            StoredNames names = StoredNames.atLeast(all);
            try {
                project.accept(names, read);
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
}
