package belt.operations.diagnosis.doctor;

import belt.core.ShellWords;
import belt.net.probe.Purpose;
import belt.operations.diagnosis.doctor.DropRule.Chain;
import belt.operations.diagnosis.doctor.DropRule.Packet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The commands, for root, that get the cluster's packets past a rule. They admit what was seen to be dropped, and delete a
/// rule only where that opens nothing else or nothing better is known. Pure functions.
record RuleRemedy(DropRule rule) {
    /// All that an operator and other nodes connect to, for a node that could not be asked.
    private static final Map<String, List<Integer>> NODE_PORTS =
            Map.of(
                    "tcp",
                    List.of(2376, 2377, 2378, 7946),
                    "udp",
                    List.of(4789, 7946, 51_820, 51_821));

    /// A rule that drops a share of the packets protects nothing, and would still drop all that the probes did not try.
    private static final Pattern BY_CHANCE =
            Pattern.compile("\\b(numgen|statistic|meta random)\\b");

    /// Packets to admit, in the words of each tool.
    private record Match(String nft, String iptables) {}

    List<String> commands() {
        Chain chain = rule.chain();

        String place = ShellWords.join(List.of(chain.family(), chain.table(), chain.name()));
        String name = ShellWords.quote(chain.name());
        String iptables =
                (chain.family().equals("ip6") ? "ip6tables" : "iptables")
                        + (chain.table().equals("filter") ? "" : " -t " + chain.table());
        boolean policy = rule.text().equals(DropRule.POLICY);
        if (rule.handle() > 0 && BY_CHANCE.matcher(rule.text()).find()) {
            return List.of("nft delete rule " + place + " handle " + rule.handle());
        }
        return switch (rule.tool()) {
            case UFW ->
                    ports(false)
                            .flatMap(RuleRemedy::each)
                            .map(port ->
                                    "ufw prepend allow "
                                            + (rule.dropped(each -> each.in().isEmpty())
                                                    ? "out "
                                                    : "")
                                            + port)
                            .toList();
            case FIREWALLD -> List.of(firewalld(), "firewall-cmd --runtime-to-permanent");
            case LEGACY_IPTABLES -> {
                String legacy = iptables.replace("iptables", "iptables-legacy");
                boolean last =
                        policy || (rule.text().startsWith("-j ") && !rule.filtersForwarding());
                yield List.of(
                        last
                                ? legacy + " -vnL " + name
                                : legacy + " -D " + name + " " + rule.text());
            }
            // to accept there would pass by the engine's isolation, and the policy still drops the
            // rest
            case IPTABLES ->
                    rule.filtersForwarding() && chain.table().equals("filter") && rule.handle() > 0
                            ? List.of("nft delete rule " + place + " handle " + rule.handle())
                            : matches()
                                    .map(each ->
                                            iptables
                                                    + " -I "
                                                    + name
                                                    + " "
                                                    + each.iptables()
                                                    + " -j ACCEPT")
                                    .toList();
            case NFT ->
                    matches()
                            .map(each -> "nft insert rule " + place + " " + each.nft() + " accept")
                            .toList();
        };
    }

    private String firewalld() {
        return rule.filtersForwarding()
                ? "firewall-cmd --zone=trusted --add-interface=belt0"
                : ports(false)
                        .flatMap(RuleRemedy::each)
                        .collect(
                                Collectors.joining(" --add-port=", "firewall-cmd --add-port=", ""));
    }

    private Stream<Match> matches() {
        Stream<Match> forwarded =
                rule.dropped(Packet::isForwarded)
                        ? Stream.of(
                                new Match("ct status dnat", "-m conntrack --ctstate DNAT"),
                                new Match(
                                        "ct state established,related",
                                        "-m conntrack --ctstate ESTABLISHED,RELATED"))
                        : Stream.empty();
        Stream<Match> links =
                rule.packets().stream()
                        .filter(RuleRemedy::isOfContainer)
                        .map(Packet::in)
                        .distinct()
                        .sorted()
                        .map(ShellWords::quote)
                        .map(link -> new Match("iifname " + link, "-i " + link));
        return Stream.of(
                        forwarded,
                        links,
                        ports(false).map(each -> match(each, "dport")),
                        ports(true).map(each -> match(each, "sport")))
                .flatMap(each -> each);
    }

    private static boolean isOfContainer(Packet packet) {
        return packet.in().matches("belt0|docker.*|br-.*|bt.*");
    }

    private static Match match(Map.Entry<String, Set<Integer>> ports, String end) {
        String list =
                ports.getValue().stream().map(Object::toString).collect(Collectors.joining(","));
        boolean one = ports.getValue().size() == 1;
        return new Match(
                ports.getKey() + " " + end + " " + (one ? list : "{ " + list + " }"),
                "-p "
                        + ports.getKey()
                        + (one ? " --" + end + " " : " -m multiport --" + end + "s ")
                        + list);
    }

    private static Stream<String> each(Map.Entry<String, Set<Integer>> ports) {
        return ports.getValue().stream().map(port -> port + "/" + ports.getKey());
    }

    /// By protocol.
    private Stream<Map.Entry<String, Set<Integer>>> ports(boolean answers) {
        var ports = new TreeMap<String, Set<Integer>>();
        for (Packet each : rule.packets()) {
            if (each.answer() == answers && !each.isForwarded() && !isOfContainer(each)) {
                ports.computeIfAbsent(each.protocol(), _ -> new TreeSet<>()).add(each.port());
                if (each.purpose() == Purpose.API && !answers && !rule.text().contains("dport")) {
                    NODE_PORTS.forEach((protocol, all) ->
                            ports.computeIfAbsent(protocol, _ -> new TreeSet<>()).addAll(all));
                }
            }
        }
        return ports.entrySet().stream();
    }
}
