package belt.operations.diagnosis.doctor;

import belt.core.ShellWords;
import belt.core.probe.Header;
import belt.core.probe.RequestProbe.Evidence;
import belt.core.probe.RequestProbe.RouteQuery;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What one node's firewall did with one test request. Pure functions.
///
/// @param lines from `trace-requests.sh`, each starting with `request ID` or `reply ID`
record FirewallTrace(String node, List<String> lines) {
    private static final Pattern RULE =
            Pattern.compile(
                    "\\w+ \\d+ (\\S+) (\\S+) (\\S+) (?:rule (.*?)(?: # handle (\\d+))? \\(verdict (\\w+).*|(?:policy|verdict) (drop).*)");
    private static final Pattern PACKET =
            Pattern.compile(
                    " packet: (?:iif \"([^\"]+)\" )?(oif )?.*ip saddr (\\S+) ip daddr (\\S+) .*(tcp|udp) sport (\\d+) \\w+ dport (\\d+)");
    private static final Pattern MARK =
            Pattern.compile(" (?:policy|verdict) \\w+ +(?:meta )?mark 0x(\\p{XDigit}{1,8})");

    static FirewallTrace of(String node, Evidence evidence, int id) {
        return new FirewallTrace(
                node,
                evidence.trace()
                        .lines()
                        .filter(each ->
                                each.startsWith("request " + id + " ")
                                        || each.startsWith("reply " + id + " "))
                        .filter(each -> !each.contains(" belt_requests "))
                        .toList());
    }

    /// A rule or policy that matched a packet of the request.
    ///
    /// @param handle empty for a policy
    record Match(String node, DropRule.Chain chain, String text, String handle, String verdict) {
        /// Whether it has a statement; comments, names of chains and conditions on the connection's state do not count.
        boolean does(String statements) {
            String code =
                    text.replaceAll(
                            "comment \"[^\"]*\"|(jump|goto|ct status|ct state) (!=? )?\\S+", "");
            return Pattern.compile("(?i)(^|[ \"]|xt_)(" + statements + ")($|[ \"])")
                    .matcher(code)
                    .find();
        }

        String description() {
            return "on %s it matched chain %s of table %s %s: %s"
                    .formatted(node, chain.name(), chain.family(), chain.table(), text);
        }

        List<String> deletion() {
            return handle.isEmpty()
                    ? List.of()
                    : List.of(
                            ShellWords.join(
                                    List.of(
                                            "nft",
                                            "delete",
                                            "rule",
                                            chain.family(),
                                            chain.table(),
                                            chain.name(),
                                            "handle",
                                            handle)));
        }
    }

    /// Without belt's own rules, which the node compares with their desired state.
    Stream<Match> matches() {
        return lines.stream()
                .map(RULE::matcher)
                .filter(Matcher::matches)
                .filter(each -> !each.group(2).startsWith("belt"))
                .map(each ->
                        new Match(
                                node,
                                new DropRule.Chain(each.group(1), each.group(2), each.group(3)),
                                Objects.requireNonNullElse(each.group(4), DropRule.POLICY),
                                Objects.requireNonNullElse(each.group(5), ""),
                                Objects.requireNonNullElse(each.group(6), "drop")));
    }

    /// The packet as the node routed it: after destination NAT, before source NAT, and with its mark.
    Optional<RouteQuery> routed(boolean reply, boolean tunnelled) {
        RouteQuery query = null;
        boolean current = false;
        for (String line :
                lines.stream().filter(each -> each.startsWith("reply") == reply).toList()) {
            Matcher packet = PACKET.matcher(line);
            Matcher mark = MARK.matcher(line);
            if (packet.find()) {
                current = packet.group(5).equals("udp") == tunnelled;
                if (current && (query == null || packet.group(2) == null)) {
                    query =
                            new RouteQuery(
                                    new Header(
                                            tunnelled,
                                            packet.group(3),
                                            Integer.parseInt(packet.group(6)),
                                            packet.group(4),
                                            Integer.parseInt(packet.group(7))),
                                    Objects.requireNonNullElse(packet.group(1), ""),
                                    query == null ? 0 : query.mark());
                }
            } else if (current && query != null && mark.find()) {
                query =
                        new RouteQuery(
                                query.header(), query.device(), Long.parseLong(mark.group(1), 16));
            }
        }
        return Optional.ofNullable(query);
    }
}
