package belt.model.deploy;

import belt.model.ResourceAccess;
import belt.model.ResourceType;
import java.util.List;

/// A slice of an encoded request, which is the resource's secret content. Its name is the deployment's ID, a dot, and
/// the number of the slice.
///
/// @param images the cluster's own images that the steps need, which must not be collected; only the first part lists them
public record DeploymentPart(List<String> images) {
    public static final ResourceType<DeploymentPart> KIND =
            new ResourceType<>("deployment-part", DeploymentPart.class, ResourceAccess.INTERNAL);

    /// Half of what an entry of the log holds.
    public static final int BYTES = 512 << 10;

    public static String name(String deployment, int number) {
        return deployment + "." + number;
    }
}
