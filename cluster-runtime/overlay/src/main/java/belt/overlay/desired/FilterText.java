package belt.overlay.desired;

import belt.core.Sha256;
import belt.overlay.desired.KernelEntry.Kind;
import belt.overlay.host.Host;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Chains and maps in the syntax of nftables. Each rule has a digest of its whole chain as a comment, so that chains
/// can be compared regardless of how this version of `nft` prints rules.
public final class FilterText {
    static final String TABLE = "belt";
    private static final Pattern BLOCK = Pattern.compile("\\s*(table|chain|map|set) (.+) \\{");
    private static final Pattern COMMENT = Pattern.compile("comment \"([0-9a-f]+)\"");

    private static final Set<String> FILLED_BY_KERNEL =
            Set.of(
                    PingRules.UNANSWERED,
                    ProxyRules.SILENT,
                    DemandRules.CALLS,
                    DemandRules.REQUESTED);

    private FilterText() {}

    /// Creates belt's tables and maps if missing.
    public static String declarations(String place, List<String> families) {
        var text = new StringBuilder();
        for (String family : families) {
            line(text, "add table " + family + " " + TABLE);
            String address = family.equals("ip6") ? "ipv6_addr" : "ipv4_addr";
            String of = " " + family + " " + TABLE + " ";
            if (family.equals("bridge")) {
                line(text, "add map" + of + "back { type mark : ether_addr; }");
            } else if (place.equals(Host.NODE)) {
                line(text, "add map" + of + "ports { type inet_proto . inet_service : verdict; }");
                line(
                        text,
                        "add set" + of + DemandRules.REQUESTED + " " + DemandRules.REQUESTED_TYPE);
            } else {
                line(text, "add map" + of + "vips { type " + address + " : verdict; }");
                line(text, "add set" + of + "self { type " + address + " . " + address + "; }");
                String target = address + " . inet_proto . inet_service";
                line(text, "add set" + of + "targets { type " + target + "; }");
                line(text, "add map" + of + "entry { type ether_addr : mark; }");
                line(
                        text,
                        "add set" + of + ProxyRules.SILENT + " " + ProxyRules.silentType(address));
                if (family.equals("ip")) {
                    line(text, "add set" + of + DemandRules.CALLS + " " + DemandRules.CALLS_TYPE);
                    line(
                            text,
                            "add set"
                                    + of
                                    + PingRules.UNANSWERED
                                    + " "
                                    + PingRules.UNANSWERED_TYPE);
                }
            }
        }
        return text.toString();
    }

    private static void line(StringBuilder text, String line) {
        text.append(line).append('\n');
    }

    /// One transaction from the current state to the desired one. Elements refer to chains: deleted first, added last.
    ///
    /// @param gone entries to remove, with their current values
    /// @param set entries to create or change
    /// @param before the current state, to identify changed elements
    public static String transaction(
            Map<KernelEntry, String> gone,
            Map<KernelEntry, String> set,
            Map<KernelEntry, String> before) {
        var old = new HashMap<>(gone);
        set.keySet().stream()
                .filter(before::containsKey)
                .forEach(kernelEntry -> old.put(kernelEntry, before.getOrDefault(kernelEntry, "")));
        var text = new StringBuilder();
        elements(text, "delete", old, false);
        gone.keySet().stream()
                .filter(kernelEntry -> kernelEntry.kind() == Kind.CHAIN)
                .forEach(chain -> {
                    line(text, "flush chain " + path(chain));
                    line(text, "delete chain " + path(chain));
                });
        set.forEach((kernelEntry, value) -> {
            if (kernelEntry.kind() == Kind.CHAIN) {
                chain(text, kernelEntry, value);
            }
        });
        elements(text, "add", set, true);
        return text.toString();
    }

    private static String path(KernelEntry chain) {
        return chain.family() + " " + TABLE + " " + chain.name();
    }

    private static void chain(StringBuilder text, KernelEntry chain, String value) {
        List<String> lines = value.lines().toList();
        String hook = lines.getFirst();
        line(text, "add chain " + path(chain) + (hook.isEmpty() ? "" : " { " + hook + " }"));
        line(text, "flush chain " + path(chain));
        String comment = " comment \"" + digest(value) + "\"";
        for (String rule : lines.subList(1, lines.size())) {
            line(text, "add rule " + path(chain) + " " + rule + comment);
        }
    }

    private static void elements(
            StringBuilder text, String verb, Map<KernelEntry, String> entries, boolean withValues) {
        var ofMap = new TreeMap<String, StringBuilder>();
        entries.forEach((kernelEntry, value) -> {
            if (kernelEntry.kind() == Kind.ELEMENT) {
                int space = kernelEntry.name().indexOf(' ');
                String map =
                        kernelEntry.family()
                                + " "
                                + TABLE
                                + " "
                                + kernelEntry.name().substring(0, space);
                StringBuilder list = ofMap.computeIfAbsent(map, _ -> new StringBuilder());
                list.append(list.isEmpty() ? "" : ", ")
                        .append(kernelEntry.name().substring(space + 1));
                if (withValues && !value.isEmpty()) {
                    list.append(" : ").append(value);
                }
            }
        });
        ofMap.forEach((map, list) -> line(text, verb + " element " + map + " { " + list + " }"));
    }

    private static String digest(String value) {
        return Sha256.ofText(value).substring(0, 16);
    }

    /// What {@link #parse} returns for a value that is in force.
    public static String asRead(KernelEntry kernelEntry, String value) {
        return kernelEntry.kind() == Kind.CHAIN
                ? digest(value) + " " + (value.lines().count() - 1)
                : value;
    }

    /// Parses the output of `nft list table` for one or more tables.
    public static Map<KernelEntry, String> parse(String place, String listing) {
        var found = new HashMap<KernelEntry, String>();
        String family = "";
        String name = "";
        String kind = "";
        var elements = new StringBuilder();
        for (String line : listing.lines().toList()) {
            Matcher block = BLOCK.matcher(line);
            if (block.matches()) {
                kind = block.group(1);
                name = block.group(2);
                if (kind.equals("table")) {
                    family = name.substring(0, name.indexOf(' '));
                } else if (kind.equals("chain")) {
                    found.put(new KernelEntry(place, Kind.CHAIN, family + " " + name), "");
                }
            } else if (kind.equals("chain")) {
                rule(found, new KernelEntry(place, Kind.CHAIN, family + " " + name), line);
            } else if (!FILLED_BY_KERNEL.contains(name)
                    && (line.contains("elements = {") || !elements.isEmpty())) {
                elements.append(line.strip()).append(' ');
                if (line.contains("}")) {
                    elements(found, place, family + " " + name + " ", elements.toString());
                    elements.setLength(0);
                }
            }
        }
        return found;
    }

    /// A chain is recognised only if all its rules have the same digest.
    private static void rule(Map<KernelEntry, String> found, KernelEntry chain, String line) {
        String rule = line.strip();
        if (rule.isEmpty() || rule.equals("}") || rule.startsWith("type ")) {
            return;
        }
        Matcher comment = COMMENT.matcher(rule);
        String digest = comment.find() ? comment.group(1) : "foreign";
        String before = found.getOrDefault(chain, "");
        if (before.isEmpty()) {
            found.put(chain, digest + " 1");
        } else {
            String[] words = before.split(" ");
            String same = words[0].equals(digest) ? digest : "foreign";
            found.put(chain, same + " " + (Integer.parseInt(words[1]) + 1));
        }
    }

    private static void elements(
            Map<KernelEntry, String> found, String place, String map, String listed) {
        String list = listed.substring(listed.indexOf('{') + 1, listed.lastIndexOf('}'));
        for (String each : list.split(",")) {
            String[] halves = each.strip().split(" : ", 2);
            found.put(
                    new KernelEntry(place, Kind.ELEMENT, map + halves[0]),
                    halves.length > 1 ? halves[1] : "");
        }
    }
}
