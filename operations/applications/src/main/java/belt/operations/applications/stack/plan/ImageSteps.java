package belt.operations.applications.stack.plan;

import belt.model.Dialect;
import belt.model.image.ImageName;
import belt.operations.applications.stack.LiveStack;
import belt.operations.applications.stack.StackSpec;
import belt.operations.applications.stack.image.Images;
import belt.operations.applications.stack.image.KnownImages;
import java.util.Set;

/// Plans the inspection and recording of a stack's images.
public final class ImageSteps {
    private ImageSteps() {}

    /// The step that records the tags that are new or pulled.
    public static StackStep recording(StackSpec stack, KnownImages known, Set<String> pulled) {
        return new ImageStep.RecordTags(
                stack.services().values().stream()
                        .filter(spec ->
                                pulled.contains(KnownImages.tag(spec))
                                        || !KnownImages.isRecorded(known.tags(), spec))
                        .toList(),
                pulled);
    }

    /// The step that inspects the images of a resolved stack. An image whose volumes do not matter is skipped if a registry has just
    /// confirmed it.
    public static ImageStep.InspectImages inspection(
            StackSpec stack, LiveStack live, Images.Resolve when) {
        return new ImageStep.InspectImages(
                Images.names(
                        stack,
                        spec -> spec.dialect().has(Dialect.Rule.PERSISTENT_ANONYMOUS_VOLUMES)),
                Images.names(
                        stack,
                        spec ->
                                when != Images.Resolve.NEVER
                                        && Images.needsNewImage(stack, live, spec)
                                        && (!ImageName.pinned(spec.image())
                                                || ImageName.pinned(StackSpec.writtenImage(spec)))),
                Images.names(stack, spec -> Images.forbidsPull(stack, spec)));
    }

    /// The specs of a release already have their images' volumes, but a registry may have deleted the images since.
    public static ImageStep.InspectImages inspectionOfRelease(StackSpec release, LiveStack live) {
        return new ImageStep.InspectImages(
                Set.of(),
                Images.names(release, spec -> Images.needsNewImage(release, live, spec)),
                Set.of());
    }
}
