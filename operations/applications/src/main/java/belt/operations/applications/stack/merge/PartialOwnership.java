package belt.operations.applications.stack.merge;

import belt.core.ClaimLabel;
import belt.model.ServiceSpec;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/// The file controls only what it sets, or set last time, as the `services` of `belt.yaml` do. Labels on each service record what that
/// was. These services belong to no stack, so they have no releases, and their images are not pinned.
///
/// @param given the keys that the file sets, by service name
public record PartialOwnership(Map<String, Set<String>> given) implements Ownership {
    /// The value of {@link ClaimLabel#STACK_MARK} for services that were first deployed with default claims. It enables them for volumes that are added later.
    public static final String DEFAULT_CLAIMS = "default";

    @Override
    public ServiceSpec initial(ServiceSpec file) {
        return marked(file).withLabel(ClaimLabel.STACK_MARK, PartialOwnership.DEFAULT_CLAIMS);
    }

    @Override
    public ServiceSpec merge(ServiceSpec live, ServiceSpec file, Consumer<String> kept) {
        ServiceSpec wanted = marked(file);
        ServiceSpec merged =
                new PartialMerge(keys(file), last(live))
                        .merge(
                                Reconciler.withoutMarks(live),
                                Reconciler.withoutMarks(wanted),
                                kept);
        return merged.withLabels(Reconciler.withMarksOf(wanted.labels(), merged.labels()));
    }

    private Set<String> keys(ServiceSpec file) {
        return given.getOrDefault(file.name(), Set.of());
    }

    private ServiceSpec marked(ServiceSpec file) {
        return file.withLabel(SpecHash.LABEL, SpecHash.of(file))
                .withLabel(AppliedService.LABEL, AppliedService.of(keys(file), file).text());
    }

    private static AppliedService last(ServiceSpec live) {
        return AppliedService.parse(live.labels().getOrDefault(AppliedService.LABEL, ""));
    }

    /// Whether a service has claims that its file did not set.
    public static boolean hasForeignClaims(ServiceSpec live) {
        return live.claims().declared() && !last(live).labels().contains(ClaimLabel.NAME);
    }
}
