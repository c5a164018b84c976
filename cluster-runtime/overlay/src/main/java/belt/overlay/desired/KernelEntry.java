package belt.overlay.desired;

import belt.overlay.host.Host;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/// One kernel entry of belt. Its value is kept separately, so that two states of the kernel are two maps.
///
/// @param place its network namespace; {@link Host#NODE} = the node's own
/// @param kind its kind
/// @param key its unique key: an address, a chain's name
public record KernelEntry(String place, Kind kind, String key) {
    public enum Kind {
        /// The MAC address of a bridge, by the bridge's name.
        MAC,
        /// The MAC address of an endpoint on another node, by its address.
        NEIGHBOUR,
        /// The node behind a MAC address.
        FORWARDING,
        /// An address that a network's namespace answers for.
        VIRTUAL_ADDRESS,
        /// The route to the ingress network, by its range, in the table of {@link MeshRouting}.
        ROUTE,
        /// The same route in the main table, which opens the tasks to the node's neighbours. It is removed if found.
        MAIN_ROUTE,
        /// A chain of nftables, by family and name. The value's first line is its hook, or empty; the others are rules.
        CHAIN,
        /// The value of an nftables map element, by family, map and key; empty for a set.
        ELEMENT
    }

    /// `ip`, `ip6` or `bridge`.
    public String family() {
        return key.substring(0, key.indexOf(' '));
    }

    /// The key without its family.
    String name() {
        return key.substring(key.indexOf(' ') + 1);
    }

    /// `3 entries, such as forwarding 02:42:0a:32:00:15`.
    public static String describe(List<KernelEntry> entries) {
        KernelEntry first =
                entries.stream().min(Comparator.comparing(KernelEntry::toString)).orElseThrow();
        String one = first.kind().name().toLowerCase(Locale.ROOT).replace('_', ' ');
        String example = one + " " + first.key();
        return entries.size() == 1 ? example : entries.size() + " entries, such as " + example;
    }

    public boolean isFilter() {
        return kind == Kind.CHAIN || kind == Kind.ELEMENT;
    }
}
