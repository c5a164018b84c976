package belt.overlay.desired;

import belt.overlay.host.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The routing rules that send marked packets, and no others, to the table with the route to the ingress network.
///
/// Packets of a connection are marked in both directions, so that a strict reverse path filter finds the task behind
/// the link. What comes from that link passes the table by, since the client may have an address in the same range.
///
/// @param family `ip` or `ip6`
public record MeshRouting(Host host, String family) {
    public static final String TABLE = "7710";

    /// Before Tailscale's rules, whose table may have a route for the same range.
    private static final int DEFAULT_PRIORITY = 5200;

    private static final int RULES = 4;
    private static final String MARKED = "fwmark " + Marks.PACKET + "/" + Marks.PACKET;
    private static final Pattern LINE = Pattern.compile("(\\d{1,10}):\\s+(.*?)( proto \\S+)?\\s*");
    private static final Pattern OURS =
            Pattern.compile(
                    "from \\S+ %s (lookup %s|iif %s goto .*|nop)"
                            .formatted(MARKED, TABLE, MeshRules.NODE_LINK));

    /// @param text as `ip rule` prints and takes it
    record Rule(long priority, String text) {
        boolean isOurs() {
            return OURS.matcher(text).matches();
        }

        private String arguments() {
            return "pref " + priority + " " + text;
        }
    }

    static List<Rule> parse(String listing) {
        return listing.replaceAll(" \\[(detached|unresolved)]", "")
                .lines()
                .map(LINE::matcher)
                .filter(Matcher::matches)
                .map(line -> new Rule(Long.parseLong(line.group(1)), line.group(2)))
                .toList();
    }

    /// belt's rules come before those of others: a rule that is added without a priority, as wg-quick does with the one
    /// that takes all traffic, lands just before the first.
    List<Rule> wanted(List<Rule> present) {
        long first =
                present.stream()
                        .filter(rule -> !rule.isOurs() && rule.priority() > RULES)
                        .mapToLong(rule -> rule.priority() - RULES)
                        .reduce(DEFAULT_PRIORITY, Math::min);
        long start =
                present.stream()
                        .filter(Rule::isOurs)
                        .mapToLong(Rule::priority)
                        .reduce(first, Math::min);
        String all = "from all " + MARKED;
        String tasks = "from " + MeshRules.ingressAddress(family) + " " + MARKED;
        return List.of(
                new Rule(start, tasks + " lookup " + TABLE), // a task calls a published port
                new Rule(start + 1, all + " iif " + MeshRules.NODE_LINK + " goto " + (start + 3)),
                new Rule(start + 2, all + " lookup " + TABLE),
                new Rule(start + 3, all + " nop"));
    }

    public boolean stands() throws InterruptedException {
        List<Rule> present = read();
        return ours(present).equals(wanted(present));
    }

    /// @return 1 if the rules had to be corrected, else 0
    public int keep() throws InterruptedException {
        List<Rule> present = read();
        List<Rule> wanted = wanted(present);
        if (ours(present).equals(wanted)) {
            return 0;
        }
        var lines = new ArrayList<String>();
        for (Rule rule : wanted.reversed()) {
            if (!present.contains(rule)) {
                // systemd-networkd removes the rules of others, except the kernel's
                lines.add("rule add " + rule.arguments() + " protocol kernel");
            }
        }
        lines.addAll(deletions(present.stream().filter(each -> !wanted.contains(each)).toList()));
        run(lines);
        return 1;
    }

    public void remove() throws InterruptedException {
        run(deletions(read()));
    }

    private static List<Rule> ours(List<Rule> rules) {
        return rules.stream().filter(Rule::isOurs).toList();
    }

    private static List<String> deletions(List<Rule> rules) {
        return ours(rules).stream().map(rule -> "rule del " + rule.arguments()).toList();
    }

    private List<Rule> read() throws InterruptedException {
        return parse(host.output(Host.NODE, "ip", option(), "rule", "show"));
    }

    private void run(List<String> lines) throws InterruptedException {
        if (!lines.isEmpty()) {
            host.command(Host.NODE, "ip", option(), "-force", "-batch", "-")
                    .withStdin(String.join("\n", lines) + "\n")
                    .output();
        }
    }

    private String option() {
        return family.equals("ip6") ? "-6" : "-4";
    }
}
