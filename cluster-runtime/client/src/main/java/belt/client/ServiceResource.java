package belt.client;

import belt.core.json.JsonObject;
import java.util.Map;

/// A secret, config or network that services can use.
public sealed interface ServiceResource permits SharedFile, NetworkSummary {
    String id();

    String name();

    Map<String, String> labels();

    /// The API's whole object, for `inspect`.
    JsonObject document();
}
