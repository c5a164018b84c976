package belt.control.dns;

import belt.core.Secret;
import belt.model.dns.DnsSettings;
import java.time.Duration;
import java.util.List;

/// A service that hosts DNS zones. Calls have a timeout and may run concurrently.
interface DnsBackend extends AutoCloseable {
    Duration TIMEOUT = Duration.ofSeconds(10);

    /// The records stored under exactly this name, not those that a wildcard supplies.
    List<DnsRecord> list(String zone, String name) throws DnsFailure;

    /// Applies both lists in one transaction.
    ///
    /// @param remove as returned by {@link #list}
    void change(String zone, List<DnsRecord> remove, List<DnsRecord> add) throws DnsFailure;

    @Override
    default void close() {}

    static DnsBackend of(DnsSettings.Provider provider, Secret secret) {
        return switch (provider) {
            case DnsSettings.Rfc2136 server -> new Rfc2136Backend(server, secret);
            case DnsSettings.Cloudflare api -> new CloudflareBackend(api, secret);
        };
    }
}
