package belt.provision.ssh.hostkey;

import belt.provision.ssh.connect.SshTarget;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The text of a known_hosts, parsed and indexed by host: with thousands of machines no question may read all lines.
/// Thread-safe: lines are only added, under the object's monitor.
final class KnownLines {
    static final KnownLines NONE = new KnownLines("", Map.of());

    /// A name that stands for one host only.
    private static final Pattern PLAIN = Pattern.compile("[^|,*?!]+");

    private String text = "";
    private final List<String> lines = new ArrayList<>();
    private final Map<String, Parsed> parsed = new HashMap<>();

    /// Numbers of lines, from 1.
    private final Map<String, List<Integer>> byHost = new HashMap<>();

    private final List<Integer> others = new ArrayList<>();
    private int firstBroken;

    /// @param host empty unless the line is for a plain name
    private record Parsed(Optional<KnownHostsEntry> entry, String host) {
        static Parsed of(String line) {
            Optional<KnownHostsEntry> entry = KnownHostsEntry.parse(line);
            return new Parsed(
                    entry,
                    entry.map(each -> each.names().toLowerCase(Locale.ROOT))
                            .filter(PLAIN.asMatchPredicate())
                            .orElse(""));
        }
    }

    private KnownLines(String text, Map<String, Parsed> known) {
        extendTo(text, known);
    }

    private void extendTo(String later, Map<String, Parsed> known) {
        // as for OpenSSH, a carriage return ends no line
        List<String> all = List.of(later.substring(text.length()).split("\n", -1));
        text = later;
        int first = lines.size() + 1;
        lines.addAll(all.getLast().isEmpty() ? all.subList(0, all.size() - 1) : all);
        for (int number = first; number <= lines.size(); number++) {
            String line = lines.get(number - 1);
            Parsed each =
                    parsed.computeIfAbsent(
                            line,
                            _ ->
                                    Objects.requireNonNullElseGet(
                                            known.get(line), () -> Parsed.of(line)));
            if (each.entry().isPresent()) {
                (each.host().isEmpty()
                                ? others
                                : byHost.computeIfAbsent(each.host(), _ -> new ArrayList<>()))
                        .add(number);
            } else if (firstBroken == 0
                    && !isOpen(number)
                    && !line.isBlank()
                    && !line.strip().startsWith("#")) {
                firstBroken = number;
            }
        }
    }

    /// The file with a later text; only its new lines are parsed, and appending keeps the index.
    synchronized KnownLines next(String later) {
        if (text.endsWith("\n") && later.startsWith(text)) {
            extendTo(later, Map.of());
        }
        return later.equals(text) ? this : new KnownLines(later, parsed);
    }

    synchronized List<String> lines() {
        return List.copyOf(lines);
    }

    /// The number of the first line that is neither a key nor a comment.
    synchronized OptionalInt findBroken() {
        return firstBroken == 0 ? OptionalInt.empty() : OptionalInt.of(firstBroken);
    }

    /// Whether a line lacks its end: another process may be appending it.
    synchronized boolean isOpen(int number) {
        return number == lines.size() && !text.endsWith("\n");
    }

    /// The entries of a host, marked and damaged ones too, by the numbers of their lines.
    synchronized SortedMap<Integer, KnownHostsEntry> of(SshTarget target) {
        String name = target.knownHostsName();
        var found = new TreeMap<Integer, KnownHostsEntry>();
        for (List<Integer> numbers :
                List.of(byHost.getOrDefault(name.toLowerCase(Locale.ROOT), List.of()), others)) {
            for (int number : numbers) {
                Objects.requireNonNull(parsed.get(lines.get(number - 1)))
                        .entry()
                        .filter(entry -> entry.matches(name))
                        .ifPresent(entry -> found.put(number, entry));
            }
        }
        return found;
    }

    /// A new list of all lines but those that pin keys of these hosts.
    synchronized List<String> without(Collection<SshTarget> targets) {
        var gone = new BitSet();
        targets.forEach(
                target -> of(target).forEach((number, entry) -> gone.set(number, !entry.marked())));
        return IntStream.range(0, lines.size())
                .filter(at -> !gone.get(at + 1))
                .mapToObj(lines::get)
                .collect(Collectors.toCollection(ArrayList::new));
    }
}
