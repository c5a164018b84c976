package belt.cli.schema;

import belt.core.json.Json;
import belt.operations.up.schema.EditorSchemas;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.util.List;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/// Validates YAML 1.2, as editors do, with an independent implementation of JSON Schema.
record Validator(Schema schema) {
    static final SchemaRegistry REGISTRY =
            SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7);
    static final Validator CLUSTER_FILE =
            new Validator(REGISTRY.getSchema(EditorSchemas.clusterFile()));
    static final Validator COMPOSE_FILE =
            new Validator(REGISTRY.getSchema(EditorSchemas.composeFile()));

    static Object load(String yaml) {
        return new Load(LoadSettings.builder().setSchema(new CoreSchema()).build())
                .loadFromString(yaml);
    }

    List<String> errors(String yaml) {
        return schema.validate(Json.compact(load(yaml)), InputFormat.JSON).stream()
                .map(Object::toString)
                .toList();
    }
}
