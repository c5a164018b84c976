package belt.client;

import belt.core.json.JsonObject;
import belt.model.Platform;
import java.util.List;

/// What a registry reports about an image.
///
/// @param digest empty if the registry reported none
public record ImageDistribution(String digest, List<Platform> platforms) {
    static ImageDistribution of(JsonObject json) {
        return new ImageDistribution(
                json.text("Descriptor", "digest"),
                json.objects("Platforms").stream()
                        .map(each -> new Platform(each.text("architecture"), each.text("os")))
                        .toList());
    }
}
