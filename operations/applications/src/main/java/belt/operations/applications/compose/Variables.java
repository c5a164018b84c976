package belt.operations.applications.compose;

import belt.core.BeltException;
import belt.core.ByteSize;
import belt.core.LimitedInput;
import belt.model.Dialect;
import belt.model.Dialect.Rule;
import belt.operations.workspace.invocation.Environment;
import belt.operations.workspace.state.SecretWords;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/// Fills variables into texts of a compose file: `$NAME`, `${NAME}`, `${NAME:-default}`, `${NAME-default}`,
/// `${NAME:?message}`, `${NAME?message}`, `${NAME:+other}`, `${NAME+other}`. With a colon an empty value counts as
/// none. `$$`, and a `$` without a name, is a dollar sign. The default may contain variables itself.
final class Variables {
    private static final String FORM = "use ${NAME}, or $$ for a literal dollar sign";

    private static final int MAX_DEPTH = 100;

    /// What follows a name and is misread by `docker stack deploy`, which fills no variable into a default, and looks for `:-` and `-`
    /// anywhere.
    private static final Pattern AMBIGUOUS = Pattern.compile("(?s).*\\$.*|[-?].*:-.*|:?\\?.*-.*");

    private final Dialect dialect;
    private final Findings findings;
    private final Function<String, Optional<String>> values;

    Variables(Dialect dialect, Findings findings, Function<String, Optional<String>> values) {
        this.dialect = dialect;
        this.findings = findings;
        this.values = values;
    }

    /// Those of the shell and the cluster file. The latter may be built from stored secrets.
    static Variables of(Dialect dialect, Findings findings, Environment environment) {
        StoredNames stored = findings.variableUse().stored();
        Function<String, Optional<String>> declared =
                environment.deploymentVariables(name -> stored.find(name, Optional.empty()));
        return new Variables(
                dialect,
                findings,
                name -> {
                    try {
                        return declared.apply(name);
                    } catch (BeltException.InvalidInput e) {
                        // The cluster may have this variable, or the one that its value lacks.
                        if (e.code() == ComposeProblem.VARIABLE
                                && (stored.has(name) || stored.assume(name))) {
                            return Optional.empty();
                        }
                        throw e;
                    }
                });
    }

    Optional<String> find(String name) {
        findings.variableUse().names().add(name);
        return stored().find(name, values.apply(name));
    }

    /// For a variable without which the files cannot be deployed.
    Optional<String> findRequired(String name) {
        Optional<String> value = find(name);
        return value.filter(text -> !text.isEmpty()).isEmpty() && stored().assume(name)
                ? find(name)
                : value;
    }

    StoredNames stored() {
        return findings.variableUse().stored();
    }

    /// These, and behind them others, which may change.
    Variables orElse(Function<String, Optional<String>> others) {
        return new Variables(
                dialect, findings, name -> values.apply(name).or(() -> others.apply(name)));
    }

    /// These, and behind them those of files such as `.env`, the last of which wins.
    Variables withFiles(List<Path> files) {
        findings.variableUse().files().addAll(files);
        var read = new HashMap<String, String>();
        for (Path file : files) {
            read.putAll(DotEnv.read(file, this, read));
        }
        return orElse(name -> {
            if (read.containsKey(name)) {
                findings.unlikeStack().add("variables from " + files.getLast().getFileName());
            }
            return Optional.ofNullable(read.get(name));
        });
    }

    /// The same for the values of a file such as `.env`, which only `docker compose` reads.
    Variables inFile() {
        return new Variables(
                Dialect.COMPOSE,
                new Findings(
                        Map.of(),
                        Set.of(),
                        findings.unset(),
                        new HashSet<>(),
                        findings.variableUse()),
                values);
    }

    /// @throws BeltException.InvalidInput if a variable is missing that must be there
    /// @throws IllegalArgumentException with what is wrong with the text
    String fill(String text) {
        return fill(text, "");
    }

    /// @param gap stands for each variable that comes to nothing, unless an empty default or `+` says that it is optional
    String fill(String text, String gap) {
        int dollar = text.indexOf('$');
        if (dollar < 0) {
            return text;
        }
        var filled = new StringBuilder();
        int at = 0;
        while (dollar >= 0) {
            filled.append(text, at, dollar);
            char next = dollar + 1 < text.length() ? text.charAt(dollar + 1) : ' ';
            if (next == '$') {
                filled.append('$');
                at = dollar + 2;
            } else if (next == '{') {
                int end = closing(text, dollar + 2);
                filled.append(braced(text.substring(dollar + 2, end), gap));
                at = end + 1;
            } else {
                int end = nameEnd(text, dollar + 1);
                filled.append(
                        end == dollar + 1 ? "$" : plain(text.substring(dollar + 1, end), gap));
                at = end;
            }
            if (filled.length() > LimitedInput.DEFINITION_BYTES) {
                throw new IllegalArgumentException(
                        "the value is larger than the limit of "
                                + new ByteSize(LimitedInput.DEFINITION_BYTES));
            }
            dollar = text.indexOf('$', at);
        }
        return filled.append(text, at, text.length()).toString();
    }

    private String plain(String name, String gap) {
        String value = find(name).orElse(null);
        if (value == null) {
            findings.unset().add(name);
        }
        return value == null || value.isEmpty() ? gap : value;
    }

    private String braced(String inside, String gap) {
        int end = nameEnd(inside, 0);
        String name = inside.substring(0, end);
        if (name.isEmpty()) {
            throw new IllegalArgumentException("missing variable name after ${: " + FORM);
        }
        if (end == inside.length()) {
            return plain(name, gap);
        }
        boolean colon = inside.charAt(end) == ':';
        int sign = colon ? end + 1 : end;
        String word = sign < inside.length() ? inside.substring(sign + 1) : "";
        String value =
                (inside.startsWith("?", sign) ? findRequired(name) : find(name)).orElse(null);
        if (value == null
                && name.equals("COMPOSE_PROJECT_NAME")) { // which docker compose would set itself
            findings.unset().add(name);
        }
        if (AMBIGUOUS.matcher(inside.substring(end)).matches()) {
            findings.unlikeStack().add("${" + name + "…}");
        }
        boolean there = value != null && !(colon && value.isEmpty());
        String own = value == null || value.isEmpty() ? gap : value;
        return switch (sign < inside.length() ? inside.charAt(sign) : ' ') {
            case '-' -> !there ? fill(word, gap) : word.isEmpty() ? String.valueOf(value) : own;
            // Without its password, a server may admit everybody.
            case '+' -> there ? fill(word, gap) : SecretWords.isSecret(name) ? gap : "";
            case '?' -> {
                if (!there) {
                    throw new BeltException.InvalidInput(
                            ComposeProblem.VARIABLE,
                            "the variable "
                                    + name
                                    + (value == null ? " is not set" : " is empty")
                                    + (word.isEmpty() ? "" : ": " + word));
                }
                yield own;
            }
            default ->
                    throw new IllegalArgumentException(
                            "${" + name + " must be followed by } or one of :- - :? ? :+ +");
        };
    }

    /// Where the brace that was opened in front of this place closes. Braces of nested variables are skipped. `docker compose` skips
    /// other pairs too, counts `{{` as one, and takes the last brace if they do not add up.
    private int closing(String text, int from) {
        boolean compose = dialect.has(Rule.NESTED_BRACES);
        int depth = 1;
        for (int at = from; at < text.length(); at++) {
            if (text.charAt(at) == '}' && --depth == 0) {
                return at;
            }
            if (text.startsWith(compose ? "{" : "${", at)) {
                at++;
                if (++depth > MAX_DEPTH) {
                    throw new IllegalArgumentException(
                            "variables are nested deeper than " + MAX_DEPTH + " levels");
                }
            }
        }
        if (compose && text.lastIndexOf('}') >= from) {
            return text.lastIndexOf('}');
        }
        throw new IllegalArgumentException("unterminated ${");
    }

    private static int nameEnd(String text, int from) {
        int end = from;
        while (end < text.length() && isOfName(text.charAt(end), end > from)) {
            end++;
        }
        return end;
    }

    private static boolean isOfName(char c, boolean inside) {
        return c >= 'a' && c <= 'z'
                || c >= 'A' && c <= 'Z'
                || c == '_'
                || inside && c >= '0' && c <= '9';
    }
}
