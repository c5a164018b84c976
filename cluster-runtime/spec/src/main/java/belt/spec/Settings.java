package belt.spec;

import belt.core.BeltException;
import belt.core.codec.MapEncoded;
import belt.model.ProjectMount;
import belt.model.ServiceMode;
import belt.model.ServiceSpec;
import belt.spec.SpecChanges.Setting;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Flattens a spec into labelled values. Nested records are walked by reflection, so that a new component is compared
/// without a change here; its label is its name in snake case.
final class Settings {
    /// Lists in which order and repetition matter.
    private static final Set<String> ORDERED =
            Set.of(
                    "entrypoint",
                    "command",
                    "extra_hosts",
                    "healthcheck.test",
                    "dns",
                    "dns_search",
                    "deploy.placement.preferences");

    /// Components that have another name in a compose file.
    private static final Map<String, String> NAMES =
            Map.of(
                    "memoryBytes",
                    "memory",
                    "nanoCpus",
                    "cpus",
                    "sizeBytes",
                    "size",
                    "generic",
                    "generic_resources",
                    "driverOptions",
                    "driver_opts",
                    "noCopy",
                    "nocopy",
                    "appArmor",
                    "apparmor",
                    "createMountpoint",
                    "create_host_path");

    /// Components that have another path in a compose file.
    private static final Map<String, String> PATHS =
            Map.of(
                    "dns.nameservers",
                    "dns",
                    "dns.search",
                    "dns_search",
                    "dns.options",
                    "dns_opt",
                    "logging.name",
                    "logging.driver",
                    "deploy.total_completions",
                    "deploy.replicas");

    /// Settings whose zero or false differs from their default.
    private static final Set<String> EXPLICIT_ZERO =
            Set.of(
                    "init",
                    "stop_grace_period",
                    "deploy.replicas",
                    "deploy.max_concurrent",
                    "deploy.restart_policy.delay",
                    "deploy.update_config.parallelism",
                    "deploy.rollback_config.parallelism");

    private static final Set<Object> ZEROS = Set.of("", false, 0, 0L, 0.0, Duration.ZERO);

    private final List<Setting> settings = new ArrayList<>();

    private Settings() {}

    static List<Setting> ofService(ServiceSpec spec) {
        ServiceSpec normalized = normalize(spec);
        var flat = new Settings();
        for (ServiceField field : ServiceField.values()) {
            flat.add(field.label(), field.value(normalized));
        }
        return flat.settings;
    }

    static ServiceSpec normalize(ServiceSpec spec) {
        return ServiceField.FORCE_UPDATE.copy(spec, ServiceDefaults.normalize(spec));
    }

    static List<Setting> ofRecord(Record record) {
        var flat = new Settings();
        flat.addComponents("", record);
        return flat.settings;
    }

    static List<Setting> ofLabels(Map<String, String> labels) {
        var flat = new Settings();
        flat.add("labels", labels);
        return flat.settings;
    }

    private void add(String label, @Nullable Object value) {
        if (value instanceof ServiceMode mode) {
            addText(label, mode.word());
            addComponents("deploy.", (Record) mode);
        } else if (value instanceof Record record) {
            addComponents(label + ".", record);
        } else if (value instanceof MapEncoded encoded) {
            add("labels", encoded.toMap());
        } else if (value instanceof Map<?, ?> map) {
            new TreeMap<>(map).forEach((key, each) -> addText(label, key + "=" + each));
        } else if (value instanceof List<?> list) {
            addList(label, list.stream().map(Settings::element).toList());
        } else if (value != null && (!ZEROS.contains(value) || EXPLICIT_ZERO.contains(label))) {
            addText(label, scalar(label, value));
        }
    }

    private void addList(String label, List<String> elements) {
        if (!ORDERED.contains(label)) {
            elements.forEach(each -> addText(label, each));
        } else if (!elements.isEmpty()) {
            settings.add(new Setting(label, elements));
        }
    }

    private void addText(String label, String text) {
        settings.add(new Setting(label, List.of(text)));
    }

    private void addComponents(String prefix, Record record) {
        for (RecordComponent component : record.getClass().getRecordComponents()) {
            String name = NAMES.getOrDefault(component.getName(), component.getName());
            String label = prefix + name.replaceAll("(?=[A-Z])", "_").toLowerCase(Locale.ROOT);
            try {
                add(PATHS.getOrDefault(label, label), component.getAccessor().invoke(record));
            } catch (ReflectiveOperationException e) {
                throw new BeltException.Bug("cannot read " + component, e);
            }
        }
    }

    /// A record is written like the value of `--mount`: `type=volume,source=data,target=/data`.
    private static String element(Object value) {
        if (value instanceof ProjectMount files) {
            // the origin is left out: another checkout is not a change
            return files.source()
                    + (files.dataPaths().isEmpty()
                            ? ""
                            : ", data in " + String.join(" ", files.dataPaths()))
                    + (files.filePaths().isEmpty()
                            ? ""
                            : ", files in " + String.join(" ", files.filePaths()))
                    + (files.seedOnly() ? ", seeded once, " : ", ")
                    + (files.image().isEmpty()
                            ? "empty"
                            : "version " + files.image().replaceFirst(".*:([0-9a-f]+)@.*", "$1"));
        }
        return value instanceof Record record
                ? ofRecord(record).stream()
                        .map(each -> each.label() + "=" + String.join(" ", each.words()))
                        .collect(Collectors.joining(","))
                : value.toString();
    }

    /// Never rounds, because the texts are compared.
    private static String scalar(String label, Object value) {
        if (value instanceof Enum<?> constant) {
            return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
        if (value instanceof Duration duration) {
            return duration.toString().substring("PT".length()).toLowerCase(Locale.ROOT);
        }
        if (value instanceof Long number) {
            return switch (label.substring(label.lastIndexOf('.') + 1)) {
                case "cpus" -> BigDecimal.valueOf(number, 9).stripTrailingZeros().toPlainString();
                case "memory", "size" ->
                        number % (1 << 20) == 0 ? (number >> 20) + "M" : number.toString();
                case "mode" -> "0" + Long.toOctalString(number);
                default -> number.toString();
            };
        }
        return value.toString();
    }
}
