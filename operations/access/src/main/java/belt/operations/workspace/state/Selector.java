package belt.operations.workspace.state;

import belt.core.BeltException;
import belt.core.Glob;
import belt.core.Nearest;
import belt.core.NodePattern;
import belt.provider.Machine;
import belt.provider.MachineState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Chooses among machines that exist: name patterns, globs (`web*`), groups (`@all`, `@managers`, `@workers`, `@down`,
/// `@last-failed`), labels and properties (`zone=a`, `region=nyc3`, `provider=local`). Commas and words unite; a leading `!` removes from
/// what stands before it. `belt help selectors` is its page.
public final class Selector {
    /// The groups that only the cluster knows.
    private static final Set<String> ROLES = Set.of("managers", "workers");

    private static final Set<String> PROPERTIES = Set.of("region", "provider", "size");
    private static final String LAST_FAILED = "last-failed";

    private final List<String> words;
    private final int maxNames;

    private Selector(List<String> words, int maxNames) {
        this.words = words;
        this.maxNames = maxNames;
    }

    /// @param words as written, commas not yet split
    /// @param maxNames how many names a pattern may make
    public static Selector of(List<String> words, int maxNames) {
        var parts = new ArrayList<String>();
        words.forEach(word -> parts.addAll(splitAtTopLevel(word)));
        return new Selector(List.copyOf(parts), maxNames);
    }

    /// Splits at commas that stand in no bracket.
    private static List<String> splitAtTopLevel(String word) {
        var parts = new ArrayList<String>();
        int depth = 0;
        int start = 0;
        for (int i = 0; i < word.length(); i++) {
            char c = word.charAt(i);
            depth += c == '[' || c == '{' ? 1 : c == ']' || c == '}' ? -1 : 0;
            if (c == ',' && depth == 0) {
                parts.add(word.substring(start, i));
                start = i + 1;
            }
        }
        parts.add(word.substring(start));
        return parts;
    }

    /// Whether a word cannot be understood without the nodes' roles.
    public boolean asksForRoles() {
        return plain().anyMatch(word -> word.startsWith("@") && ROLES.contains(word.substring(1)));
    }

    /// Whether a word is about labels, which nodes may have beside those of their machines.
    public boolean asksForLabels() {
        return plain().anyMatch(Selector::isLabel);
    }

    /// The keys of the labels by which machines are left out.
    public List<String> excludingLabels() {
        return words.stream()
                .filter(word -> word.startsWith("!") && isLabel(word.substring(1)))
                .map(word -> word.substring(1, word.indexOf('=')))
                .toList();
    }

    /// Whether a word is about what a machine does now.
    public boolean asksForStates() {
        return plain().anyMatch("@down"::equals);
    }

    /// Whether all words are names and patterns, which say themselves what they mean.
    public boolean namesOnly() {
        for (String word : words) {
            if (word.startsWith("@")
                    || word.startsWith("!")
                    || word.contains("*")
                    || word.contains("?")
                    || word.contains("=")) {
                return false;
            }
        }
        return true;
    }

    /// The names that the words stand for, each once, if they are {@link #namesOnly}.
    public List<String> names() {
        var names = new LinkedHashSet<String>();
        for (String word : words) {
            names.addAll(NodePattern.parse(word).names(maxNames));
        }
        return List.copyOf(names);
    }

    private Stream<String> plain() {
        return words.stream().map(word -> word.startsWith("!") ? word.substring(1) : word);
    }

    private static boolean isLabel(String word) {
        int equals = word.indexOf('=');
        return equals > 0 && !PROPERTIES.contains(word.substring(0, equals));
    }

    /// The machines chosen, each once, in the order of the words.
    ///
    /// @param facts what their records do not tell
    /// @throws BeltException.NotFound if a name does not exist or nothing is left, naming the nearest names
    public List<Machine> select(List<Machine> all, NodeFacts facts) {
        var byName = new LinkedHashMap<String, Machine>();
        all.forEach(machine -> byName.put(machine.name(), machine));
        var chosen = new LinkedHashSet<Machine>();
        for (String word : words) {
            if (word.startsWith("!")) {
                chosen.removeAll(matching(word.substring(1), byName, facts));
            } else {
                chosen.addAll(matching(word, byName, facts));
            }
        }
        if (chosen.isEmpty()) {
            throw nothing(byName);
        }
        return List.copyOf(chosen);
    }

    private List<Machine> matching(String word, Map<String, Machine> byName, NodeFacts facts) {
        if (word.startsWith("@")) {
            return filter(byName, inGroup(word.substring(1), facts));
        }
        int equals = word.indexOf('=');
        if (equals > 0) {
            return filter(
                    byName,
                    hasProperty(word.substring(0, equals), word.substring(equals + 1), facts));
        }
        if (word.indexOf('*') >= 0 || word.indexOf('?') >= 0) {
            return filter(byName, machine -> Glob.matches(word, machine.name()));
        }
        var machines = new ArrayList<Machine>();
        for (String name : NodePattern.parse(word).names(maxNames)) {
            Machine machine = byName.get(name);
            if (machine == null) {
                throw unknown(name, byName);
            }
            machines.add(machine);
        }
        return machines;
    }

    private static List<Machine> filter(Map<String, Machine> byName, Predicate<Machine> wanted) {
        return byName.values().stream().filter(wanted).toList();
    }

    private static Predicate<Machine> inGroup(String group, NodeFacts facts) {
        return switch (group) {
            case "all" -> _ -> true;
            case "down" ->
                    machine ->
                            machine.state() != MachineState.ACTIVE
                                    || facts.isIn(machine.name(), group);
            case "managers", "workers", LAST_FAILED -> machine -> facts.isIn(machine.name(), group);
            default -> {
                List<String> known = List.of("all", "managers", "workers", "down", LAST_FAILED);
                String hint = Nearest.hint(group, known);
                throw new BeltException.InvalidInput(
                                StateProblem.NO_MATCH, "there is no group '@" + group + "'")
                        .withDetail(
                                hint.isEmpty()
                                        ? "the groups are @" + String.join(", @", known)
                                        : hint);
            }
        };
    }

    private static Predicate<Machine> hasProperty(String key, String value, NodeFacts facts) {
        return switch (key) {
            case "region" -> machine -> machine.region().equals(value);
            case "provider" -> machine -> machine.provider().equals(value);
            case "size" -> machine -> machine.size().equals(value);
            default ->
                    machine ->
                            value.equals(machine.labels().get(key))
                                    || facts.hasLabel(machine.name(), key, value);
        };
    }

    private static BeltException unknown(String name, Map<String, Machine> byName) {
        String hint = Nearest.hint(name, byName.keySet());
        var problem =
                new BeltException.NotFound(
                        StateProblem.NO_MACHINE, "there is no machine named '" + name + "'");
        return (hint.isEmpty() ? problem : problem.withDetail(hint)).withRemedy("belt ls");
    }

    private BeltException nothing(Map<String, Machine> byName) {
        var problem =
                new BeltException.NotFound(
                        StateProblem.NO_MATCH,
                        "'" + String.join(",", words) + "' does not match any machine");
        if (words.equals(List.of("@" + LAST_FAILED))) {
            return problem.withDetail("the last command did not fail on any node")
                    .withRemedy("belt ls");
        }
        String hint = words.isEmpty() ? "" : Nearest.hint(words.getFirst(), byName.keySet());
        return (hint.isEmpty() ? problem : problem.withDetail(hint)).withRemedy("belt ls");
    }
}
