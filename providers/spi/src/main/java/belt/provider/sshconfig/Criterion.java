package belt.provider.sshconfig;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// One condition of a `Match` line.
///
/// @param name in lower case, without `!`
/// @param negated whether it was written with `!`
/// @param argument empty for a criterion that takes none
record Criterion(String name, boolean negated, String argument) {
    private static final Set<String> ALONE = Set.of("all", "canonical", "final");

    /// Those of OpenSSH 9.2 and of later versions.
    private static final Set<String> WITH_ARGUMENT =
            Set.of(
                    "command",
                    "exec",
                    "host",
                    "localnetwork",
                    "localuser",
                    "originalhost",
                    "sessiontype",
                    "tagged",
                    "user",
                    "version");

    /// @param text what follows the keyword
    /// @return empty if it is no list of criteria, or if versions of ssh read its quotes differently
    static Optional<List<Criterion>> parse(String text) {
        var criteria = new ArrayList<Criterion>();
        String rest = text;
        while (!rest.isEmpty() && !rest.startsWith("#")) {
            Delimited word = Delimited.of(rest).orElse(new Delimited("", ""));
            boolean negated = word.word().startsWith("!");
            String name = HostName.lower(word.word().substring(negated ? 1 : 0));
            rest = word.rest();
            String argument = "";
            if (WITH_ARGUMENT.contains(name)) {
                Delimited next = Delimited.of(rest).orElse(new Delimited("", ""));
                argument = next.word();
                rest = next.rest();
                if (argument.isEmpty() || argument.startsWith("#") || argument.startsWith("'")) {
                    return Optional.empty();
                }
            } else if (!ALONE.contains(name)) {
                return Optional.empty();
            }
            criteria.add(new Criterion(name, negated, argument));
        }
        int all = criteria.stream().map(Criterion::name).toList().indexOf("all");
        boolean misplaced = all > 1 || (all >= 0 && all < criteria.size() - 1);
        return criteria.isEmpty() || misplaced ? Optional.empty() : Optional.of(criteria);
    }

    /// Whether its list of patterns takes a name, letter for letter.
    boolean lists(String value) {
        return HostPattern.anyMatches(List.of(argument.split(",", -1)), value);
    }

    /// Whether its list of patterns takes a host, in any case.
    boolean listsHost(String host) {
        return new Criterion(name, negated, HostName.lower(argument)).lists(HostName.lower(host));
    }
}
