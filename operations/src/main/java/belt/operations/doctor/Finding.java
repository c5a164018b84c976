package belt.operations.doctor;

import java.util.ArrayList;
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
public record Finding(Cause cause, List<String> nodes, List<String> evidence, String command) {
    public Finding {
        nodes = List.copyOf(nodes);
        evidence = List.copyOf(evidence);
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
        var lines = new ArrayList<>(evidence);
        lines.addAll(other.evidence);
        List<String> both = Stream.concat(nodes.stream(), other.nodes.stream()).distinct().toList();
        return new Finding(cause, both, lines, command);
    }

    private Finding named(boolean firewall) {
        boolean own = command.equals(Cause.FIREWALL) && !firewall;
        String template = own ? Cause.OWN_FIREWALL : command;
        if (cause == Cause.NODE_LOCKED) { // a majority is needed
            String each =
                    nodes.stream()
                            .map(node -> template.replace("NODE", node))
                            .collect(Collectors.joining("; "));
            return new Finding(cause, nodes, evidence, each);
        }
        // a command for one machine names the first
        String names =
                template.matches("belt (ssh|logs) .*") ? nodes.getFirst() : String.join(" ", nodes);
        return new Finding(cause, nodes, evidence, template.replace("NODE", names));
    }
}
