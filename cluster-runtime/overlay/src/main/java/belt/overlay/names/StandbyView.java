package belt.overlay.names;

import belt.overlay.names.NameIndex.Asker;
import belt.overlay.names.NameIndex.Scope;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What a group of tasks may resolve, as the files of dnsmasq. Tasks with equal views share a process.
///
/// @param networks searched for names, in this order
/// @param external whether names outside the cluster may be resolved
/// @param upstreams the name servers for those names
/// @param project the Compose project whose services hide their namesakes
record StandbyView(
        List<Scope> networks, boolean external, List<InetAddress> upstreams, String project) {
    /// Aliases are users' text, and must not become options or further entries.
    private static final Pattern NAME =
            Pattern.compile("(?=.{1,253}$)[\\w-]{1,63}(\\.[\\w-]{1,63})*");

    private static final InetAddress RESOLVED_STUB = InetAddress.ofLiteral("127.0.0.53");
    private static final ResolverFile RESOLVED =
            new ResolverFile(Path.of("/run/systemd/resolve/resolv.conf"));

    /// dnsmasq reaches neither the node's loopback addresses nor IPv6. It asks the servers behind systemd-resolved directly.
    static StandbyView of(Asker asker, List<InetAddress> upstreams) {
        List<InetAddress> reachable =
                upstreams.stream()
                        .flatMap(server ->
                                server.equals(RESOLVED_STUB) && Files.exists(RESOLVED.file())
                                        ? RESOLVED.of("").stream()
                                        : Stream.of(server))
                        .filter(server ->
                                server instanceof Inet4Address && !server.isLoopbackAddress())
                        .toList();
        return new StandbyView(
                asker.networks(),
                asker.hasWayOut(),
                asker.hasWayOut() ? reachable : List.of(),
                asker.project());
    }

    /// @param hosts in the format of `/etc/hosts`
    /// @param servers for `--servers-file`
    record Records(String hosts, String servers) {}

    Records records(NameIndex index) {
        var answers = new Answers(index, Directory.NONE, new SplittableRandom());
        var asker = new Asker("", networks, external, project);
        var pointers = new TreeSet<String>();
        var entries = new TreeSet<String>();
        var servers = new StringBuilder();
        upstreams.forEach(
                server -> servers.append("server=").append(server.getHostAddress()).append('\n'));
        for (String name : names(index)) {
            for (String address : answers.find(name, asker).best()) {
                (isPointer(index, address, name) ? pointers : entries)
                        .add(address + " " + name + "\n");
            }
            if (external && name.contains(".")) {
                // Other record types of this name are not forwarded, but its subdomains are.
                servers.append("server=/" + name + "/\nserver=/*." + name + "/#\n");
            }
        }
        // A reverse lookup returns the first name of an address.
        return new Records(
                String.join("", pointers) + String.join("", entries), servers.toString());
    }

    private Set<String> names(NameIndex index) {
        var names = new TreeSet<String>();
        for (Scope network : networks) {
            for (String name : index.names(network.id())) {
                names.add(name.toLowerCase(Locale.ROOT));
                names.add((name + "." + network.name()).toLowerCase(Locale.ROOT));
            }
        }
        names.removeIf(name -> !NAME.matcher(name).matches());
        return names;
    }

    private boolean isPointer(NameIndex index, String address, String name) {
        return networks.stream()
                .anyMatch(network ->
                        name.equalsIgnoreCase(
                                index.nameOf(network.id(), address) + "." + network.name()));
    }
}
