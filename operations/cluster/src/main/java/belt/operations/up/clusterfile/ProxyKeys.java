package belt.operations.up.clusterfile;

import belt.core.yaml.YamlNode;
import belt.model.state.ProxySettings;
import belt.net.Cidr;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Reads the key `proxy` of a cluster file.
final class ProxyKeys {
    static final String KEY = "proxy";

    private ProxyKeys() {}

    static ProxySettings read(@Nullable YamlNode part) {
        if (part == null) {
            return ProxySettings.DEFAULT;
        }
        Map<String, YamlNode> keys = ClusterFileKeys.PROXY.entries(part);
        YamlNode log = keys.get("access_log");
        return new ProxySettings(
                ranges(keys.get("trusted_proxies")),
                ranges(keys.get("proxy_protocol")),
                log != null && log.read(ClusterFileReader::yesOrNo));
    }

    private static List<String> ranges(@Nullable YamlNode part) {
        return part == null
                ? List.of()
                : part.elements().stream()
                        .map(each -> each.read(ProxyKeys::range))
                        .distinct()
                        .sorted()
                        .toList();
    }

    private static String range(String text) {
        return Cidr.find(text)
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "not an IP address or range, such as 10.1.0.0/24"))
                .toString();
    }
}
