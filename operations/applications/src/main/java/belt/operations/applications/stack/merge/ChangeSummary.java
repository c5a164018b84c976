package belt.operations.applications.stack.merge;

import belt.core.ShellWords;
import belt.model.ServiceMode;
import belt.model.ServiceSpec;
import belt.operations.access.api.ServiceValues;
import belt.operations.workspace.plan.Phrase;
import belt.spec.ServiceField;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Describes the fields in which two specs differ in the words of `belt.yaml`, short enough for one line.
record ChangeSummary(ServiceSpec before, ServiceSpec after) {
    private static final Phrase UNSET = Phrase.of("setting.unset", "none");

    /// All fields, starting with those that have a short key in `belt.yaml`.
    static final List<ServiceField> ORDER =
            Stream.concat(
                            Stream.of(
                                    ServiceField.IMAGE,
                                    ServiceField.ENTRYPOINT,
                                    ServiceField.ARGUMENTS,
                                    ServiceField.MODE,
                                    ServiceField.MEMORY,
                                    ServiceField.CPUS,
                                    ServiceField.LABELS,
                                    ServiceField.ENV,
                                    ServiceField.CONSTRAINTS,
                                    ServiceField.PORTS),
                            Stream.of(ServiceField.values()))
                    .distinct()
                    .toList();

    List<Phrase> words() {
        return ORDER.stream()
                .filter(field -> !field.isSame(before, after))
                .map(this::describe)
                .toList();
    }

    private Phrase describe(ServiceField field) {
        return switch (field) {
            case LABELS -> EntryField.LABELS.describe(before, after);
            case ENV -> EntryField.ENV.describe(before, after);
            case CONSTRAINTS -> EntryField.CONSTRAINTS.describe(before, after);
            case PORTS -> EntryField.PORTS.describe(before, after);
            case MODE ->
                    before.mode() instanceof ServiceMode.Replicated
                                    && after.mode() instanceof ServiceMode.Replicated
                            ? ServicePhrases.scaling(before.replicas(), after.replicas())
                            : Phrase.of(
                                    "service.mode",
                                    "mode {0} → {1}",
                                    ServicePhrases.mode(before),
                                    ServicePhrases.mode(after));
            default -> {
                String key = PartialMerge.key(field, after);
                yield findValue(field, after)
                        .map(value ->
                                Phrase.of(
                                        "setting.changed",
                                        "{0} {1} → {2}",
                                        key,
                                        findValue(field, before).orElse(UNSET),
                                        value))
                        .orElse(
                                field.isSet(after)
                                        ? Phrase.value(key)
                                        : Phrase.of("setting.cleared", "without {0}", key));
            }
        };
    }

    /// The value of a short key. Other values are long, or may contain secrets.
    static Optional<Phrase> findValue(ServiceField field, ServiceSpec spec) {
        Optional<?> value =
                switch (field) {
                    case IMAGE -> Optional.of(spec.image());
                    case PRIVATE_PORTS -> Optional.of(ServicePhrases.privatePorts(spec));
                    case ARGUMENTS -> Optional.of(command(spec.container().args()));
                    case ENTRYPOINT ->
                            spec.exec() ? Optional.of(command(spec.command())) : Optional.empty();
                    case MEMORY -> Optional.of(Long.toString(spec.task().limits().memoryBytes()));
                    case CPUS ->
                            Optional.of(Double.toString(spec.task().limits().nanoCpus() / 1e9));
                    default -> Optional.empty();
                };
        return value.map(Phrase::value).map(each -> each.isEmpty() ? UNSET : each);
    }

    private static String command(List<String> words) {
        return ShellWords.join(ServiceValues.command(words));
    }
}
