package belt.operations.applications.deploy;

import belt.client.Read;
import belt.client.SharedFile;
import belt.model.state.ImageTags;
import belt.model.state.OpenAdoption;
import belt.model.state.ProjectPreview;
import belt.model.state.StackReleases;
import belt.model.state.StoredSecret;
import belt.operations.applications.service.ProjectMaintenance;
import java.util.List;

/// What the plan and the checks of a deployment usually read. A read that is missing here costs a round trip each time.
public final class PlanningReads {
    private PlanningReads() {}

    public static List<Read> of(String stack) {
        return List.of(
                Read.NETWORKS,
                Read.files(SharedFile.Kind.SECRET),
                Read.files(SharedFile.Kind.CONFIG),
                Read.SERVICES,
                Read.NODES,
                Read.CLAIMS,
                Read.NODE_VOLUMES,
                Read.IMAGES,
                Read.LEADER_FEATURES,
                Read.RESERVED_PORTS,
                Read.resources(ImageTags.KIND, ImageTags.NAME),
                Read.resources(ProjectPreview.KIND, ""),
                ProjectMaintenance.read(stack),
                Read.resources(OpenAdoption.KIND, stack),
                Read.resources(StoredSecret.KIND, StoredSecret.prefix(stack)),
                Read.resources(StackReleases.KIND, stack));
    }
}
