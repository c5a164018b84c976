package belt.model;

import java.util.Map;

/// A server that signs nodes' certificates by CFSSL's protocol.
///
/// @param url of its `sign` endpoint, with `https`
/// @param options `profile` and `label` go into each request
/// @param rootCertificate the CA for which it signs, in PEM; empty in a request that means the cluster's
public record ExternalCa(String url, Map<String, String> options, String rootCertificate) {
    public ExternalCa {
        options = Map.copyOf(options);
    }
}
