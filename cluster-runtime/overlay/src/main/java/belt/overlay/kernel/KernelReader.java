package belt.overlay.kernel;

import belt.linux.Command;
import belt.overlay.desired.FilterText;
import belt.overlay.desired.KernelEntry;
import belt.overlay.desired.KernelEntry.Kind;
import belt.overlay.desired.MeshRouting;
import belt.overlay.desired.MeshRules;
import belt.overlay.host.Host;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Reads back the entries of {@link KernelWriter}, including changes by others.
final class KernelReader {
    private final Host host;

    KernelReader(Host host) {
        this.host = host;
    }

    /// All entries of belt in a place, with values as returned by {@link FilterText#asRead}.
    Map<KernelEntry, String> read(String place, List<String> families) throws InterruptedException {
        var found = new HashMap<KernelEntry, String>();
        if (place.equals(Host.NODE)) {
            readRoutes(found);
        } else {
            readLinks(place, found);
        }
        host.filter(place, FilterText.declarations(place, families));
        for (String family : families) { // nft 1.0.6 lists only the last of several tables
            String listing = host.output(place, "nft", "-s", "list", "table", family, "belt");
            found.putAll(FilterText.parse(place, listing));
        }
        return found;
    }

    private void readRoutes(Map<KernelEntry, String> found) throws InterruptedException {
        for (String family : List.of("-4", "-6")) {
            String[] ip = {
                "ip", family, "route", "show", "table", "all", "dev", MeshRules.NODE_LINK
            };
            Command.Result routes = host.command(Host.NODE, ip).run();
            for (String line :
                    routes.out().lines().filter(each -> each.contains(" via ")).toList()) {
                String range = line.substring(0, line.indexOf(' '));
                if (line.contains(" table " + MeshRouting.TABLE + " ")) {
                    found.put(new KernelEntry(Host.NODE, Kind.ROUTE, range), "");
                } else if (!line.contains(" table ")) {
                    found.put(new KernelEntry(Host.NODE, Kind.MAIN_ROUTE, range), "");
                }
            }
        }
    }

    private void readLinks(String place, Map<KernelEntry, String> found)
            throws InterruptedException {
        String show =
                """
                neigh show dev vx0 nud permanent
                route show table local type local dev lo
                addr show dev br0
                link show dev br0
                """;
        String lines = host.command(place, "ip", "-o", "-batch", "-").withStdin(show).output();
        lines.lines()
                .map(line -> List.of(line.strip().split("[\\s\\\\]+")))
                .forEach(words -> link(place, words, found));
        host.output(place, "bridge", "fdb", "show", "dev", "vx0")
                .lines()
                .map(line -> List.of(line.strip().split("\\s+")))
                .filter(words -> words.size() > 2 && words.get(1).equals("dst"))
                .forEach(words ->
                        found.put(
                                new KernelEntry(place, Kind.FORWARDING, words.getFirst()),
                                words.get(2)));
    }

    private static void link(String place, List<String> words, Map<KernelEntry, String> found) {
        int mac = words.indexOf("lladdr");
        int ether = words.indexOf("link/ether");
        int ipv6 = words.indexOf("inet6");
        if (mac >= 0) {
            found.put(new KernelEntry(place, Kind.NEIGHBOUR, words.getFirst()), words.get(mac + 1));
        } else if (ether >= 0) {
            found.put(new KernelEntry(place, Kind.MAC, "br0"), words.get(ether + 1));
        } else if (ipv6 >= 0 && words.get(ipv6 + 1).endsWith("/128")) {
            String address = words.get(ipv6 + 1);
            found.put(
                    new KernelEntry(
                            place,
                            Kind.VIRTUAL_ADDRESS,
                            address.substring(0, address.indexOf('/'))),
                    "");
        } else if (words.getFirst().equals("local") && !words.get(1).startsWith("127.")) {
            found.put(new KernelEntry(place, Kind.VIRTUAL_ADDRESS, words.get(1)), "");
        }
    }
}
