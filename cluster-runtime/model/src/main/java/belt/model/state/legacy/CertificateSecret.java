package belt.model.state.legacy;

import belt.model.route.ProxyLabels;
import belt.model.state.HostCertificate;
import java.time.Instant;
import java.util.Map;

/// A certificate as the secret `belt-cert-HOST-DIGEST`.
final class CertificateSecret extends SecretForm<HostCertificate> {
    private static final String HOST = "belt.https.host";
    private static final String SOURCE = "belt.https.source";
    private static final String EXPIRES = "belt.https.expires";
    private static final String RENEW = "belt.https.renew";

    CertificateSecret() {
        super(HostCertificate.KIND, "");
    }

    @Override
    public boolean matches(String secretName, Map<String, String> labels) {
        return "certificate".equals(labels.get(ProxyLabels.PART));
    }

    @Override
    HostCertificate read(Map<String, String> labels) {
        String source = labels.getOrDefault(SOURCE, "");
        String[] words = source.split(" ", 3);
        return new HostCertificate(
                labels.getOrDefault(HOST, ""),
                source.startsWith("secret ")
                        ? new HostCertificate.Supplied(words[1], words.length > 2 ? words[2] : "")
                        : new HostCertificate.Issued(source),
                findTime(labels, EXPIRES).orElse(Instant.EPOCH),
                findTime(labels, RENEW).orElse(Instant.EPOCH));
    }

    @Override
    Map<String, String> labels(HostCertificate value) {
        String source =
                switch (value.source()) {
                    case HostCertificate.Issued(var directory) -> directory;
                    case HostCertificate.Supplied(var certificate, var key) ->
                            ("secret " + certificate + " " + key).strip();
                };
        return Map.of(
                ProxyLabels.PART,
                "certificate",
                HOST,
                value.host(),
                SOURCE,
                source,
                EXPIRES,
                value.expiresAt().toString(),
                RENEW,
                value.renewAt().toString());
    }
}
