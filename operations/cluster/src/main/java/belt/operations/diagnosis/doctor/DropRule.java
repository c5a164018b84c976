package belt.operations.diagnosis.doctor;

import belt.net.probe.Purpose;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A rule or policy of a node that discarded packets while probes were sent.
///
/// @param node the machine's name
/// @param text as its tool prints it; `policy drop` for a policy
/// @param handle the number by which nft knows it; 0 for none
/// @param packets the probes that were seen to end there; none where the tool leaves no trace
public record DropRule(
        String node, Tool tool, Chain chain, String text, long handle, Set<Packet> packets) {
    static final String POLICY = "policy drop";

    public DropRule {
        packets = Set.copyOf(packets);
    }

    /// The program with which it is changed.
    public enum Tool {
        NFT,
        IPTABLES,
        LEGACY_IPTABLES,
        UFW,
        FIREWALLD
    }

    public record Chain(String family, String table, String name) {}

    /// What is the same for all probes of one way.
    ///
    /// @param purpose null for the frames of tunnels
    /// @param answer whether it was on its way back
    /// @param port the one that was probed
    /// @param in the interface by which it came; empty if the node sent it
    /// @param out the one by which it was to leave; empty before the node has routed it
    public record Packet(
            @Nullable Purpose purpose,
            boolean answer,
            String protocol,
            int port,
            String source,
            String in,
            String out) {
        boolean isForwarded() {
            return !in.isEmpty() && !out.isEmpty();
        }
    }

    boolean isTraced() {
        return !packets.isEmpty();
    }

    boolean dropped(Predicate<Packet> kind) {
        return packets.stream().anyMatch(kind);
    }

    /// Whether it stands where only forwarded packets pass.
    boolean filtersForwarding() {
        return isTraced()
                ? packets.stream().allMatch(Packet::isForwarded)
                : chain.name().matches("FORWARD|DOCKER.*");
    }

    /// The same with only some of its packets, for a remedy that admits no more than these.
    DropRule only(Predicate<Packet> kind) {
        return new DropRule(
                node,
                tool,
                chain,
                text,
                handle,
                packets.stream().filter(kind).collect(Collectors.toSet()));
    }

    /// A finding that blames this rule, with the command that gets packets past it.
    Finding blamed(Cause cause, List<String> seen) {
        String where =
                "chain " + chain.name() + " of table " + chain.family() + " " + chain.table();
        String how = isTraced() ? " drops them in " : " counted drops during the test in ";
        var evidence = new ArrayList<>(seen);
        evidence.add(node + how + where + ": " + text);
        return Finding.mended(cause, node, evidence, new RuleRemedy(this).commands());
    }

    /// Whether the protocol and port of a legacy rule allow it to match a probe. If not, its counter rose for other traffic.
    ///
    /// @param ports none if the destination port is not known
    boolean mayMatch(String protocols, int... ports) {
        String protocol = RouteLookup.after("-p", text);
        String port = RouteLookup.after("--dport", text);
        return text.contains("! ")
                || ((protocol.isEmpty() || protocol.matches(protocols))
                        && (ports.length == 0
                                || !port.matches("\\d{1,5}")
                                || Arrays.stream(ports)
                                        .anyMatch(each -> each == Integer.parseInt(port))));
    }
}
