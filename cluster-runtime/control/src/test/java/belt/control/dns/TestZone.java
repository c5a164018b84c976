package belt.control.dns;

import belt.model.dns.DnsSettings;
import java.io.IOException;
import java.util.List;

/// A DNS service on loopback with the zone `shop.test`. Tests read and edit it without belt's back ends.
public interface TestZone extends AutoCloseable {
    String NAME = "shop.test";
    String SECRET = "dGhlIGtleSBvZiBhIHpvbmUgdXNlZCBieSB0ZXN0cyE=";

    DnsSettings.Provider provider();

    List<String> values(String name, String type) throws IOException;

    long ttl(String name) throws IOException;

    void add(String name, String type, String value) throws IOException;

    @Override
    void close();
}
