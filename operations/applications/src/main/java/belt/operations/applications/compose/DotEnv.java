package belt.operations.applications.compose;

import belt.core.BeltException;
import belt.core.yaml.Place;
import belt.core.yaml.YamlNode.Scalar;
import belt.core.yaml.YamlProblem;
import belt.model.Dialect;
import belt.model.preview.Blank;
import belt.operations.workspace.file.OperatorFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Files such as `.env`, as `docker compose` reads them: `NAME=value` or `NAME: value`, `export` allowed, quotes around a value
/// taken away. A quoted value may have several lines. In single quotes everything is text; else variables are filled in. Behind a
/// value without quotes ` #` begins a comment.
final class DotEnv {
    private static final Pattern NOTHING = Pattern.compile("(?:[\\s\\u00a0\\u0085]++|#[^\\n]*+)*+");
    private static final Pattern NAME =
            Pattern.compile(
                    "(?:export\\s++)?([\\p{L}\\p{N}_.\\[\\]-]++)[ \\t\\r]*+(?:([=:])[ \\t\\r\\u00a0]*+|\\n|\\z)");
    private static final Pattern VARIABLE = Pattern.compile("\\$[{A-Za-z_]");
    private static final Pattern ESCAPE = Pattern.compile("\\\\(0[0-3][0-7]{2}|[abfnrtv$\\\\])");

    private final String file;
    private final String text;
    private final Map<String, String> read = new LinkedHashMap<>();

    /// The values in which a variable came to nothing, with their {@link Blank#text}.
    private final Map<String, String> gapped = new LinkedHashMap<>();

    /// The names whose values depend on other variables.
    private final Set<String> derived = new HashSet<>();

    private final Variables variables;
    private int at;

    private DotEnv(
            String file, String text, Variables known, Function<String, Optional<String>> earlier) {
        this.file = file;
        this.text = text;
        this.variables =
                known.orElse(name ->
                                Optional.ofNullable(read.get(name)).or(() -> earlier.apply(name)))
                        .inFile();
    }

    /// @param known what wins over the file's own variables where its values name them; a name alone takes its value from there
    /// @param earlier the variables of files before it, which lose against its own
    /// @throws BeltException.InvalidInput with the line of a mistake, but never its text, which may hold a secret
    static Map<String, String> read(
            Path file, Variables known, Map<String, ? extends @Nullable Object> earlier) {
        return parse(file, known, earlier).values();
    }

    static DotEnv parse(
            Path file, Variables known, Map<String, ? extends @Nullable Object> earlier) {
        return parse(
                file.toString(),
                OperatorFile.text(file),
                known,
                name -> Optional.ofNullable((String) earlier.get(name)));
    }

    /// Unlike Compose, this gives a value of several lines the same line ends whichever the file has.
    static Map<String, String> readWithAnyLineEnds(Path file, Variables known) {
        return parse(file.toString(), textWithAnyLineEnds(file), known, _ -> Optional.empty())
                .values();
    }

    private static String textWithAnyLineEnds(Path file) {
        return OperatorFile.text(file).replace("\r\n", "\n");
    }

    /// The values of each name before interpolation, in the file's order. A name alone has none.
    static Map<String, List<Scalar>> definitions(Path file) {
        var none = new Variables(Dialect.COMPOSE, Findings.none(), _ -> Optional.empty());
        var reader =
                new DotEnv(file.toString(), textWithAnyLineEnds(file), none, _ -> Optional.empty());
        var definitions = new LinkedHashMap<String, List<Scalar>>();
        int line = 1;
        int counted = 0;
        while (reader.hasNext()) {
            for (; counted < reader.at; counted++) {
                line += reader.text.charAt(counted) == '\n' ? 1 : 0;
            }
            MatchResult name = reader.name();
            List<Scalar> values =
                    definitions.computeIfAbsent(name.group(1), _ -> new ArrayList<>());
            if (name.group(2) != null) {
                values.add(
                        new Scalar(
                                new Place(file.toString(), line, 1),
                                name.group(1),
                                reader.value(),
                                false,
                                ""));
            }
        }
        return definitions;
    }

    private boolean hasNext() {
        return next(NOTHING).isPresent() && at < text.length();
    }

    private MatchResult name() {
        return next(NAME).orElseThrow(() -> wrong("expected NAME=value"));
    }

    /// @param file its name in messages
    static DotEnv parse(
            String file, String text, Variables known, Function<String, Optional<String>> earlier) {
        var reader = new DotEnv(file, text, known, earlier);
        while (reader.hasNext()) {
            MatchResult line = reader.name();
            String name = line.group(1);
            if (line.group(2) != null) {
                reader.define(name, reader.value());
            } else {
                known.find(name)
                        .or(() -> earlier.apply(name))
                        .ifPresent(value -> {
                            reader.read.put(name, value);
                            reader.derived.add(name);
                        });
            }
        }
        return reader;
    }

    private void define(String name, String written) {
        gapped.remove(name);
        derived.remove(name);
        if (VARIABLE.matcher(written.replace("$$", "")).find()) {
            derived.add(name);
            String withGaps = fill(written, Blank.GAP);
            if (withGaps.contains(Blank.GAP)) {
                gapped.put(name, withGaps);
            }
        }
        read.put(name, fill(written, ""));
    }

    Map<String, String> values() {
        return read;
    }

    boolean isDerived(String name) {
        return derived.contains(name);
    }

    List<Blank> blanks() {
        return gapped.entrySet().stream()
                .map(each -> new Blank(each.getKey(), each.getValue()))
                .toList();
    }

    private Optional<MatchResult> next(Pattern pattern) {
        Matcher matcher = pattern.matcher(text).region(at, text.length());
        if (!matcher.lookingAt()) {
            return Optional.empty();
        }
        at = matcher.end();
        return Optional.of(matcher);
    }

    /// Before interpolation.
    private String value() {
        if (text.startsWith("'", at)) {
            return quoted('\'').replace("$", "$$");
        }
        if (text.startsWith("\"", at)) {
            return ESCAPE.matcher(quoted('"')).replaceAll(DotEnv::unescaped);
        }
        int end = text.indexOf('\n', at);
        String line = text.substring(at, end < 0 ? text.length() : end);
        at += line.length();
        int comment = line.indexOf(" #");
        return (comment < 0 ? line : line.substring(0, comment)).stripTrailing();
    }

    /// Only a backslash in front of the quote itself is taken away.
    private String quoted(char quote) {
        var value = new StringBuilder();
        for (int i = at + 1; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == quote) {
                at = i + 1;
                return value.toString();
            }
            if (c == '\\' && i + 1 < text.length()) {
                c = text.charAt(++i);
                value.append(c == quote ? "" : "\\");
            }
            value.append(c);
        }
        throw wrong("unterminated quote");
    }

    private static String unescaped(MatchResult escape) {
        String code = escape.group(1);
        return Matcher.quoteReplacement(
                switch (code.charAt(0)) {
                    case '$' -> "$$";
                    case '0' -> Character.toString(Integer.parseInt(code, 8));
                    default ->
                            Character.toString(
                                    "\007\b\f\n\r\t\013\\".charAt("abfnrtv\\".indexOf(code)));
                });
    }

    private String fill(String value, String gap) {
        try {
            return variables.fill(value, gap);
        } catch (IllegalArgumentException e) {
            throw wrong(String.valueOf(e.getMessage()));
        }
    }

    private BeltException wrong(String what) {
        long line = 1 + text.chars().limit(at).filter(c -> c == '\n').count();
        return new BeltException.InvalidInput(
                YamlProblem.BAD_VALUE, file + ":" + line + ": " + what);
    }
}
