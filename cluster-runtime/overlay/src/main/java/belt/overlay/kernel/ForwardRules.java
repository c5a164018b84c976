package belt.overlay.kernel;

import belt.linux.Command;
import belt.overlay.desired.MeshRules;
import belt.overlay.host.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Rules that let the node forward belt's packets although its default policy is to drop, as set by the engine. They
/// are appended, so that rules of the engine and of the node's owner come first.
///
/// @param programs `iptables`, `ip6tables`
/// @param rules each without the verb
record ForwardRules(Host host, List<String> programs, List<List<String>> rules) {
    /// Accepts connections that were redirected to a link, and all packets that come from it.
    static List<List<String>> through(String links) {
        return List.of(
                List.of("FORWARD", "-i", links, "-j", "ACCEPT"),
                List.of(
                        "FORWARD",
                        "-o",
                        links,
                        "-m",
                        "conntrack",
                        "--ctstate",
                        "DNAT,ESTABLISHED,RELATED",
                        "-j",
                        "ACCEPT"));
    }

    /// Adds missing rules.
    ///
    /// @return the number of added rules
    int keep() throws InterruptedException {
        int missing = 0;
        for (String program : programs) {
            for (List<String> rule : rules) {
                if (!run(program, "-C", rule)) {
                    missing += run(program, "-A", rule) ? 1 : 0;
                }
            }
        }
        return missing;
    }

    /// What keeps packets from being forwarded, or will once the policy changes.
    List<KernelDifference> differences(String where) throws InterruptedException {
        var all = new ArrayList<KernelDifference>();
        for (String program : programs) {
            String[] list = {"env", program, "-w", "-S", "FORWARD"};
            Command.Result listing = host.command(Host.NODE, list).run();
            if (!listing.succeeded()) {
                continue; // a node without iptables has no such rules either
            }
            List<List<String>> missing = new ArrayList<>();
            for (List<String> rule : rules) {
                if (!run(program, "-C", rule)) {
                    missing.add(rule);
                }
            }
            find(program, listing.out().lines().toList(), missing)
                    .forEach((kind, what) -> all.add(new KernelDifference(kind, where, what)));
        }
        return all;
    }

    /// @param listing the chain as `iptables -S` prints it, its policy first
    static Map<KernelDifference.Kind, String> find(
            String program, List<String> listing, List<List<String>> missing) {
        if (!missing.isEmpty()) {
            boolean drops = listing.contains("-P FORWARD DROP");
            String rule = program + " -A " + String.join(" ", missing.getFirst()) + " is missing";
            return drops
                    ? Map.of(KernelDifference.Kind.FORWARD, rule + ", and the policy is DROP")
                    : Map.of(KernelDifference.Kind.RULE, rule);
        }
        return listing.stream()
                .takeWhile(line -> !line.contains(" " + MeshRules.NODE_LINK + " "))
                .filter(line -> line.matches("-A FORWARD -j (DROP|REJECT.*)"))
                .findFirst()
                .map(line ->
                        Map.of(
                                KernelDifference.Kind.BLOCKED,
                                program + " " + line + " comes before belt's rules"))
                .orElse(Map.of());
    }

    void remove() throws InterruptedException {
        for (String program : programs) {
            for (List<String> rule : rules) {
                run(program, "-D", rule);
            }
        }
    }

    /// @return whether the program succeeded; a node without iptables has no such rules either
    private boolean run(String program, String verb, List<String> rule)
            throws InterruptedException {
        var line = new ArrayList<>(List.of("env", program, "-w", verb)); // status 127 if missing
        line.addAll(rule);
        return host.command(Host.NODE, line).run().succeeded();
    }
}
