package belt.core.yaml;

import belt.core.yaml.YamlNode.Scalar;
import java.util.BitSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.scanner.ScannerImpl;
import org.snakeyaml.engine.v2.scanner.StreamReader;
import org.snakeyaml.engine.v2.tokens.Token;

/// YAML lets a tab separate wherever a blank may, except in indentation. The library knows that only in some places.
final class Tabs {
    /// What stands in front of a line's content. A line without content has no indentation.
    private static final Pattern INDENT = Pattern.compile("(?m)^[ \\t]++(?![#\\r\\n]|\\z)");

    private Tabs() {}

    /// The text with a blank for each tab that separates. Tabs within values, and those that indent, stay.
    static String asBlanks(String text, LoadSettings settings) {
        if (text.indexOf('\t') < 0) {
            return text;
        }
        var separating = new BitSet();
        for (int at = text.indexOf('\t'); at >= 0; at = text.indexOf('\t', at + 1)) {
            separating.set(at);
        }
        var indenting = new BitSet();
        for (Matcher indent = INDENT.matcher(text); indent.find(); ) {
            indenting.set(indent.start(), indent.end());
        }
        indenting.and(separating);
        separating.andNot(indenting);

        Spans spans = Spans.of(blank(text, separating), settings);
        if (!spans.whole() && !indenting.isEmpty()) { // within brackets nothing is indentation
            Spans loose = Spans.of(text.replace('\t', ' '), settings);
            indenting.and(loose.bracketed());
            indenting.andNot(loose.values());
            separating.or(indenting);
            spans = Spans.of(blank(text, separating), settings);
        }
        separating.andNot(spans.values());
        return blank(text, separating);
    }

    private static String blank(String text, BitSet places) {
        char[] letters = text.toCharArray();
        places.stream().forEach(at -> letters[at] = ' ');
        return new String(letters);
    }

    /// The places of a text that lie within scalars, and within brackets.
    ///
    /// @param whole false if a mistake has ended the reading
    private record Spans(BitSet values, BitSet bracketed, boolean whole) {
        static Spans of(String text, LoadSettings settings) {
            int[] offsets = offsets(text);
            var values = new BitSet();
            var bracketed = new BitSet();
            var scanner = new ScannerImpl(settings, new StreamReader(settings, text));
            int depth = 0;
            int opened = 0;
            try {
                while (scanner.hasNext()) {
                    Token token = scanner.next();
                    int start = offsets[token.getStartMark().map(Mark::getIndex).orElse(0)];
                    int end = offsets[token.getEndMark().map(Mark::getIndex).orElse(0)];
                    switch (token.getTokenId()) {
                        case Scalar -> values.set(start, end);
                        case FlowMappingStart, FlowSequenceStart ->
                                opened = depth++ == 0 ? start : opened;
                        case FlowMappingEnd, FlowSequenceEnd -> {
                            if (--depth == 0) {
                                bracketed.set(opened, end);
                            }
                        }
                        default -> {}
                    }
                }
                return new Spans(values, bracketed, true);
            } catch (YamlEngineException _) { // the parser reports it
                return new Spans(values, bracketed, false);
            }
        }

        /// Where each code point begins, which is what the library counts.
        private static int[] offsets(String text) {
            var offsets = new int[text.codePointCount(0, text.length()) + 1];
            for (int i = 1; i < offsets.length; i++) {
                offsets[i] = text.offsetByCodePoints(offsets[i - 1], 1);
            }
            return offsets;
        }
    }
}
