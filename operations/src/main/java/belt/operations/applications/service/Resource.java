package belt.operations.applications.service;

import belt.client.JsonObject;
import java.util.Map;

/// A secret, config or network of the cluster.
///
/// @param document the API's whole object

public record Resource(String id, String name, Map<String, String> labels, JsonObject document) {}
