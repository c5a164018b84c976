package belt.provision.image;

import belt.provision.step.Step;
import java.util.Optional;

/// An image that provisioning puts into a node's engine.
public interface NodeImage {
    /// Its name, with a tag.
    String reference();

    /// The step that provides it; empty if the node has it.
    ///
    /// @param machine the node's architecture, as `uname -m` prints it
    /// @param present the id and the label `belt.content` of the node's image of this name; empty if it has none
    Optional<Step> plan(String machine, String present);
}
