package belt.operations.up.schema;

import belt.core.json.Json;
import belt.operations.applications.compose.ExtensionKeys;
import belt.operations.up.clusterfile.ClusterFileKeys;
import belt.operations.workspace.cluster.Providers;
import belt.provider.ProviderType;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;

/// Generates the schema files. They are self-contained, and use draft 7 because editors support it most widely.
public final class EditorSchemas {
    private EditorSchemas() {}

    public static String clusterFile() {
        var providers =
                new ProviderRules(
                        Providers.all().stream()
                                .sorted(Comparator.comparing(ProviderType::name))
                                .toList());
        return document(
                "belt.yaml", root().with("allOf", providers.rules()), providers.definitions());
    }

    /// The required keys may be in the environments instead.
    private static Schema root() {
        var members =
                new LinkedHashMap<>(Syntax.CLUSTER_FILE.schema(ClusterFileKeys.ROOT).members());
        Schema required = Schema.of("required", Objects.requireNonNull(members.remove("required")));
        Schema environment =
                Syntax.CLUSTER_FILE
                        .schema(ClusterFileKeys.ENVIRONMENT)
                        .with("type", List.of("object", "null"));
        return new Schema(members)
                .with("if", ProviderRules.HAS_ENVIRONMENTS)
                .with(
                        "then",
                        Schema.property(
                                ClusterFileKeys.ENVIRONMENTS,
                                Schema.of("additionalProperties", environment)))
                .with("else", required);
    }

    /// Checks only `x-belt`, so an editor can combine it with the schema of the Compose specification.
    public static String composeFile() {
        Syntax syntax = Syntax.COMPOSE_FILE;
        Schema sections =
                Schema.of("services", eachEntry(syntax.serviceExtensions()))
                        .with(
                                "volumes",
                                eachEntry(syntax.extension(ExtensionKeys.VOLUME, "volume")));
        return document(ExtensionKeys.KEY, Schema.of("properties", sections), Schema.EMPTY);
    }

    private static Schema eachEntry(Schema properties) {
        return Schema.of("additionalProperties", Schema.of("properties", properties));
    }

    private static String document(String title, Schema root, Schema definitions) {
        Schema document =
                Schema.of("$schema", "http://json-schema.org/draft-07/schema#")
                        .with(
                                "$comment",
                                "After upgrading belt, replace this file with the output of: belt completion "
                                        + title)
                        .with("title", title)
                        .with(root)
                        .with("definitions", Syntax.DEFINITIONS.with(definitions));
        return Json.pretty(document.members()) + "\n";
    }
}
