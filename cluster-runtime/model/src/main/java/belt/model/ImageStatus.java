package belt.model;

import java.util.List;

/// What the leader knows of an image that the cluster keeps itself.
///
/// @param copies how many connected nodes have it
/// @param services those whose present or previous spec names it
public record ImageStatus(ImageSummary image, int copies, List<String> services) {
    public ImageStatus {
        services = List.copyOf(services);
    }
}
