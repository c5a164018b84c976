package belt.cli;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.CommandLines.Kind;
import belt.cli.CommandLines.Row;
import belt.core.json.Json;
import belt.core.json.JsonReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What `-o json` prints has a published form, which programs rely on, and the other formats follow from it.
@Tag("slow")
class OutputSchemaTest {
    private static final Path PAGE = Path.of("../docs/reference/output.schema.json");

    /// They print text that another program defines or reads, or one object after another.
    private static final Pattern TEXT =
            Pattern.compile("machine .*|completion|manual|help|logs|(service|compose) logs|events");

    /// They print documents whose form Docker or Ansible defines.
    private static final Set<String> FOREIGN =
            Set.of(
                    "node inspect",
                    "service inspect",
                    "stack config",
                    "compose config",
                    "inventory");

    /// Documents of the Docker API.
    private static final Set<String> SPECS = Set.of("before", "after");

    /// What needs a real leader. `PreviewCommandsTest` compares it with the commands' output.
    static final Map<String, String> OF_PREVIEWS =
            Map.of(
                    "belt stack ls",
                    """
                    [{"apiVersion":"","kind":"stack","name":"","services":0,"preview":{"source":"","data":true,"state":"","expires":""}}]
                    """,
                    "belt compose up --rehearse",
                    """
                    [{"apiVersion":"","kind":"step","name":"","result":"","milliseconds":0,"detail":""}]
                    """);

    static Map<String, Object> schemaOf(String json) {
        return schema("", requireNonNull(JsonReader.parse(json)));
    }

    /// `-Dgolden.update` writes the file anew. A member that disappears or changes its type breaks programs.
    @Test
    void theFileSaysWhatTheCommandsPrint(@TempDir Path folder)
            throws IOException, GeneralSecurityException {
        Map<String, Object> schemas = new TreeMap<>();
        try (PlanWorld world = PlanWorld.in(Files.createDirectory(folder.resolve("world")))) {
            for (Row row : rows(Kind.READS, Kind.PLANS)) {
                Object printed = json(world, row.acting("-o", "json"));
                if (row.command().equals("dashboard") && printed instanceof Map<?, ?> board) {
                    printed = withoutLateParts(board);
                }
                if (!FOREIGN.contains(row.command())) {
                    merge(schemas, Map.of("belt " + row.command(), schema("", printed)));
                }
                if (row.kind() == Kind.PLANS) {
                    world.restore();
                }
            }
            for (Row row : rows(Kind.PLANS, Kind.PLANS_FOR_MACHINES)) {
                Object plan = json(world, row.words("--plan", "-o", "json"));
                merge(
                        schemas,
                        Map.of(
                                "belt " + (isPlan(plan) ? "COMMAND" : row.command()) + " --plan",
                                schema("", plan)));
            }
        }
        OF_PREVIEWS.forEach((command, sample) -> merge(schemas, Map.of(command, schemaOf(sample))));
        Map<String, Object> file = new LinkedHashMap<>();
        file.put("$schema", "https://json-schema.org/draft/2020-12/schema");
        file.put("$defs", schemas);
        String text = Json.pretty(file) + "\n";
        if (System.getProperty("golden.update") != null) {
            Files.writeString(PAGE, text);
        }
        assertThat(Files.readString(PAGE))
                .as("docs/reference/output.schema.json is stale: run this with -Dgolden.update")
                .isEqualTo(text);
    }

    @Test
    void whatReadsPrintsEveryFormat(@TempDir Path folder)
            throws IOException, GeneralSecurityException {
        try (PlanWorld world = PlanWorld.in(Files.createDirectory(folder.resolve("world")))) {
            BeltRun run = world.run();
            for (Row row : rows(Kind.READS)) {
                Object data = json(world, row.words("-o", "json"));
                if (data.equals(List.of()) || FOREIGN.contains(row.command())) {
                    continue;
                }
                Object first = data instanceof List<?> list ? list.getFirst() : data;
                String kind = String.valueOf(((Map<?, ?>) first).get("kind"));
                run.run(row.words("-o", "yaml"));
                assertThat(run.out).as(row.line()).contains("kind: " + kind + "\n");
                run.run(row.words("-o", "template={{kind}}"));
                assertThat(run.out).as(row.line()).startsWith(kind + "\n");
                run.run(
                        row.words(
                                "-o", "jsonpath=" + (data instanceof List ? "[0]" : "") + ".kind"));
                assertThat(run.out).as(row.line()).isEqualTo(kind + "\n");
                run.run(row.words("-o", "csv"));
                assertThat(run.out).as(row.line()).matches("(?s)[\\w .#,/-]+\n.+\n");
                run.run(row.words("-o", "name"));
                assertThat(run.out).as(row.line()).isNotBlank();
            }
        }
    }

    private static List<Row> rows(Kind... kinds) {
        return CommandLines.ROWS.stream()
                .filter(row ->
                        List.of(kinds).contains(row.kind())
                                && row.planExit() == 0
                                && !TEXT.matcher(row.command()).matches())
                .sorted(Comparator.comparing(Row::kind))
                .toList();
    }

    private static Object json(PlanWorld world, String[] words) {
        BeltRun run = world.run();
        run.belt(0, words);
        try {
            return requireNonNull(JsonReader.parse(run.out));
        } catch (RuntimeException e) {
            throw new AssertionError(List.of(words) + " prints no JSON:\n" + run.out, e);
        }
    }

    /// Events and probes are there only if they arrive before the dashboard prints.
    private static Map<Object, Object> withoutLateParts(Map<?, ?> board) {
        var early = new LinkedHashMap<Object, Object>(board);
        early.remove("paths");
        early.put("events", List.of());
        early.put(
                "problems",
                List.of(
                        Map.of(
                                "severe",
                                true,
                                "what",
                                "",
                                "why",
                                "",
                                "command",
                                "",
                                "subjects",
                                List.of(""))));
        return early;
    }

    private static boolean isPlan(Object printed) {
        return printed instanceof List<?> list
                && list.stream()
                        .allMatch(each ->
                                each instanceof Map<?, ?> map && "change".equals(map.get("kind")));
    }

    private static Map<String, Object> schema(String name, Object value) {
        return switch (value) {
            case Map<?, ?> _ when name.equals("labels") ->
                    Map.of("type", "object", "additionalProperties", Map.of("type", "string"));
            case Map<?, ?> _ when SPECS.contains(name) -> Map.of("type", "object");
            case Map<?, ?> map -> {
                var members = new TreeMap<String, Object>();
                map.forEach((key, each) -> {
                    if (each != null) {
                        members.put(key.toString(), schema(key.toString(), each));
                    }
                });
                yield new TreeMap<>(Map.of("type", "object", "properties", members));
            }
            case List<?> list -> {
                var items = new TreeMap<String, Object>();
                list.forEach(each -> merge(items, schema("", each)));
                yield new TreeMap<>(Map.of("type", "array", "items", items));
            }
            case Number _ -> Map.of("type", "number");
            case Boolean _ -> Map.of("type", "boolean");
            default -> Map.of("type", "string");
        };
    }

    /// Elements of a list may have different members.
    @SuppressWarnings("unchecked") // a schema's maps are made here
    private static void merge(Map<String, Object> into, Map<String, Object> other) {
        other.forEach((key, value) -> {
            if (into.get(key) instanceof Map<?, ?> known && value instanceof Map<?, ?> more) {
                var merged = new TreeMap<>((Map<String, Object>) known);
                merge(merged, (Map<String, Object>) more);
                into.put(key, merged);
            } else {
                into.put(key, value);
            }
        });
    }
}
