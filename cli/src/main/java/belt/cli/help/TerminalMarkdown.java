package belt.cli.help;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Formats the manual's Markdown for a terminal: wraps paragraphs and lists, aligns tables, and leaves code unchanged.
final class TerminalMarkdown {
    private static final Pattern BLOCK_START =
            Pattern.compile("\\s*($|```|#+ |\\||[*-] |\\d+\\. )");
    private static final Pattern INDENT = Pattern.compile("^\\s*([*-] |\\d+\\. )?");
    private static final Pattern CODE_OR_BOLD = Pattern.compile("(`[^`]*`)|\\*\\*|<!--.*?-->");

    private static final Pattern WORD = Pattern.compile("(?:`[^`]*`|\\S)++");

    private final StringBuilder out = new StringBuilder();
    private final Deque<String> lines;
    private final int width;
    private final UnaryOperator<String> links;

    private TerminalMarkdown(String markdown, int width, UnaryOperator<String> links) {
        this.lines = new ArrayDeque<>(markdown.lines().toList());
        this.width = width;
        this.links = links;
    }

    /// @param links rewrites the links in a paragraph or table cell
    static String render(String markdown, int width, UnaryOperator<String> links) {
        var renderer = new TerminalMarkdown(markdown, width, links);
        while (!renderer.lines.isEmpty()) {
            renderer.block();
        }
        return renderer.out.toString();
    }

    private void block() {
        if (lines.getFirst().strip().startsWith("|")) {
            table(takeWhile(line -> line.strip().startsWith("|")));
            return;
        }
        String first = lines.removeFirst();
        if (first.isBlank()) {
            out.append('\n');
        } else if (first.strip().startsWith("```")) {
            takeWhile(line -> !line.strip().startsWith("```"))
                    .forEach(line -> print("    " + line));
            lines.pollFirst();
        } else if (first.matches("#+ .*")) {
            String title = first.replaceAll("^#+ |`", "");
            print(title);
            print((first.startsWith("# ") ? "=" : "-").repeat(title.length()));
        } else if (!first.matches("<!--[^>]*-->")) {
            String text = INDENT.matcher(first).replaceFirst("");
            String rest =
                    String.join(" ", takeWhile(line -> !BLOCK_START.matcher(line).lookingAt()));
            wrap(first.substring(0, first.length() - text.length()), inline(text + " " + rest));
        }
    }

    /// Prints aligned columns if they fit, and otherwise each row as a list of its cells.
    private void table(List<String> source) {
        List<List<String>> rows =
                source.stream()
                        .filter(line -> !line.matches("[-|: ]+"))
                        .map(line ->
                                Stream.of(line.strip().substring(1).split("(?<!\\\\)\\|"))
                                        .map(cell -> inline(cell.strip().replace("\\|", "|")))
                                        .toList())
                        .toList();
        int[] widths = new int[rows.stream().mapToInt(List::size).max().orElse(0)];
        for (List<String> row : rows) {
            for (int i = 0; i < row.size(); i++) {
                widths[i] = Math.max(widths[i], row.get(i).length() + 2);
            }
        }
        if (IntStream.of(widths).sum() > width) {
            rows.stream().skip(1).forEach(row -> listRow(rows.getFirst(), row));
            return;
        }
        for (List<String> row : rows) {
            var line = new StringBuilder("  ");
            for (int i = 0; i < row.size(); i++) {
                line.append(row.get(i)).repeat(' ', widths[i] - row.get(i).length());
            }
            print(line.toString());
        }
    }

    private void listRow(List<String> header, List<String> row) {
        wrap("  ", row.getFirst());
        for (int i = 1; i < row.size(); i++) {
            if (!row.get(i).isEmpty()) {
                boolean labeled = i < header.size() && !header.get(i).isEmpty();
                wrap("      ", (labeled ? header.get(i) + ": " : "") + row.get(i));
            }
        }
    }

    private String inline(String text) {
        return CODE_OR_BOLD.matcher(links.apply(text)).replaceAll("$1");
    }

    private void wrap(String prefix, String text) {
        var line = new StringBuilder(prefix);
        for (String word : words(text, width - prefix.length())) {
            if (line.length() > prefix.length() && line.length() + word.length() > width) {
                print(line.toString());
                line = new StringBuilder(" ".repeat(prefix.length()));
            }
            line.append(word).append(' ');
        }
        print(line.toString());
    }

    /// Inline code that fits on a line counts as one word, so that a command can be copied.
    private static List<String> words(String text, int columns) {
        return WORD.matcher(text.replaceAll("\\s+", " "))
                .results()
                .map(MatchResult::group)
                .flatMap(word ->
                        word.length() <= columns ? Stream.of(word) : Stream.of(word.split(" ")))
                .toList();
    }

    private List<String> takeWhile(Predicate<String> belongs) {
        var taken = new ArrayList<String>();
        while (!lines.isEmpty() && belongs.test(lines.getFirst())) {
            taken.add(lines.removeFirst());
        }
        return taken;
    }

    private void print(String line) {
        out.append(line.stripTrailing()).append('\n');
    }
}
