package belt.cluster.cloud;

import belt.provider.testkit.CloudGuest;
import belt.provider.testkit.CloudGuest.Opening;
import java.util.List;
import java.util.stream.Collectors;

/// A cloud machine's network from one start to its stop, with the vendor's firewall around it. Used by one thread.
final class Hypervisor {
    private final Internet internet;
    private final Namespace own;
    private final Namespace machine;
    private String rules = "";
    private boolean hotplugged;

    private Hypervisor(Internet internet, Namespace own, Namespace machine) {
        this.internet = internet;
        this.own = own;
        this.machine = machine;
    }

    /// @param number of this start, among all of the bed
    static Hypervisor create(Internet internet, Wiring wiring, CloudGuest guest, int number)
            throws InterruptedException {
        CloudGuest.Addresses at = guest.addresses();
        Namespace own = Namespace.create("h" + number);
        var made = new Hypervisor(internet, own, Host.network(guest.id()));
        made.enforce(guest);
        // ARP needs a sender: an address from the range for benchmarks (RFC 2544)
        String sender = "198.18.%d.%d".formatted(number >> 8, number & 255);
        String outside = at.publicAddress().isEmpty() ? sender : at.publicAddress();
        internet.plug(own, "wan", Internet.PUBLIC, outside, Internet.MTU);
        internet.plug(own, "vpc", internet.vpc(at.vpc()), at.privateAddress(), wiring.vpcMtu());
        own.ip(
                "addr add %s/32 dev lo\nroute add %s dev vpc\n%s"
                        .formatted(sender, at.vpcRange(), Internet.ROUTES));
        own.set(
                "ipv4.ip_forward=1",
                "ipv4.conf.all.proxy_arp=1",
                "ipv4.neigh.wan.proxy_delay=0",
                "ipv4.neigh.vpc.proxy_delay=0");
        wiring.connect(made.machine, own, at);
        return made;
    }

    Namespace machine() {
        return machine;
    }

    /// Runs {@link Wiring#hotplug}, once.
    void hotplug(Wiring wiring, CloudGuest guest) throws InterruptedException {
        if (!hotplugged) {
            wiring.hotplug(machine, own, guest.addresses());
            hotplugged = true;
        }
    }

    /// Replaces the rules in one transaction. As at both vendors, connections that exist continue.
    void enforce(CloudGuest guest) throws InterruptedException {
        String wanted =
                """
                table ip firewall
                flush table ip firewall
                table ip firewall {
                    chain passing {
                        type filter hook forward priority filter; policy drop;
                        ct state established,related accept
                %s%s%s
                        counter comment "refused"
                    }
                }
                """
                        .formatted(
                                rules("iifname { wan, vpc } ip saddr", guest.inbound()),
                                // to its own public address, which is then the source too
                                rules(
                                        "iifname eth0 oifname eth0 ct original ip daddr",
                                        guest.inbound()),
                                rules("oifname { wan, vpc } ip daddr", guest.outbound()));
        if (!wanted.equals(rules)) {
            own.nft(wanted);
            rules = wanted;
        }
    }

    private static String rules(String match, List<Opening> openings) {
        return openings.stream()
                .flatMap(each ->
                        each.peers().stream()
                                .map(peer ->
                                        "%s %s %s counter accept\n"
                                                .formatted(match, peer, service(each))))
                .collect(Collectors.joining());
    }

    private static String service(Opening opening) {
        return switch (opening.protocol()) {
            case "all" -> "";
            case "tcp", "udp" ->
                    "%1$s dport >= %2$d %1$s dport <= %3$d"
                            .formatted(opening.protocol(), opening.fromPort(), opening.toPort());
            default ->
                    "ip protocol icmp"
                            + (opening.fromPort() < 0 ? "" : " icmp type " + opening.fromPort())
                            + (opening.toPort() < 0 ? "" : " icmp code " + opening.toPort());
        };
    }

    void remove() throws InterruptedException {
        internet.unplug(own, "wan");
        internet.unplug(own, "vpc");
        own.remove();
        machine.remove();
    }
}
