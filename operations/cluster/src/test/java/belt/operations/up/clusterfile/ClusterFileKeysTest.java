package belt.operations.up.clusterfile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.BeltException;
import belt.core.ProblemCode;
import belt.core.yaml.YamlProblem;
import belt.model.ServiceSettings;
import belt.model.route.Routing;
import belt.model.scale.Autoscale;
import belt.operations.applications.compose.ExtensionKeys;
import belt.operations.applications.stack.StackProblem;
import belt.operations.workspace.file.Key;
import belt.operations.workspace.file.ValueType;
import belt.operations.workspace.file.ValueType.Choice;
import belt.operations.workspace.file.ValueType.ListOf;
import belt.operations.workspace.file.ValueType.OneOf;
import belt.operations.workspace.file.ValueType.Parsed;
import belt.operations.workspace.file.ValueType.Range;
import belt.operations.workspace.file.ValueType.Section;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Checks that the readers do what the definitions of the keys state.
class ClusterFileKeysTest {
    private static final String MACHINES =
            "cluster: shop\nprovider: hetzner\nmachines:\n- {name: m, role: manager}\n";

    /// @param file has `%s` in place of the section
    /// @param values the smallest valid content of the section
    /// @param result selects what the section determines
    record Sample(
            Section section,
            String file,
            Map<String, String> values,
            Function<ClusterFile, Object> result) {
        /// An empty value omits the key.
        Object read(Key key, String value) {
            var all = new TreeMap<>(values);
            all.compute(key.name(), (_, _) -> value.isEmpty() ? null : value);
            String text =
                    all.entrySet().stream()
                            .map(each -> each.getKey() + ": " + each.getValue())
                            .collect(Collectors.joining(", ", "{", "}"));
            return result.apply(ClusterFileReader.parse("belt.yaml", file.replace("%s", text)));
        }

        @Override
        public String toString() {
            return section.names().toString();
        }
    }

    static List<Sample> samples() {
        return List.of(
                new Sample(
                        ClusterFileKeys.ROOT,
                        "%s",
                        Map.of("cluster", "shop", "machines", "[{name: m, role: manager}]"),
                        file -> List.of(file.machines().getFirst().provider(), file.pool().mask())),
                new Sample(
                        ClusterFileKeys.MACHINE,
                        MACHINES + "- %s",
                        Map.of("name", "w"),
                        file -> List.of(file.managers(), file.machines().getLast().engine())),
                new Sample(
                        ClusterFileKeys.SERVICE,
                        MACHINES + "services: {web: %s}",
                        Map.of("image", "hello", "command", "/bin/true"),
                        file -> file.services().getFirst().wanted()),
                new Sample(
                        ClusterFileKeys.PROXY,
                        MACHINES + "proxy: %s",
                        Map.of(),
                        ClusterFile::proxy),
                new Sample(
                        ClusterFileKeys.AUTOSCALE,
                        MACHINES + "- {name: w, max: 1}\nautoscale: %s",
                        Map.of("budget", "none"),
                        file -> file.rules().toPolicy()),
                new Sample(
                        ClusterFileKeys.WEBHOOK,
                        MACHINES + "alerts: {webhooks: {team: %s}}",
                        Map.of("url", "'${URL}'"),
                        file -> file.alerts().getFirst().format()),
                dns(
                        DnsKeys.CLOUDFLARE,
                        Map.of("provider", "cloudflare", "zones", "a.test", "token", "'${T}'")),
                dns(
                        DnsKeys.RFC_2136,
                        Map.of(
                                "provider",
                                "rfc2136",
                                "zones",
                                "a.test",
                                "server",
                                "ns.test",
                                "key_name",
                                "k",
                                "secret",
                                "'${S}'")),
                extension(
                        "autoscale",
                        "%s",
                        Map.of("max", "1000000", "cpus", "0.5"),
                        settings -> settings.scaling().find()),
                extension(
                        "schedule",
                        "%s",
                        Map.of("cron", "'@daily'"),
                        settings ->
                                settings.schedule()
                                        .find()
                                        .map(each -> List.of(each.zone(), each.overlap()))),
                extension(
                        "routes",
                        "[%s]",
                        Map.of("host", "a.test"),
                        settings -> settings.routing().find().map(Routing::routes)));
    }

    @ParameterizedTest
    @MethodSource("samples")
    void requiredKeysCannotBeOmitted(Sample sample) {
        for (Key key : sample.section().keys()) {
            if (key.required()) {
                assertRejected(sample, key, "", YamlProblem.MISSING_KEY);
            }
        }
    }

    @ParameterizedTest
    @MethodSource("samples")
    void writingADefaultChangesNothing(Sample sample) {
        for (Key key : sample.section().keys()) {
            if (!key.defaultValue().isEmpty()) {
                assertThat(sample.read(key, key.defaultValue()))
                        .as(key.name())
                        .isEqualTo(sample.read(key, ""));
            }
        }
    }

    @ParameterizedTest
    @MethodSource("samples")
    void choicesAndBoundsAreEnforced(Sample sample) {
        for (Key key : sample.section().keys()) {
            ValueType type = longForm(key.type());
            if (type instanceof Choice choice) {
                choice.words().forEach(word -> sample.read(key, word));
                assertRejected(sample, key, "other", YamlProblem.BAD_VALUE);
            } else if (type instanceof Range(int min, int max)) {
                sample.read(key, Integer.toString(min));
                sample.read(key, Integer.toString(max));
                ProblemCode code =
                        sample.section().equals(extensionSection("autoscale"))
                                ? StackProblem.AUTOSCALE
                                : YamlProblem.BAD_VALUE;
                assertRejected(sample, key, Integer.toString(min - 1), code);
                assertRejected(sample, key, Integer.toString(max + 1), code);
            }
        }
    }

    @Test
    void everyAutoscaleLabelHasAKey() {
        assertThat(extensionSection("autoscale").names()).isEqualTo(Autoscale.KEYS);
    }

    private static void assertRejected(Sample sample, Key key, String value, ProblemCode code) {
        assertThatThrownBy(() -> sample.read(key, value), "%s: %s", key.name(), value)
                .isInstanceOfSatisfying(
                        BeltException.class, e -> assertThat(e.code()).isEqualTo(code));
    }

    private static Sample dns(Section section, Map<String, String> values) {
        return new Sample(
                section, MACHINES + "dns: %s", values, file -> file.dns().orElseThrow().settings());
    }

    private static Sample extension(
            String name,
            String form,
            Map<String, String> values,
            Function<ServiceSettings, Optional<?>> result) {
        return new Sample(
                extensionSection(name),
                MACHINES
                        + "services: {web: {image: hello, networks: [front], x-belt: {"
                        + name
                        + ": "
                        + form
                        + "}}}",
                values,
                file -> result.apply(file.services().getFirst().wanted().settings()).orElseThrow());
    }

    private static Section extensionSection(String name) {
        Section service = ExtensionKeys.SERVICE;
        return (Section) longForm(service.keys().get(service.names().indexOf(name)).type());
    }

    private static ValueType longForm(ValueType type) {
        return switch (type) {
            case Parsed parsed -> longForm(parsed.type());
            case ListOf list -> longForm(list.element());
            case OneOf forms -> forms.second();
            default -> type;
        };
    }
}
