package belt.model.backup;

import belt.model.NodeId;
import belt.model.VolumeIdentity;
import java.util.List;
import java.util.Map;

/// What a client submits to begin a {@link VolumeHandover}.
///
/// @param id chosen at random by the client, so that it can repeat the request
/// @param copies the identities of the copies that the client stages, and those that retained copies get. The leader chooses those of snapshots
/// @param attended see {@link VolumeHandover.Origin}
public record HandoverRequest(
        String id,
        NodeId target,
        List<VolumeHandover.Part> parts,
        Map<String, VolumeIdentity> copies,
        boolean attended) {
    public HandoverRequest {
        parts = List.copyOf(parts);
        copies = Map.copyOf(copies);
    }
}
