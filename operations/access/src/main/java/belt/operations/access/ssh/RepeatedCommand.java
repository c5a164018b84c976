package belt.operations.access.ssh;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Commands for several machines, as one line for a shell.
final class RepeatedCommand {
    /// More commands than this are not written out.
    private static final int JOINED = 3;

    /// With more machines than this the loop is too long to read.
    private static final int NAMED = 20;

    private RepeatedCommand() {}

    /// A loop if they differ in one word.
    ///
    /// @param commands different ones, at least one
    static String of(List<String> commands) {
        if (commands.size() <= JOINED) {
            return String.join("; ", commands);
        }
        List<String[]> all = commands.stream().map(each -> each.split(" ")).toList();
        String[] first = all.getFirst();
        int[] different =
                IntStream.range(0, first.length)
                        .filter(i ->
                                all.stream()
                                        .anyMatch(each ->
                                                i >= each.length || !each[i].equals(first[i])))
                        .toArray();
        boolean alike = all.stream().allMatch(each -> each.length == first.length);
        if (!alike || different.length != 1) {
            return String.join("; ", commands.subList(0, JOINED)) + more(commands, JOINED);
        }
        int word = different[0];
        String values =
                all.stream().limit(NAMED).map(each -> each[word]).collect(Collectors.joining(" "));
        first[word] = "$x";
        return "for x in "
                + values
                + "; do "
                + String.join(" ", first)
                + "; done"
                + more(commands, NAMED);
    }

    /// A comment to the shell.
    private static String more(List<String> commands, int told) {
        return commands.size() > told
                ? " # and " + (commands.size() - told) + " more like these"
                : "";
    }
}
