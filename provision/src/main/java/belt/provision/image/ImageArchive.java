package belt.provision.image;

import belt.provision.step.Step;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// An image archive for the node's engine.
///
/// @param archive in the format of `docker save`
/// @param reference its name, with a tag
/// @param identity its id or its label `belt.content`
/// @param architecture as images name it, such as `amd64`
public record ImageArchive(Path archive, String reference, String identity, String architecture)
        implements NodeImage {
    boolean runsOn(String machine) {
        return machine.equals(architecture.equals("arm64") ? "aarch64" : "x86_64");
    }

    @Override
    public Optional<Step> plan(String machine, String present) {
        return List.of(present.split(" ")).contains(identity)
                ? Optional.empty()
                : Optional.of(new Step.LoadImage(archive, reference, identity));
    }
}
