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

    /// Whether a text may name a site: it is written into scripts and files as it is.
    public static boolean isName(String text) {
        return text.matches("[A-Za-z0-9][A-Za-z0-9._/-]{0,127}");
    }

    /// The name that an operator's word means.
    public static String named(String word) {
        return word.equals("default") ? "" : word;
    }

    /// A site's name for messages and tables.
    public static String shown(String name) {
        return name.isEmpty() ? "default" : name;
    }
}
