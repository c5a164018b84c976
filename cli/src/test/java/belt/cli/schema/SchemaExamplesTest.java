package belt.cli.schema;

import static belt.cli.schema.Validator.CLUSTER_FILE;
import static belt.cli.schema.Validator.COMPOSE_FILE;
import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.CheckoutFiles;
import belt.operations.up.clusterfile.ClusterFileKeys;
import belt.operations.up.schema.EditorSchemas;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaLocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// Validates the examples in the README, the manual and `examples`.
class SchemaExamplesTest {
    private static final Pattern BLOCK = Pattern.compile("(?ms)^( *)```ya?ml\n(.*?)^\\1```");
    private static final Pattern INLINE = Pattern.compile("`(x-belt: \\{[^`]*})`");

    /// The first keys of playbooks and of the files of beltd, Prometheus and CI systems.
    private static final String OTHER_FORMATS = "- (name|hosts)|format|scrape_configs|on|deploy";

    @Test
    void theSchemasAreValidAndHaveNoLinksToTheManual() {
        Schema draft = Validator.REGISTRY.getSchema(SchemaLocation.of("classpath:draft-07/schema"));
        for (String schema : List.of(EditorSchemas.clusterFile(), EditorSchemas.composeFile())) {
            assertThat(draft.validate(schema, InputFormat.JSON)).isEmpty();
            assertThat(schema).contains("`belt help https`").doesNotContain(".md");
        }
    }

    @Test
    void exampleFilesAreValid() throws IOException {
        var checked = new ArrayList<Path>();
        for (Path file : files(".*\\.ya?ml")) {
            String yaml = Files.readString(file);
            if (hasKey(yaml, "cluster|machines|services|volumes")) {
                Validator validator =
                        hasKey(yaml, "cluster|machines") ? CLUSTER_FILE : COMPOSE_FILE;
                assertThat(validator.errors(yaml)).as("%s", file).isEmpty();
                checked.add(file);
            }
        }
        assertThat(checked)
                .contains(
                        Path.of("../examples/shop/belt.yaml"),
                        Path.of("../examples/shop/compose.yaml"));
    }

    @Test
    void codeBlocksAreValid() throws IOException {
        int checked = 0;
        for (Path page : files(".*\\.md")) {
            for (var block = BLOCK.matcher(Files.readString(page)); block.find(); ) {
                String yaml =
                        block.group(2)
                                .indent(-block.group(1).length())
                                .replaceAll("(?m)^#.*\n", "");
                if (!yaml.matches("(?s)(" + OTHER_FORMATS + "):.*")) {
                    assertThat(errors(page, yaml)).as("%s:%n%s", page, yaml).isEmpty();
                    checked++;
                }
            }
        }
        assertThat(checked).isGreaterThan(20);
    }

    @Test
    void inlineExamplesAreValidForAServiceMountOrVolume() throws IOException {
        var examples = new ArrayList<String>();
        for (Path page : files(".*\\.md")) {
            INLINE.matcher(Files.readString(page))
                    .results()
                    .forEach(match -> examples.add(match.group(1)));
        }
        List<String> places =
                List.of(
                        "services: {a: {%s}}",
                        "services: {a: {volumes: [{%s}]}}", "volumes: {a: {%s}}");
        assertThat(examples)
                .isNotEmpty()
                .allMatch(example ->
                        places.stream()
                                .anyMatch(place ->
                                        COMPOSE_FILE
                                                .errors(place.replace("%s", example))
                                                .isEmpty()));
    }

    /// Completes a fragment to a file. A fragment of an unknown kind fails as a cluster file.
    private static List<String> errors(Path page, String yaml) {
        if (yaml.startsWith("    ")) {
            return COMPOSE_FILE.errors("services:\n  web:\n" + yaml);
        }
        if (yaml.startsWith("volumes:\n  -") || yaml.startsWith("x-belt:")) {
            return COMPOSE_FILE.errors("services:\n  web:\n" + yaml.indent(4));
        }
        if (yaml.startsWith("keep:")) {
            return COMPOSE_FILE.errors(
                    "volumes:\n a:\n  x-belt:\n   backup:\n"
                            + ("repository: /a\npassword: a\n" + yaml).indent(4));
        }
        boolean clusterFile =
                page.endsWith("belt-yaml.md")
                        || yaml.contains("runtime: exec")
                        || ClusterFileKeys.ROOT.names().stream()
                                .anyMatch(key -> !key.equals("services") && hasKey(yaml, key));
        if (!clusterFile && hasKey(yaml, "services|volumes")) {
            return COMPOSE_FILE.errors(yaml);
        }
        return CLUSTER_FILE.errors(
                yaml
                        + (hasKey(yaml, "cluster") ? "" : "cluster: a\n")
                        + (hasKey(yaml, "machines") ? "" : "machines: []\n"));
    }

    private static boolean hasKey(String yaml, String names) {
        return Pattern.compile("(?m)^(" + names + "):").matcher(yaml).find();
    }

    private static List<Path> files(String pattern) throws IOException {
        var found = new ArrayList<Path>();
        for (String root : List.of("README.md", "docs", "examples")) {
            CheckoutFiles.list(Path.of("..", root)).stream()
                    .filter(file -> file.toString().matches(pattern))
                    .forEach(found::add);
        }
        return found;
    }
}
