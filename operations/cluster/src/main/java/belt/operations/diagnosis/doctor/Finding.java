package belt.operations.diagnosis.doctor;

import belt.core.NameRanges;
import belt.core.ShellWords;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A cause that was found, wherever in the cluster.
///
/// @param cause what is wrong
/// @param nodes where, by name
/// @param evidence what was seen there, a line each
/// @param command to try next
/// @param mends whether that was made for what was seen, and is not what usually helps
public record Finding(
        Cause cause, List<String> nodes, List<String> evidence, String command, boolean mends) {
    public Finding {
        nodes = List.copyOf(nodes);
        evidence = List.copyOf(evidence);
    }

    Finding(Cause cause, List<String> nodes, List<String> evidence, String command) {
        this(cause, nodes, evidence, command, false);
    }

    /// @param commands for root on the node
    static Finding mended(Cause cause, String node, List<String> evidence, List<String> commands) {
        String script =
                commands.stream().map(each -> "sudo " + each).collect(Collectors.joining(" && "));
        return commands.isEmpty()
                ? new Finding(cause, List.of(node), evidence, Cause.OWN_FIREWALL)
                : new Finding(
                        cause,
                        List.of(node),
                        evidence,
                        "belt ssh "
                                + node
                                + " "
                                + (script.matches("[\\w ./,]+")
                                        ? script
                                        : "-- " + ShellWords.quote(script)),
                        true);
    }

    static Finding of(Cause cause, List<String> nodes, String evidence) {
        return new Finding(cause, nodes, List.of(evidence), cause.command());
    }

    /// One finding for each cause, in the order of the causes.
    ///
    /// @param firewall whether the cluster's provider has a firewall
    static List<Finding> merge(Collection<Finding> all, boolean firewall) {
        var merged = new TreeMap<Cause, Finding>();
        for (Finding each : all) {
            merged.merge(each.cause(), each, Finding::with);
        }
        return merged.values().stream().map(each -> each.named(firewall)).toList();
    }

    private Finding with(Finding other) {
        List<String> lines =
                Stream.concat(evidence.stream(), other.evidence.stream()).distinct().toList();
        List<String> both = Stream.concat(nodes.stream(), other.nodes.stream()).distinct().toList();
        if (mends && other.mends && !command.contains(other.command)) {
            return new Finding(cause, both, lines, command + "; " + other.command, true);
        }
        return new Finding(
                cause,
                both,
                lines,
                other.mends && !mends ? other.command : command,
                mends || other.mends);
    }

    private Finding named(boolean firewall) {
        if (mends) {
            return this;
        }
        boolean own = command.equals(Cause.FIREWALL) && !firewall;
        String template = own ? Cause.OWN_FIREWALL : command;
        if (cause == Cause.NODE_LOCKED) { // a majority is needed
            String each =
                    nodes.stream()
                            .map(node -> template.replace("NODE", node))
                            .collect(Collectors.joining("; "));
            return new Finding(cause, nodes, evidence, each);
        }
        String all =
                nodes.size() > NameRanges.MAX_LISTED
                        ? ShellWords.quote(NameRanges.of(nodes))
                        : String.join(" ", nodes);
        // a command for one machine names the first
        String names = template.matches("belt (ssh|logs|node replace) .*") ? nodes.getFirst() : all;
        return new Finding(cause, nodes, evidence, template.replace("NODE", names));
    }
}
