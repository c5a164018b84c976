package belt.model;

import belt.core.BeltException;
import belt.model.deploy.request.DeploymentRequest;
import belt.model.image.FileIndex;
import belt.model.setting.RunState;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The components of {@link ContainerSpec} that older daemons would skip when they decode it. Each is a feature that
/// nodes report, named `container.COMPONENT`, so a new component needs no version check of its own.
public final class ContainerFeatures {
    /// All components after `privileges`, which is the last one that daemons support without reporting it.
    public static final ContainerFeatures CURRENT = new ContainerFeatures("privileges");

    /// The feature of a manager that enforces the rules of previews, and of a node that deletes their volumes and images.
    public static final String PREVIEWS = "project-previews";

    private final List<RecordComponent> components;
    private final ContainerSpec unset = ContainerSpec.builder().build();

    ContainerFeatures(String lastUnreported) {
        components =
                Arrays.stream(ContainerSpec.class.getRecordComponents())
                        .dropWhile(component -> !component.getName().equals(lastUnreported))
                        .skip(1)
                        .toList();
    }

    /// The features of this version.
    public List<String> supported() {
        List<String> ofSpecs =
                withOptions(
                        components.stream(), Stream.of(TaskOption.values()).map(TaskOption::word));
        return Stream.concat(
                        ofSpecs.stream(),
                        Stream.of(
                                RunState.FEATURE,
                                FileIndex.FEATURE,
                                PREVIEWS,
                                SecretReferences.FEATURE,
                                DeploymentRequest.FEATURE))
                .toList();
    }

    /// The features that a manager needs to store this spec, and a node needs to run it.
    public List<String> requiredBy(ContainerSpec spec) {
        List<String> features =
                withOptions(
                        components.stream()
                                .filter(component ->
                                        !Objects.equals(
                                                value(component, spec), value(component, unset))),
                        spec.taskOptions().stream());
        if (SecretReferences.applyTo(spec)) {
            features =
                    Stream.concat(features.stream(), Stream.of(SecretReferences.FEATURE)).toList();
        }
        for (ProjectMount mount : spec.projectMounts()) {
            if (FileIndex.isPacked(mount.image())) {
                return Stream.concat(features.stream(), Stream.of(FileIndex.FEATURE)).toList();
            }
        }
        return features;
    }

    private static List<String> withOptions(
            Stream<RecordComponent> components, Stream<String> options) {
        return Stream.concat(
                        components.map(ContainerFeatures::name),
                        options.map(option -> "container." + option))
                .toList();
    }

    /// Completes a spec from a client that does not know these components.
    ///
    /// @param omitted whether the request lacks the component with this name
    public ContainerSpec restore(
            ContainerSpec stored, ContainerSpec sent, Predicate<String> omitted) {
        ContainerSpecBuilder builder = sent.change();
        for (RecordComponent component : components) {
            if (omitted.test(component.getName())) {
                try {
                    ContainerSpecBuilder.class
                            .getMethod(component.getName(), component.getType())
                            .invoke(builder, value(component, stored));
                } catch (ReflectiveOperationException e) {
                    throw new BeltException.Bug("cannot set " + component, e);
                }
            }
        }
        return builder.build();
    }

    /// Whether a feature of a node is of this kind.
    public static boolean isFeature(String feature) {
        return feature.startsWith("container.");
    }

    private static String name(RecordComponent component) {
        return "container." + component.getName();
    }

    private static @Nullable Object value(RecordComponent component, ContainerSpec spec) {
        try {
            return component.getAccessor().invoke(spec);
        } catch (ReflectiveOperationException e) {
            throw new BeltException.Bug("cannot read " + component, e);
        }
    }
}
