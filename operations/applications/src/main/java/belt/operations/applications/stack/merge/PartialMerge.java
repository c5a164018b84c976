package belt.operations.applications.stack.merge;

import belt.model.ServiceMode;
import belt.model.ServiceSpec;
import belt.model.image.ImageName;
import belt.model.scale.Autoscale;
import belt.spec.ServiceField;
import java.util.Set;
import java.util.function.Consumer;

/// The three-way merge of one service under {@link PartialOwnership}. Neither spec has marks.
///
/// @param given the keys that the file sets
public record PartialMerge(Set<String> given, AppliedService last) {
    /// The key under which a file sets a field. The `command` of a process is its entrypoint.
    public static String key(ServiceField field, ServiceSpec spec) {
        return (field == ServiceField.ENTRYPOINT && spec.exec() ? ServiceField.ARGUMENTS : field)
                .key();
    }

    ServiceSpec merge(ServiceSpec live, ServiceSpec file, Consumer<String> kept) {
        ServiceSpec merged = live;
        for (ServiceField field : ChangeSummary.ORDER) {
            merged =
                    switch (field) {
                        case RUNTIME -> field.copy(file, merged);
                        case IMAGE ->
                                isSameImage(live.image(), file.image())
                                        ? merged
                                        : field.copy(file, merged);
                        case MODE -> merged.withMode(mode(live, file, kept));
                        case LABELS -> EntryField.LABELS.merge(merged, file, last.labels(), kept);
                        case ENV -> EntryField.ENV.merge(merged, file, last.env(), kept);
                        case CONSTRAINTS ->
                                EntryField.CONSTRAINTS.merge(
                                        merged, file, last.constraints(), kept);
                        case PORTS -> EntryField.PORTS.merge(merged, file, last.ports(), kept);
                        default ->
                                replaces(field, live, file, kept)
                                        ? field.copy(file, merged)
                                        : merged;
                    };
        }
        return merged;
    }

    private boolean owns(String key) {
        return given.contains(key) || last.keys().contains(key);
    }

    private boolean replaces(
            ServiceField field, ServiceSpec live, ServiceSpec file, Consumer<String> kept) {
        if (owns(key(field, file)) || owns(key(field, live))) {
            return !field.isSame(live, file);
        }
        if (field.isSet(live)) {
            ChangeSummary.findValue(field, live)
                    .ifPresent(value -> kept.accept(key(field, live) + " " + value.text()));
        }
        return false;
    }

    /// Other clients add the tag `latest` and a digest to the same image.
    private static boolean isSameImage(String live, String file) {
        return ImageName.tagged(file)
                .equals(ImageName.tagged(ImageName.pinned(file) ? live : live.split("@", 2)[0]));
    }

    private ServiceMode mode(ServiceSpec live, ServiceSpec file, Consumer<String> kept) {
        ServiceMode mode = (owns("mode") ? file : live).mode();
        if (live.global() && !owns("mode")) {
            kept.accept("mode global");
        }
        return mode instanceof ServiceMode.Replicated
                ? new ServiceMode.Replicated(replicas(live, file, kept))
                : mode;
    }

    /// Autoscaled replicas stay, whether the file or somebody else has enabled autoscaling.
    private long replicas(ServiceSpec live, ServiceSpec file, Consumer<String> kept) {
        if (file.autoscale().isPresent()) {
            return file.keepingScaled(live.replicas()).replicas();
        }
        long replicas = (owns("replicas") ? file : live).replicas();
        if (replicas != file.replicas()) {
            kept.accept("replicas " + replicas);
        }
        return last.labels().contains(Autoscale.PREFIX + "max")
                ? replicas
                : live.withReplicas(replicas).keepingScaled(live.replicas()).replicas();
    }
}
