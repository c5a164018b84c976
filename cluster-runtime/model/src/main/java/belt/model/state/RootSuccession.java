package belt.model.state;

import belt.model.ResourceAccess;
import belt.model.ResourceType;

/// Proves the current node CA to workers that missed its rotation. A rotation that all nodes have followed removes it.
///
/// @param crossSigned each CA as certified by its predecessor, in PEM, oldest first
public record RootSuccession(String crossSigned) {
    public static final ResourceType<RootSuccession> KIND =
            new ResourceType<>("root-succession", RootSuccession.class, ResourceAccess.INTERNAL);

    /// The name of the only resource of this kind.
    public static final String NAME = "current";
}
