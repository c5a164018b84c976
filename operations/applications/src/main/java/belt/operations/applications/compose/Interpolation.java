package belt.operations.applications.compose;

import belt.core.BeltException;
import belt.core.yaml.YamlNode;
import belt.core.yaml.YamlProblem;
import belt.model.Dialect;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// The interpolation of Compose files, for cluster files. There, a variable that is unset and has no default is an error.
public final class Interpolation {
    private static final String ESCAPE = "write $$ for a literal dollar sign";

    private Interpolation() {}

    /// @throws BeltException.InvalidInput with the scalar's place, but not its text, which may hold a password
    public static String fill(YamlNode.Scalar scalar, Function<String, Optional<String>> values) {
        var findings = Findings.none();
        String filled;
        try {
            filled = new Variables(Dialect.COMPOSE, findings, values).fill(scalar.text());
        } catch (BeltException.InvalidInput e) {
            BeltException placed = scalar.bad(e.code(), String.valueOf(e.getMessage()));
            e.detail().ifPresent(placed::withDetail);
            throw placed;
        } catch (IllegalArgumentException e) {
            throw scalar.bad(YamlProblem.BAD_VALUE, String.valueOf(e.getMessage()))
                    .withDetail(ESCAPE);
        }
        // Variables reports this one even if it has a default.
        if (scalar.text().contains(ProjectReader.NAME_VARIABLE + ":-")) {
            findings.unset().remove(ProjectReader.NAME_VARIABLE);
        }
        requireSet(scalar.where(), findings);
        return filled;
    }

    /// Reads a `.env` file as Compose does.
    ///
    /// @param shell wins over the file's own variables where a value refers to one
    public static Map<String, String> readDotEnv(
            Path file, Function<String, Optional<String>> shell) {
        return DotEnv.readWithAnyLineEnds(
                file, new Variables(Dialect.COMPOSE, Findings.none(), shell));
    }

    /// The values of each name in files with the format of `.env`, in their order and before interpolation.
    public static Map<String, List<YamlNode.Scalar>> readDefinitions(List<Path> files) {
        var all = new HashMap<String, List<YamlNode.Scalar>>();
        for (Path file : files) {
            DotEnv.definitions(file)
                    .forEach((name, values) ->
                            all.computeIfAbsent(name, _ -> new ArrayList<>()).addAll(values));
        }
        return all;
    }

    private static void requireSet(String where, Findings findings) {
        if (!findings.unset().isEmpty()) {
            String name = findings.unset().iterator().next();
            throw new BeltException.InvalidInput(
                            ComposeProblem.VARIABLE,
                            where + ": the variable " + name + " is not set")
                    .withDetail(
                            "set it, give it a default with ${" + name + ":-VALUE}, or " + ESCAPE);
        }
    }
}
