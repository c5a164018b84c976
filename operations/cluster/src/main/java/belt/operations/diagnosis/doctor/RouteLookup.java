package belt.operations.diagnosis.doctor;

import belt.core.probe.Header;
import belt.core.probe.RequestProbe.RouteQuery;
import belt.net.Cidr;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The kernel's answer to a route query, as `look-up-route.sh` prints it. Pure functions.
record RouteLookup(RouteQuery query, DropOutput output) {
    /// The first line of a section; empty if there is none.
    String first(String section) {
        return output.lines(section).stream().findFirst().map(RouteLookup::tidy).orElse("");
    }

    private static String tidy(String line) {
        return line.replaceAll("[\\s\\\\]+", " ").strip();
    }

    /// The word after a keyword; empty if the line lacks it.
    static String after(String keyword, String line) {
        List<String> words = List.of(line.split("\\s+"));
        int at = words.indexOf(keyword);
        return at < 0 || at + 1 == words.size() ? "" : words.get(at + 1);
    }

    String device() {
        return after("dev", first("route"));
    }

    String gateway() {
        return after("via", first("route"));
    }

    boolean isLocal() {
        return first("route").startsWith("local ");
    }

    String neighbour() {
        return output.lines("neighbour").stream()
                .filter(each -> after("dev", each).equals(device()))
                .findFirst()
                .orElse("");
    }

    /// The route, and the rules that refer to its table.
    String description() {
        String table = after("table", first("route"));
        return first("entry")
                + output.lines("rules").stream()
                        .filter(each -> !table.isEmpty() && after("lookup", each).equals(table))
                        .map(each -> "; rule " + tidy(each))
                        .collect(Collectors.joining());
    }

    /// Routes for the destination, and rules, that discard packets.
    List<String> discarding() {
        return Stream.concat(
                        output.lines("discarding").stream().map(each -> "route " + each),
                        output.lines("rules").stream()
                                .filter(each -> each.matches(".* (blackhole|unreachable|prohibit)"))
                                .map(each -> "rule " + tidy(each)))
                .toList();
    }

    /// The IPsec policies whose selectors match the packet, and that block it or require a transformation.
    List<String> policies() {
        Header packet = query.header();
        String directions = isLocal() ? "in" : query.device().isEmpty() ? "out" : "fwd|out";
        return output.lines("policies").stream()
                .map(RouteLookup::tidy)
                .filter(policy -> {
                    String selector = policy.replaceFirst(" dir .*", "");
                    return after("dir", policy).matches(directions)
                            && (policy.contains("action block") || policy.contains(" tmpl "))
                            && covers(after("src", selector), packet.source())
                            && covers(after("dst", selector), packet.destination())
                            && List.of("", packet.protocol(), packet.udp() ? "17" : "6")
                                    .contains(after("proto", selector))
                            && List.of("", Integer.toString(packet.port()))
                                    .contains(after("dport", selector))
                            && List.of("", Integer.toString(packet.sourcePort()))
                                    .contains(after("sport", selector));
                })
                .toList();
    }

    static boolean covers(String range, String address) {
        return Cidr.find(range)
                .flatMap(each -> Cidr.find(address).filter(each::contains))
                .isPresent();
    }
}
