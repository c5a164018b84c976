package belt.cli.schema;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.term.Io;
import belt.cli.term.Terminals;
import belt.core.BeltException;
import belt.core.CoreProblem;
import belt.core.yaml.YamlProblem;
import belt.operations.applications.compose.ComposeReader;
import belt.operations.applications.compose.ProjectConverter;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.up.clusterfile.ClusterFileReader;
import belt.operations.workspace.cluster.ClusterProviders;
import belt.operations.workspace.cluster.Providers;
import belt.operations.workspace.invocation.Environment;
import belt.provider.ProviderOptions;
import belt.provider.ProviderProblem;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Compares the schemas with the readers on mutations of the files in `editor-schema`.
class SchemaAgreementTest {
    private static final long SEED = Long.getLong("seed", 1);

    /// These share their code with errors that a schema cannot detect.
    private static final Pattern WRONG_TYPE =
            Pattern.compile(
                    "expected (a (mapping|list|string),|\\w+(, \\w+)* or \\w+$|one of|an integer)|not a (whole number$|number from|port|mask)|not in the form|negative");

    @TempDir private Path directory;

    @Test
    void agreeOnRandomMutations() throws IOException {
        assertAgreement(25);
    }

    @Test
    @Tag("full")
    void agreeOnAllMutations() throws IOException {
        assertAgreement(Integer.MAX_VALUE);
    }

    @Test
    void acceptsWhatEditorsMakeOfResetTags() {
        assertThat(
                        Validator.COMPOSE_FILE.errors(
                                "volumes: {a: {x-belt: {claim: 'null', backup: {}}}, b: {x-belt: 'null'}}"))
                .isEmpty();
    }

    private void assertAgreement(int limit) throws IOException {
        var disagreements = new ArrayList<String>();
        for (String name : List.of("machines", "settings", "services", "compose")) {
            boolean compose = name.equals("compose");
            Validator validator = compose ? Validator.COMPOSE_FILE : Validator.CLUSTER_FILE;
            String sample =
                    Files.readString(Path.of("src/test/resources/editor-schema", name + ".yaml"));
            read(sample, compose);
            assertThat(validator.errors(sample)).as(name).isEmpty();

            var mutations = new ArrayList<>(Mutation.allOf(sample));
            mutations.removeIf(each ->
                    compose && !each.path().contains("/x-belt/") && !isExtensionValue(each));
            Collections.shuffle(mutations, new Random(SEED));
            for (Mutation mutation : mutations.stream().limit(limit).toList()) {
                String yaml = mutation.yaml().get();
                String label = name + mutation.path() + " " + mutation.change();
                try {
                    read(yaml, compose);
                    validator
                            .errors(yaml)
                            .forEach(error ->
                                    disagreements.add(label + ", only the schema: " + error));
                } catch (BeltException.InvalidInput e) {
                    if (isDetectable(mutation, e, compose) && validator.errors(yaml).isEmpty()) {
                        disagreements.add(label + ", only the reader: " + e.getMessage());
                    }
                }
            }
        }
        assertThat(disagreements.stream().sorted()).as("-Dseed=%d", SEED).isEmpty();
    }

    private static boolean isExtensionValue(Mutation mutation) {
        return mutation.path().endsWith("/x-belt") && !mutation.change().equals("with underscores");
    }

    /// Whether the schema must report the error too. It knows keys and types, but not the rules that involve several keys.
    private static boolean isDetectable(Mutation mutation, BeltException error, boolean compose) {
        String message = String.valueOf(error.getMessage());
        // An empty string is valid for some keys, and ports have the syntax of Compose.
        if (mutation.change().equals("''") || mutation.path().contains("/ports")) {
            return false;
        }
        if (compose
                && mutation.change().matches("\\[?\\{}]?")
                && error.code() == YamlProblem.MISSING_KEY) {
            return false; // indistinguishable from !reset {}
        }
        if (compose && mutation.change().equals("null")) {
            return false; // another Compose file may set the value
        }
        if (mutation.path().endsWith("/autoscale/min") && mutation.change().equals("70000")) {
            return false; // above max
        }
        return switch (error.code()) {
            case YamlProblem.UNKNOWN_KEY -> true;
            case YamlProblem.MISSING_KEY -> !message.matches(".*(image|command|budget).*");
            // Only the map form of options has keys.
            case ProviderProblem.UNKNOWN_OPTION -> !mutation.change().contains("=");
            case CoreProblem.DURATION, CoreProblem.SIZE -> !isNormalizedByYaml(mutation);
            default -> WRONG_TYPE.matcher(message).find() && !isNormalizedByYaml(mutation);
        };
    }

    /// A schema does not see how a number or null was written, and cannot apply bounds to a quoted one.
    private static boolean isNormalizedByYaml(Mutation mutation) {
        return mutation.change().matches("~|[+0].*\\d(?<!\\.\\d)|'\\+?\\d+'");
    }

    private void read(String yaml, boolean compose) throws IOException {
        if (compose) {
            Files.writeString(directory.resolve("compose.yaml"), yaml);
            Environment environment =
                    new Io(
                                    InputStream.nullInputStream(),
                                    System.out,
                                    System.err,
                                    new Terminals(false, false, false),
                                    Map.of(),
                                    directory,
                                    directory,
                                    InstantSource.system(),
                                    () -> 0)
                            .environment();
            ProjectConverter.convert(
                    "shop",
                    ComposeReader.read(List.of("compose.yaml"), directory, environment),
                    environment);
            return;
        }
        for (ClusterFile.Machines group : ClusterFileReader.parse("belt.yaml", yaml).machines()) {
            for (String option : group.options().keySet()) {
                Providers.builtIn(group.provider())
                        .filter(_ -> !option.equals(ClusterProviders.ACCOUNT))
                        .ifPresent(type -> ProviderOptions.keyOf(type, option));
            }
        }
    }
}
