package belt.provider;

import java.util.List;

/// Machines that reach each other by their cluster addresses, such as those of one VPC.
///
/// @param name equal names mean the same site; empty for the default site
/// @param ranges the ranges that its cluster addresses come from, as `172.31.0.0/16`; empty if unknown
/// @param publicAddresses whether its new machines get an address that other sites reach
public record Site(String name, List<String> ranges, boolean publicAddresses) {
    public Site {
        ranges = List.copyOf(ranges);
    }

    /// A site's name for messages and tables.
    public static String shown(String name) {
        return name.isEmpty() ? "default" : name;
    }
}
