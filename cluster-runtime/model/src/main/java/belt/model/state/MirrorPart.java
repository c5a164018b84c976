package belt.model.state;

import belt.model.ResourceAccess;
import belt.model.ResourceType;

/// A part of the mirror of the operators' folder. All of its data is secret content, which only the mirror's own routes serve.
public record MirrorPart() {
    public static final ResourceType<MirrorPart> KIND =
            new ResourceType<>("mirror-part", MirrorPart.class, ResourceAccess.INTERNAL);
}
