package belt.overlay.kernel;

import belt.linux.Sysctl;
import belt.overlay.desired.MeshRules;
import belt.overlay.host.Host;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Turns forwarding on without making the node a router for its neighbours. As the engine does, whoever turns it on
/// sets the policy of `FORWARD` to drop; both stay when the node leaves. A host that is configured as a router keeps
/// its policy.
///
/// @param root of the node's files
record ForwardPolicy(Host host, Path root) {
    private static final Logger LOG = LoggerFactory.getLogger(ForwardPolicy.class);
    private static final List<String> FOLDERS =
            List.of("etc/sysctl.d", "run/sysctl.d", "usr/local/lib/sysctl.d", "usr/lib/sysctl.d");
    private static final String OWN_FILE = "90-belt.conf";

    /// Containers must not advertise routes to the node.
    private static final Pattern NOT_UPLINK =
            Pattern.compile("all|default|lo|(belt|bvx|docker|veth).*|(br-|b[ct])[a-z0-9]{12}");

    /// Where provisioning records the values that it changed.
    private static final String BEFORE = "etc/belt/sysctl.before";

    ForwardPolicy(Host host) {
        this(host, Path.of("/"));
    }

    static String key(String family) {
        return family.equals("ip6") ? "net.ipv6.conf.all.forwarding" : "net.ipv4.ip_forward";
    }

    /// @return 1 if forwarding was off, else 0
    int enable(String family) throws InterruptedException {
        if (host.in(Host.NODE, () -> Sysctl.own().find(key(family))).equals(Optional.of("1"))) {
            return 0;
        }
        close(family);
        return host.in(
                Host.NODE,
                () -> {
                    if (family.equals("ip6")) {
                        keepAdvertisedRoutes();
                    }
                    Sysctl.own().set(key(family), "1");
                    return 1;
                });
    }

    /// With `accept_ra=1`, enabling forwarding would delete the default route that a router has advertised.
    private static void keepAdvertisedRoutes() throws IOException {
        try (Stream<Path> links = Files.list(Path.of("/proc/sys/net/ipv6/conf"))) {
            for (Path link : links.toList()) {
                Path setting = link.resolve("accept_ra");
                if (!NOT_UPLINK.matcher(link.getFileName().toString()).matches()
                        && lines(setting).equals(List.of("1"))) {
                    Files.writeString(setting, "2");
                }
            }
        }
    }

    /// Sets the policy if provisioning has recorded that it turned forwarding on: an engine that finds it on sets none.
    void catchUp(String family) throws InterruptedException {
        if (lines(root.resolve(BEFORE)).contains(key("ip") + "=0")) {
            close(family);
        }
    }

    private void close(String family) throws InterruptedException {
        if (isRouter(family)) {
            return;
        }
        String program = family.equals("ip6") ? "ip6tables" : "iptables";
        String[] drop = {"env", program, "-w", "-P", "FORWARD", "DROP"};
        if (!host.command(Host.NODE, drop).run().succeeded()) {
            host.filter(Host.NODE, withoutIptables(family));
        }
        LOG.info("node {} forwards only for its tasks and containers ({})", host.name(), family);
    }

    /// An engine that is installed later filters the traffic of its bridges itself.
    private static String withoutIptables(String family) {
        var rules = new StringBuilder();
        for (String link : List.of(MeshRules.NODE_LINK, HostLink.PREFIX + "*", "docker*", "br-*")) {
            rules.append("iifname \"%1$s\" accept\noifname \"%1$s\" accept\n".formatted(link));
        }
        return """
        add table %1$s belt_forward
        delete table %1$s belt_forward
        table %1$s belt_forward {
          chain forward {
            type filter hook forward priority 0; policy drop;
            ct status dnat accept
            %2$s
          }
        }
        """
                .formatted(family, rules);
    }

    /// Whether a file other than belt's turns forwarding on at boot.
    boolean isRouter(String family) {
        String keys =
                family.equals("ip6")
                        ? "ipv6[./]conf[./]all[./]forwarding"
                        : "ipv4[./](ip_forward|conf[./]all[./]forwarding)";
        Pattern on = Pattern.compile("\\s*-?net[./]" + keys + "\\s*=\\s*1\\s*");
        var files = new ArrayList<Path>();
        files.add(root.resolve("etc/sysctl.conf"));
        files.add(root.resolve("etc/ufw/sysctl.conf"));
        FOLDERS.forEach(folder -> files.addAll(settingsIn(root.resolve(folder))));
        return files.stream().flatMap(file -> lines(file).stream()).anyMatch(on.asMatchPredicate());
    }

    private static List<Path> settingsIn(Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(".conf"))
                    .filter(file -> !file.endsWith(OWN_FILE))
                    .toList();
        } catch (IOException _) { // most hosts have only some of the folders
            return List.of();
        }
    }

    private static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file, StandardCharsets.ISO_8859_1);
        } catch (IOException _) { // a file that cannot be read sets nothing at boot either
            return List.of();
        }
    }
}
