package belt.provider;

import java.util.Locale;

/// Inbound traffic allowed to a cluster's machines. Traffic that no rule allows is blocked.
///
/// @param protocol the protocol
/// @param fromPort the first port; for ICMP the type, or 0 for all. A provider that cannot tell types apart admits all
/// @param toPort the last port; for ICMP the code
/// @param to the machines that it applies to
/// @param from the source
/// @param why its purpose
public record FirewallRule(
        Protocol protocol, int fromPort, int toPort, Members to, Source from, String why) {
    /// A protocol.
    public enum Protocol {
        TCP,
        UDP,
        ICMP
    }

    /// A subset of the cluster's machines.
    public enum Members {
        ALL,
        MANAGERS
    }

    /// The source of the traffic.
    public sealed interface Source {
        /// The cluster's own machines.
        record Cluster(Members members) implements Source {}

        /// An address range, `203.0.113.7/32`.
        record Range(String cidr) implements Source {
            public boolean isEverybody() {
                return cidr.endsWith("/0");
            }
        }
    }

    /// Whether both are equal but for their purpose.
    public boolean admitsTheSame(FirewallRule other) {
        return equals(
                new FirewallRule(
                        other.protocol, other.fromPort, other.toPort, other.to, other.from, why));
    }

    /// `tcp 2377`, `udp 51820-51821`, `icmp`, `icmp 3/4`.
    public String traffic() {
        String name = protocol.name().toLowerCase(Locale.ROOT);
        if (protocol == Protocol.ICMP) {
            return fromPort == 0 && toPort == 0 ? name : name + " " + fromPort + "/" + toPort;
        }
        return name + " " + (fromPort == toPort ? fromPort : fromPort + "-" + toPort);
    }

    /// `tcp 2377 to all from the cluster`.
    @Override
    public String toString() {

        String target = to == Members.ALL ? "all" : "managers";
        String source =
                switch (from) {
                    case Source.Cluster(var members) ->
                            members == Members.ALL ? "the cluster" : "managers";
                    case Source.Range(var cidr) -> cidr;
                };
        return traffic() + " to " + target + " from " + source;
    }
}
