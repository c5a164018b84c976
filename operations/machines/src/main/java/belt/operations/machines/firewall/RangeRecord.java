package belt.operations.machines.firewall;

import belt.operations.workspace.state.ClusterState;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The file `address-ranges`, which says whose each range is. A line begins with its operator, so the mirror merges it by operator.
record RangeRecord(ClusterState cluster) {
    private static final String FILE = "address-ranges";

    List<OperatorRange> list() {
        return lines().flatMap(line -> parse(line).stream()).toList();
    }

    List<OperatorRange> list(String provider) {
        return list().stream().filter(range -> range.provider().equals(provider)).toList();
    }

    /// Keeps lines that this version cannot read.
    void save(String provider, Collection<OperatorRange> ranges) {
        String text =
                Stream.concat(
                                lines().filter(line ->
                                        parse(line)
                                                .filter(range -> range.provider().equals(provider))
                                                .isEmpty()),
                                ranges.stream()
                                        .filter(range ->
                                                !range.operator().equals(OperatorRange.UNASSIGNED))
                                        .map(RangeRecord::format))
                        .distinct()
                        .sorted()
                        .map(line -> line + "\n")
                        .collect(Collectors.joining());
        if (!text.equals(cluster.read(FILE).orElse(""))) {
            cluster.write(FILE, text);
        }
    }

    void add(String provider, Collection<OperatorRange> ranges) {
        save(provider, Stream.concat(list(provider).stream(), ranges.stream()).toList());
    }

    private Stream<String> lines() {
        return cluster.read(FILE).orElse("").lines();
    }

    private static String format(OperatorRange range) {
        return String.join(
                " ",
                range.operator(),
                range.provider(),
                range.kind().name().toLowerCase(Locale.ROOT),
                range.cidr());
    }

    private static Optional<OperatorRange> parse(String line) {
        String[] words = line.split(" ", -1);
        return Stream.of(OperatorRange.Kind.values())
                .filter(kind -> words.length == 4 && kind.name().equalsIgnoreCase(words[2]))
                .map(kind -> new OperatorRange(words[0], words[1], kind, words[3]))
                .findFirst();
    }
}
