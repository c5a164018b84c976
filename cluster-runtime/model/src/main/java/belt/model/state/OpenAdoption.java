package belt.model.state;

import belt.model.ResourceAccess;
import belt.model.ResourceType;
import java.util.List;

/// An adoption that has begun and has been neither completed nor undone. Stored under the project's name.
///
/// @param owner the deployment that is in charge; a later one takes over
/// @param running the services that ran under Docker Compose, and so must run afterwards
/// @param claims the claims that the adoption creates
/// @param committed whether the new containers were verified; only the removal of the old ones remains
/// @param firstRelease whether the cluster had no release, secret or config of the project, so that undoing the adoption can remove them all
public record OpenAdoption(
        String nodeId,
        String owner,
        List<String> running,
        List<String> claims,
        boolean committed,
        boolean firstRelease) {

    public static final ResourceType<OpenAdoption> KIND =
            new ResourceType<>(
                    "adoption",
                    OpenAdoption.class,
                    ResourceAccess.of(ResourceAccess.Level.READ, ResourceAccess.Level.LEADER));

    public OpenAdoption ownedBy(String command) {
        return new OpenAdoption(nodeId, command, running, claims, committed, firstRelease);
    }

    public OpenAdoption commit() {
        return new OpenAdoption(nodeId, owner, running, claims, true, firstRelease);
    }
}
