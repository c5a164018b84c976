package belt.overlay.kernel;

import belt.api.NetworkMessage.NetworkDelivery;
import belt.core.BeltException;
import belt.linux.Command;
import belt.linux.Sysctl;
import belt.model.Network.Subnet;
import belt.model.NetworkAttachment;
import belt.model.Protocol;
import belt.net.Cidr;
import belt.overlay.host.Host;
import belt.overlay.host.OverlayProblem;
import belt.overlay.kernel.TaskNetworks.Joined;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/// Network namespaces of tasks that are plain processes: an interface for each network, and `out0` for external access
/// through the node.
final class TaskNamespaces {
    /// Replies from the address of `out0` leave there, also where the default route is the ingress network's.
    private static final String OWN_ROUTES = "77";

    private static final String READY = "belt ready";

    private final Host host;
    private final ContainerLinks links;
    private final HostPorts ports;

    TaskNamespaces(Host host, ContainerLinks links) {
        this.host = host;
        this.links = links;
        this.ports = new HostPorts(host);
    }

    private String place(String task) {
        return place(host, task);
    }

    static String place(Host host, String task) {
        return host.place("task-" + task);
    }

    static String link(String task) {
        return HostLink.PREFIX + ContainerLinks.shortId(task);
    }

    /// @param find returns a network on this node, or throws
    Joined join(TaskNetworks.Place task, Function<String, NetworkDelivery> find)
            throws InterruptedException {
        String place = place(task.task());
        String first = task.attachments().getFirst().network();
        var joined =
                new Joined(
                        host.namespace(place),
                        find.apply(first).network().subnets().getFirst().gateway());
        if (isReady(place)) {
            return joined;
        }
        leave(task.task()); // an incomplete namespace of a failed attempt
        Command.of("ip", "netns", "add", place).output();
        try {
            host.in(place, TaskNamespaces::settings);
            host.batch(place, "ip", List.of("link set dev lo up"));
            boolean hasWayOut = false;
            for (int i = 0; i < task.attachments().size(); i++) {
                NetworkAttachment attachment = task.attachments().get(i);
                NetworkDelivery network = find.apply(attachment.network());
                attach(place, task.task(), i, attachment, network);
                hasWayOut |= !network.network().spec().internal();
            }
            if (hasWayOut) {
                openWayOut(place, task);
            }
            host.batch(place, "ip", List.of("link set dev lo alias \"" + READY + "\""));
            return joined;
        } catch (BeltException e) {
            leave(task.task());
            throw e;
        }
    }

    private boolean isReady(String place) throws InterruptedException {
        return host.namespace(place).exists()
                && host.output(place, "ip", "link", "show", "dev", "lo").contains(READY);
    }

    private static boolean settings() {
        var sysctl = Sysctl.own();
        sysctl.set("net.ipv4.conf.all.rp_filter", "0");
        sysctl.set("net.ipv4.conf.default.rp_filter", "0");
        // as in containers: a process can listen on its service's port, whatever its user
        sysctl.set("net.ipv4.ip_unprivileged_port_start", "0");
        // the visitors of an overloaded proxy wait in its accept queue
        if (sysctl.find("net.core.somaxconn").isPresent()) {
            sysctl.set("net.core.somaxconn", "65535");
        }
        return true;
    }

    private void attach(
            String place,
            String task,
            int index,
            NetworkAttachment attachment,
            NetworkDelivery network)
            throws InterruptedException {
        List<String> addresses =
                attachment.addresses().stream()
                        .map(address -> address.substring(0, address.indexOf('/')))
                        .toList();
        String endpoint = Integer.toString(index, Character.MAX_RADIX) + task;
        NetworkLink made = links.attach(network, endpoint, addresses);
        String name = "eth" + index;
        host.batch(
                Host.NODE,
                "ip",
                List.of("link set dev " + made.name() + " netns " + place + " name " + name));
        var lines = new ArrayList<String>();
        for (String address : attachment.addresses()) {
            String nodad = address.indexOf(':') < 0 ? "" : " nodad";
            lines.add("addr add " + address + " dev " + name + nodad);
        }
        lines.add("link set dev " + name + " up");
        host.batch(place, "ip", lines);
        if (network.network().spec().ingress()) {
            answerThroughGateway(place, name, addresses, network);
        }
    }

    /// By the default route, as in a container: a UDP socket that is bound to no address takes its source from the route.
    private void answerThroughGateway(
            String place, String name, List<String> addresses, NetworkDelivery network)
            throws InterruptedException {
        for (String address : addresses) {
            Optional<Subnet> subnet =
                    network.network().subnets().stream()
                            .filter(each -> Cidr.parse(each.range()).contains(Cidr.parse(address)))
                            .findFirst();
            if (subnet.isPresent()) {
                String family = address.indexOf(':') < 0 ? "-4" : "-6";
                run(
                        place,
                        "ip "
                                + family
                                + " route add default via "
                                + subnet.get().gateway()
                                + " dev "
                                + name);
            }
        }
    }

    private void run(String place, String command) throws InterruptedException {
        host.output(place, command.split(" "));
    }

    private void openWayOut(String place, TaskNetworks.Place task) throws InterruptedException {
        String name = link(task.task());
        List<HostLink> others = ports.links();
        for (TaskNetworks.HostPort port : task.ports()) {
            requireFree(port, others);
        }
        var link = new HostLink(name, HostLink.freeAddress(others), task.ports());
        connect(place, link);
        host.batch(
                place,
                "ip",
                List.of(
                        "route add default via " + HostLink.NODE_ADDRESS + " dev out0 metric 100",
                        "rule add from " + link.address() + " lookup " + OWN_ROUTES));
        answerHostPortsAtTheNode(place, task.ports());
        host.in(
                Host.NODE,
                () -> {
                    // 127.0.0.1 reaches host ports; a rule blocks access to 127.0.0.1 from tasks
                    Sysctl.own().set("net.ipv4.conf." + name + ".route_localnet", "1");
                    Sysctl.own().set("net.ipv4.conf." + name + ".rp_filter", "0");
                    return name;
                });
        ports.write();
    }

    private void connect(String place, HostLink link) throws InterruptedException {
        String name = link.name();
        String node = HostLink.NODE_ADDRESS;
        host.batch(
                Host.NODE,
                "ip",
                List.of(
                        "link add name " + name + " type veth peer name out0 netns " + place,
                        "link set dev " + name + " alias \"" + link.alias() + "\"",
                        "addr add " + node + " peer " + link.address() + "/32 dev " + name,
                        "link set dev " + name + " up"));
        host.batch(
                place,
                "ip",
                List.of(
                        "addr add " + link.address() + " peer " + node + "/32 dev out0",
                        "link set dev out0 up",
                        "route add default via " + node + " dev out0 table " + OWN_ROUTES));
    }

    /// Gives a network's namespace an `out0` too. Only DNS queries of its unprivileged processes are routed there.
    void openUplink(String network) throws InterruptedException {
        String place = host.place(network);
        if (host.command(place, "ip", "link", "show", "dev", "out0").run().out().contains(READY)) {
            return;
        }
        host.command(Host.NODE, "ip", "link", "del", "dev", link(network)).run();
        host.command(place, "ip", "rule", "del", "lookup", OWN_ROUTES).run();
        connect(place, new HostLink(link(network), HostLink.freeAddress(ports.links()), List.of()));
        run(place, "ip rule add iif lo uidrange 1-65534 dport 53 lookup " + OWN_ROUTES);
        ports.write();
        host.batch(place, "ip", List.of("link set dev out0 alias \"" + READY + "\""));
    }

    void closeUplink(String network) throws InterruptedException {
        host.command(Host.NODE, "ip", "link", "del", "dev", link(network)).run();
        ports.write();
    }

    /// A UDP socket that is bound to no address would reply by the default route. The routes to its networks still count.
    private void answerHostPortsAtTheNode(String place, List<TaskNetworks.HostPort> forwarded)
            throws InterruptedException {
        var rules = new ArrayList<String>();
        forwarded.stream()
                .filter(port -> port.protocol() == Protocol.UDP)
                .map(TaskNetworks.HostPort::target)
                .distinct()
                .forEach(port ->
                        rules.add(
                                "rule add priority 101 ipproto 17 sport "
                                        + port
                                        + " lookup "
                                        + OWN_ROUTES));
        if (!rules.isEmpty()) {
            rules.add("rule add priority 100 lookup main suppress_prefixlength 0");
            host.batch(place, "ip", rules);
        }
    }

    private static void requireFree(TaskNetworks.HostPort port, List<HostLink> others) {
        boolean taken =
                others.stream()
                        .flatMap(link -> link.ports().stream())
                        .anyMatch(other ->
                                other.protocol() == port.protocol()
                                        && other.published() == port.published());
        if (taken) {
            throw new BeltException.OperationFailed(
                    OverlayProblem.PORT_TAKEN,
                    "port "
                            + port.published()
                            + "/"
                            + port.protocol().name().toLowerCase(Locale.ROOT)
                            + " of this node is already forwarded to another process");
        }
    }

    void leave(String task) throws InterruptedException {
        String place = place(task);
        if (host.namespace(place).exists()) {
            // removed at once, since the namespace may be held open for a while
            for (String line : host.output(place, "ip", "-o", "link").lines().toList()) {
                String name = line.split("[:@]")[1].strip();
                if (!name.equals("lo")) {
                    host.command(place, "ip", "link", "del", "dev", name).run();
                }
            }
            Command.of("ip", "netns", "del", place).run();
            ports.write();
        }
    }

    /// @return the number of reverted changes by others
    int repair() throws InterruptedException {
        return ports.repair();
    }
}
