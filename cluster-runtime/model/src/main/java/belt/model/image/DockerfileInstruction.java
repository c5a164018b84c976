package belt.model.image;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One instruction of a Dockerfile.
///
/// @param line the number of its first line, from 1
/// @param lastLine the number of its last continuation line
/// @param keyword in upper case; for `ONBUILD`, that of the deferred instruction
/// @param flags such as `--from=base`
/// @param words its arguments, with their quotes
record DockerfileInstruction(
        int line,
        int lastLine,
        String keyword,
        List<String> flags,
        List<String> words,
        boolean onBuild,
        boolean hasHereDocument) {
    private static final Pattern WORD =
            Pattern.compile("(?:\"(?:[^\"\\\\]++|\\\\.)*+\"|'[^']*+'|\\\\.|<<-?\\s*+|\\S)++");
    private static final Pattern HERE_DOCUMENT = Pattern.compile("\\d*<<(-?)\\s*([^<]+)");
    private static final Set<String> WITH_HERE_DOCUMENTS = Set.of("RUN", "COPY", "ADD");

    /// @param escape the character that continues a line
    static List<DockerfileInstruction> parse(List<String> lines, String escape) {
        var instructions = new ArrayList<DockerfileInstruction>();
        var text = new StringBuilder();
        int first = 0;
        int next = 0;
        while (next < lines.size()) {
            String line = lines.get(next++).stripTrailing();
            boolean skipped = line.isEmpty() || line.stripLeading().startsWith("#");
            boolean continued = line.endsWith(escape);
            if (!skipped) {
                first = text.isEmpty() ? next : first;
                text.append(line, 0, line.length() - (continued ? 1 : 0));
            }
            if ((skipped || continued) && next < lines.size()) {
                continue;
            }
            List<String> words = WORD.matcher(text).results().map(MatchResult::group).toList();
            text.setLength(0);
            if (words.isEmpty()) {
                continue;
            }
            boolean onBuild = words.size() > 1 && words.getFirst().equalsIgnoreCase("ONBUILD");
            int start = onBuild ? 2 : 1;
            String keyword = words.get(start - 1).toUpperCase(Locale.ROOT);
            List<String> flags =
                    words.stream().skip(start).takeWhile(word -> word.matches("--.+")).toList();
            int end =
                    WITH_HERE_DOCUMENTS.contains(keyword)
                            ? skipHereDocuments(words, lines, next)
                            : next;
            instructions.add(
                    new DockerfileInstruction(
                            first,
                            next,
                            keyword,
                            flags,
                            words.subList(start + flags.size(), words.size()),
                            onBuild,
                            end > next));
            next = end;
        }
        return instructions;
    }

    /// Returns the index of the first line after the here-documents that the words open. A `<<` without a terminator opens none.
    private static int skipHereDocuments(List<String> words, List<String> lines, int start) {
        int next = start;
        for (String word : words) {
            Matcher opening = HERE_DOCUMENT.matcher(word);
            if (!opening.matches()) {
                continue;
            }
            String terminator = unquote(opening.group(2)).replace("\\", "");
            for (int i = next; i < lines.size(); i++) {
                String line =
                        opening.group(1).isEmpty()
                                ? lines.get(i)
                                : lines.get(i).replaceFirst("^\t+", "");
                if (line.equals(terminator)) {
                    next = i + 1;
                    break;
                }
            }
        }
        return next;
    }

    static String unquote(String word) {
        return word.replaceAll("[\"']", "");
    }

    /// Whether this is such an instruction, and runs in this build.
    boolean is(String name) {
        return !onBuild && keyword.equals(name);
    }

    /// The stages, images and contexts that it reads, as written.
    List<String> sources() {
        if (is("FROM")) {
            return words.stream().limit(1).toList();
        }
        return flags.stream()
                .filter(_ -> !onBuild)
                .flatMap(flag ->
                        flag.startsWith("--mount=")
                                ? Stream.of(
                                        unquote(flag).substring("--mount=".length()).split(",", -1))
                                : Stream.of(flag.substring(2)))
                .filter(option -> option.startsWith("from="))
                .map(option -> option.substring("from=".length()))
                .toList();
    }

    /// The text of a `FROM` or `COPY` with another source, on one line.
    String withSource(String source) {
        Stream<String> arguments =
                is("FROM")
                        ? Stream.concat(Stream.of(source), words.stream().skip(1))
                        : words.stream();
        return Stream.concat(
                        flags.stream()
                                .map(flag ->
                                        flag.startsWith("--from=") ? "--from=" + source : flag),
                        arguments)
                .collect(Collectors.joining(" ", keyword + " ", ""));
    }
}
