package belt.playbooks.inventory;

import belt.core.BeltException;
import belt.core.Glob;
import belt.core.NodePattern;
import belt.core.yaml.YamlNode;
import belt.core.yaml.YamlNode.Sequence;
import belt.playbooks.PlaybookProblem;
import belt.playbooks.jinja.JinjaException;
import belt.playbooks.jinja.JinjaTemplate;
import belt.playbooks.jinja.Scope;
import belt.playbooks.task.Keywords;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A play's `hosts`: names, ranges, groups and wildcards. `:` or `,` unites them, `:!` takes away, `:&` keeps what both
/// have. `group[0]` and `group[1:]` are members by their place.
///
/// @param text as written
/// @param words its parts with their signs
public record HostPattern(String text, List<String> words) {
    /// The names of the operator's machine, unless a node is called so.
    public static final Set<String> OPERATOR = Set.of("localhost", "127.0.0.1", "::1");

    /// The name under which plays that name it have the operator's machine.
    public static final String LOCALHOST = "localhost";

    private static final Pattern SUBSCRIPT =
            Pattern.compile("(\\w+)\\[(?:(-?\\d{1,6})|(\\d{1,6}):(\\d{0,6}))]");

    /// Of the command line.
    ///
    /// @throws BeltException.InvalidInput if a range in it is none
    public static HostPattern of(String text) {
        List<String> words = split(text);
        words.stream()
                .map(word -> plain(word))
                .filter(word -> !isWildcard(word) && !SUBSCRIPT.matcher(word).matches())
                .forEach(NodePattern::parse);
        return new HostPattern(text, List.copyOf(words));
    }

    /// @param variables what a template in it may use
    public static HostPattern parse(YamlNode hosts, Map<String, @Nullable Object> variables) {
        var words = new ArrayList<String>();
        List<YamlNode> all = hosts instanceof Sequence list ? list.items() : List.of(hosts);
        var texts = new ArrayList<String>();
        for (YamlNode one : all) {
            String text = rendered(one, variables).strip();
            texts.add(text);
            List<String> parts = split(text);
            parts.forEach(part -> check(part, one));
            words.addAll(parts);
        }
        if (words.isEmpty() || hosts.isNull()) {
            throw hosts.place()
                    .wrong(PlaybookProblem.FORM, "hosts is empty, which specifies no nodes");
        }
        return new HostPattern(String.join(",", texts), List.copyOf(words));
    }

    private static String rendered(YamlNode written, Map<String, @Nullable Object> variables) {
        String text = Keywords.text(written, "hosts");
        if (!text.contains("{{")) {
            return text;
        }
        Object value;
        try {
            value = JinjaTemplate.ofText(text).value(new Scope(variables, (each, _) -> each));
        } catch (JinjaException e) {
            throw written.place()
                    .wrong(
                            e.problem(),
                            "hosts can use only variables from -e and the play's vars: "
                                    + e.getMessage());
        }
        String pattern =
                value instanceof List<?> list
                        ? list.stream().map(JinjaTemplate::text).collect(Collectors.joining(","))
                        : JinjaTemplate.text(value);
        if (pattern.isBlank() || pattern.contains("{{")) { // an empty one would mean all
            throw written.place()
                    .wrong(
                            PlaybookProblem.FORM,
                            "hosts is '" + pattern + "', which specifies no nodes");
        }
        return pattern;
    }

    private static void check(String word, YamlNode written) {
        String plain = plain(word);
        if (!isWildcard(plain) && !SUBSCRIPT.matcher(plain).matches()) {
            try {
                NodePattern.parse(plain);
            } catch (BeltException e) {
                throw written.place().wrong(PlaybookProblem.FORM, "hosts: " + e.getMessage());
            }
        }
    }

    /// Splits at commas and colons that stand in no bracket.
    private static List<String> split(String text) {
        var words = new ArrayList<String>();
        int depth = 0;
        int from = 0;
        for (int i = 0; i <= text.length(); i++) {
            char c = i == text.length() ? ',' : text.charAt(i);
            depth += c == '[' || c == '{' ? 1 : c == ']' || c == '}' ? -1 : 0;
            if ((c == ',' || c == ':') && (depth == 0 || i == text.length())) {
                String word = text.substring(from, i).strip();
                if (!word.isEmpty()) {
                    words.add(word);
                }
                from = i + 1;
            }
        }
        return words;
    }

    private static String plain(String word) {
        return word.startsWith("!") || word.startsWith("&") ? word.substring(1) : word;
    }

    private static boolean isWildcard(String word) {
        return word.indexOf('*') >= 0 || word.indexOf('?') >= 0;
    }

    /// Whether it names the operator's machine, which is in no group and not among `all`.
    public boolean namesOperator() {
        return words.stream().anyMatch(OPERATOR::contains);
    }

    /// Whether it names nothing else.
    public boolean namesOnlyOperator() {
        return OPERATOR.containsAll(words);
    }

    /// The inventory's nodes that it means, in the order of its words and their groups.
    public List<String> matching(Inventory inventory) {
        var chosen = new LinkedHashSet<String>();
        List<String> united = words.stream().filter(word -> word.equals(plain(word))).toList();
        (united.isEmpty() ? List.of("all") : united)
                .forEach(word -> chosen.addAll(one(word, inventory)));
        words.stream()
                .filter(word -> word.startsWith("&"))
                .forEach(word -> chosen.retainAll(one(plain(word), inventory)));
        words.stream()
                .filter(word -> word.startsWith("!"))
                .forEach(word -> chosen.removeAll(one(plain(word), inventory)));
        return chosen.stream().filter(inventory.hosts()::containsKey).toList();
    }

    private static Set<String> one(String word, Inventory inventory) {
        if (isWildcard(word)) {
            var found = new LinkedHashSet<String>();
            inventory.hosts().keySet().stream()
                    .filter(host -> Glob.matches(word, host))
                    .forEach(found::add);
            inventory.groups().keySet().stream()
                    .filter(group -> Glob.matches(word, group))
                    .forEach(group -> found.addAll(inventory.members(group)));
            return found;
        }
        Matcher subscript = SUBSCRIPT.matcher(word);
        if (subscript.matches() && !isRangeOfNames(subscript, inventory)) {
            return new LinkedHashSet<>(part(inventory.listed(subscript.group(1)), subscript));
        }
        List<String> members = inventory.members(word);
        return new LinkedHashSet<>(members.isEmpty() ? NodePattern.expand(word) : members);
    }

    /// `web[1:3]` means web1 to web3 where one of them exists, also if there is a group `web`.
    private static boolean isRangeOfNames(Matcher subscript, Inventory inventory) {
        if (subscript.group().matches(".*(\\[-.*|:])")) {
            return false;
        }
        List<String> group = inventory.listed(subscript.group(1));
        return group.isEmpty()
                || NodePattern.expand(subscript.group()).stream()
                        .anyMatch(name ->
                                inventory.hosts().containsKey(name) || group.contains(name));
    }

    /// Both ends are included.
    private static List<String> part(List<String> members, Matcher subscript) {
        int from;
        int to;
        if (subscript.group(2) != null) {
            int index = Integer.parseInt(subscript.group(2));
            from = index < 0 ? members.size() + index : index;
            to = from;
        } else {
            from = Integer.parseInt(subscript.group(3));
            to =
                    subscript.group(4).isEmpty()
                            ? members.size()
                            : Integer.parseInt(subscript.group(4));
        }
        int end = Math.min(to + 1, members.size());
        return from < 0 || from >= end ? List.of() : members.subList(from, end);
    }
}
