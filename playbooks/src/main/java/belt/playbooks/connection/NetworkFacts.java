package belt.playbooks.connection;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A node's interfaces and addresses, from what `ip -o` prints.
final class NetworkFacts {
    private static final Pattern LINK =
            Pattern.compile(
                    "\\d+: ([^:@]+)(?:@[^:]*)?: <([^>]*)>.* mtu (\\d+) .*link/(\\S+)(?: ([0-9a-f:]{17}))?.*");
    private static final Pattern ADDRESS =
            Pattern.compile(
                    "\\d+: (\\S+) +(inet6?) ([^/ ]+)(?:/(\\d+))?(?: brd (\\S+))? .*?scope (\\S+).*");

    /// By interface.
    private final Map<String, Map<String, Object>> links = new LinkedHashMap<>();

    /// One address.
    private record Address(String device, boolean six, Map<String, Object> data) {
        String text() {
            return String.valueOf(data.get("address"));
        }
    }

    private final List<Address> addresses = new ArrayList<>();

    NetworkFacts(List<String> links, List<String> addresses) {
        links.stream().map(LINK::matcher).filter(Matcher::matches).forEach(this::link);
        addresses.stream().map(ADDRESS::matcher).filter(Matcher::matches).forEach(this::address);
    }

    private void link(Matcher link) {
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("device", link.group(1));
        data.put("active", List.of(link.group(2).split(",")).contains("UP"));
        data.put("mtu", Long.valueOf(link.group(3)));
        data.put("type", link.group(4));
        if (link.group(5) != null) {
            data.put("macaddress", link.group(5));
        }
        links.put(link.group(1), data);
    }

    private void address(Matcher found) {
        boolean six = found.group(2).equals("inet6");
        int prefix = found.group(4) == null ? (six ? 128 : 32) : Integer.parseInt(found.group(4));
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("address", found.group(3));
        data.put("prefix", Integer.toString(prefix));
        if (six) {
            data.put("scope", found.group(6));
        } else {
            long mask = prefix == 0 ? 0 : 0xffffffffL << 32 - prefix & 0xffffffffL;
            data.put("netmask", dotted(mask));
            data.put("network", dotted(number(found.group(3)) & mask));
            data.put("broadcast", found.group(5) == null ? "" : found.group(5));
        }
        addresses.add(new Address(found.group(1), six, data));
    }

    private static long number(String dotted) {
        long number = 0;
        for (String part : dotted.split("\\.")) {
            number = number << 8 | Integer.parseInt(part);
        }
        return number;
    }

    private static String dotted(long number) {
        return (number >> 24)
                + "."
                + (number >> 16 & 255)
                + "."
                + (number >> 8 & 255)
                + "."
                + (number & 255);
    }

    /// @param route4 the default routes
    void add(List<String> route4, List<String> route6, Map<String, Object> facts) {
        facts.put("ansible_interfaces", List.copyOf(links.keySet()));
        facts.put("ansible_all_ipv4_addresses", texts(false, "127."));
        facts.put("ansible_all_ipv6_addresses", texts(true, "::1"));
        facts.put("ansible_default_ipv4", standard(route4, false));
        facts.put("ansible_default_ipv6", standard(route6, true));
        links.forEach((name, link) -> {
            Map<String, Object> all = new LinkedHashMap<>(link);
            List<Map<String, Object>> four = on(name, false);
            if (!four.isEmpty()) {
                all.put("ipv4", four.getFirst());
            }
            all.put("ipv6", on(name, true));
            facts.put(DetailedFacts.ofInterface(name), all);
        });
    }

    private List<String> texts(boolean six, String own) {
        return addresses.stream()
                .filter(each -> each.six() == six && !each.text().startsWith(own))
                .map(Address::text)
                .toList();
    }

    private List<Map<String, Object>> on(String device, boolean six) {
        return addresses.stream()
                .filter(each -> each.six() == six && each.device().equals(device))
                .map(Address::data)
                .toList();
    }

    /// Empty without a default route, as in Ansible.
    private Map<String, Object> standard(List<String> routes, boolean six) {
        Map<String, Object> data = new LinkedHashMap<>();
        if (routes.isEmpty()) {
            return data;
        }
        String route = routes.getFirst() + " ";
        String device = behind(" dev ", route);
        data.put("interface", device);
        data.put("gateway", behind(" via ", route));
        String source = behind(" src ", route);
        List<Map<String, Object>> all = on(device, six);
        all.stream()
                .filter(each -> source.isEmpty() || source.equals(each.get("address")))
                .findFirst()
                .ifPresent(data::putAll);
        Map<String, Object> link = links.getOrDefault(device, Map.of());
        link.forEach((key, value) -> {
            if (!key.equals("device") && !key.equals("active")) {
                data.put(key, value);
            }
        });
        return data;
    }

    private static String behind(String word, String route) {
        int at = route.indexOf(word);
        return at < 0
                ? ""
                : route.substring(at + word.length(), route.indexOf(' ', at + word.length()));
    }
}
