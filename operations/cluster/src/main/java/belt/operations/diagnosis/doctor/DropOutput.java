package belt.operations.diagnosis.doctor;

import belt.net.probe.DropScript;
import belt.net.probe.Purpose;
import belt.operations.diagnosis.doctor.DropRule.Chain;
import belt.operations.diagnosis.doctor.DropRule.Packet;
import belt.operations.diagnosis.doctor.DropRule.Tool;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads what {@link DropScript} printed on a node. Pure functions.
///
/// @param node the machine's name
/// @param sections the lines of each, by its name
record DropOutput(String node, Map<String, List<String>> sections) {
    private static final Pattern VERDICT =
            Pattern.compile(
                    "trace id \\S+ (\\S+) (\\S+) (\\S+) (?:rule (.*?)(?: # handle (\\d{1,18}))? \\(verdict drop\\)|(?:policy|verdict) drop).*");
    private static final Pattern PORTS =
            Pattern.compile(" (tcp|udp) sport (\\d{1,5}) \\w+ dport (\\d{1,5})");
    private static final Pattern COUNTED = Pattern.compile("\\[(\\d{1,18}):\\d+] -A (\\S+) (.*)");
    private static final Pattern COUNTED_POLICY =
            Pattern.compile(":(\\S+) DROP \\[(\\d{1,18}):\\d+]");
    private static final Set<String> IPTABLES_TABLES =
            Set.of("filter", "raw", "mangle", "security");
    private static final int PROBE_PORT = 7946;

    /// A counter says nothing about the packets, and a few may be anybody's.
    private static final int MIN_COUNTED = 3;

    /// Such a rule counts the resets that follow probes which were lost elsewhere.
    private static final Pattern DROPS_INVALID = Pattern.compile("(?<!!) --(ct)?state INVALID ");

    static DropOutput parse(String node, String output) {
        var sections = new HashMap<String, List<String>>();
        var lines = new ArrayList<String>();
        for (String line : output.lines().toList()) {
            if (line.startsWith("== ")) {
                lines = new ArrayList<>();
                sections.put(line.substring("== ".length()), lines);
            } else {
                lines.add(line.strip());
            }
        }
        return new DropOutput(node, sections);
    }

    /// Those with a trace first. belt's own are left out: nodes compare them with what they should be.
    ///
    /// @param dataPort the UDP port of VXLAN
    List<DropRule> rules(int dataPort) {
        Map<DropRule, Long> before = counters("before");
        Stream<DropRule> counted =
                counters("after").entrySet().stream()
                        .filter(each ->
                                each.getValue() - before.getOrDefault(each.getKey(), 0L)
                                        >= MIN_COUNTED)
                        .sorted(
                                Comparator.comparingLong(each ->
                                        before.getOrDefault(each.getKey(), 0L) - each.getValue()))
                        .map(Map.Entry::getKey);
        return Stream.concat(traced(dataPort), counted).toList();
    }

    List<String> lines(String section) {
        return sections.getOrDefault(section, List.of());
    }

    private Stream<DropRule> traced(int dataPort) {
        var packets = new LinkedHashMap<DropRule, Set<Packet>>();
        List<String> lines = lines("trace");
        for (int i = 1; i < lines.size(); i++) {
            Matcher verdict = VERDICT.matcher(lines.get(i));
            if (verdict.matches() && !verdict.group(2).startsWith("belt")) {
                var chain = new Chain(verdict.group(1), verdict.group(2), verdict.group(3));
                String text =
                        Objects.requireNonNullElse(verdict.group(4), DropRule.POLICY)
                                .replaceAll("counter packets \\d+ bytes \\d+ ", "");
                long handle = verdict.group(5) == null ? 0 : Long.parseLong(verdict.group(5));
                var rule = new DropRule(node, tool(chain), chain, text, handle, Set.of());
                findPacket(lines.get(i - 1), dataPort)
                        .ifPresent(each ->
                                packets.computeIfAbsent(rule, _ -> new HashSet<>()).add(each));
            }
        }
        return packets.entrySet().stream()
                .map(each -> {
                    DropRule rule = each.getKey();
                    return new DropRule(
                            node,
                            rule.tool(),
                            rule.chain(),
                            rule.text(),
                            rule.handle(),
                            each.getValue());
                });
    }

    /// iptables keeps its rules in nftables, and refuses a table of its own in which it meets others.
    private Tool tool(Chain chain) {
        if (chain.table().equals("firewalld")) {
            return Tool.FIREWALLD;
        }
        if (!chain.family().matches("ip6?")
                || !IPTABLES_TABLES.contains(chain.table())
                || chain.name().matches("input|output|forward|prerouting|postrouting")) {
            return Tool.NFT;
        }
        boolean ufw =
                sections.containsKey("ufw")
                        && chain.table().equals("filter")
                        && chain.name().matches("INPUT|OUTPUT|ufw.*(input|output)");
        return ufw ? Tool.UFW : Tool.IPTABLES;
    }

    private static Optional<Packet> findPacket(String line, int dataPort) {
        Matcher ports = PORTS.matcher(line);
        if (!ports.find()) {
            return Optional.empty();
        }
        String protocol = ports.group(1);
        int from = Integer.parseInt(ports.group(2));
        int to = Integer.parseInt(ports.group(3));
        String source = value(line, " ip6? saddr (\\S+)");
        String in = value(line, " iif \"([^\"]+)\"");
        String out = value(line, " oif \"([^\"]+)\"");
        if (protocol.equals("udp") && List.of(dataPort, PROBE_PORT, 51_820, 51_821).contains(to)) {
            return Optional.of(
                    new Packet(
                            to == PROBE_PORT ? Purpose.PEER : null,
                            false,
                            protocol,
                            to,
                            source,
                            in,
                            out));
        }
        return Purpose.ofPort(from)
                .map(purpose -> new Packet(purpose, false, protocol, to, source, in, out))
                .or(() ->
                        Purpose.ofPort(to)
                                .map(purpose ->
                                        new Packet(
                                                purpose, true, protocol, from, source, in, out)));
    }

    private static String value(String line, String pattern) {
        return Pattern.compile(pattern)
                .matcher(line)
                .results()
                .map(each -> each.group(1))
                .findFirst()
                .orElse("");
    }

    private Map<DropRule, Long> counters(String section) {
        var counters = new LinkedHashMap<DropRule, Long>();
        String table = "";
        for (String line : lines(section)) {
            Matcher rule = COUNTED.matcher(line);
            Matcher policy = COUNTED_POLICY.matcher(line);
            if (line.startsWith("*")) {
                table = line.substring(1);
            } else if (rule.matches() && !DROPS_INVALID.matcher(line).find()) {
                counters.merge(
                        legacy(table, rule.group(2), rule.group(3)),
                        Long.parseLong(rule.group(1)),
                        Long::sum);
            } else if (policy.matches()) {
                counters.put(
                        legacy(table, policy.group(1), DropRule.POLICY),
                        Long.parseLong(policy.group(2)));
            }
        }
        return counters;
    }

    private DropRule legacy(String table, String chain, String text) {
        return new DropRule(
                node, Tool.LEGACY_IPTABLES, new Chain("ip", table, chain), text, 0, Set.of());
    }
}
