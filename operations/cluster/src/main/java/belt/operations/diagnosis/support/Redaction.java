package belt.operations.diagnosis.support;

import belt.operations.workspace.state.SecretWords;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Removes secrets from what leaves the operator's machine. Rather too much than too little: the values of all environment
/// variables go.
public final class Redaction {
    private static final String HIDDEN = "[REDACTED]";

    /// What stands before a secret is the first group, and stays.
    private static final List<Pattern> SECRETS =
            List.of(
                    Pattern.compile(
                            "()-----BEGIN [A-Z ]*PRIVATE KEY-----.*?(?:-----END [A-Z ]*PRIVATE KEY-----|$)",
                            Pattern.DOTALL),
                    Pattern.compile("()SWM(?:TKN|KEY)-[0-9A-Za-z-]+"),
                    Pattern.compile("()belt1\\.[0-9A-Za-z+/]{64,}"),
                    Pattern.compile("(://)[^/\\s:@]+:[^/\\s@]+(?=@)"),
                    Pattern.compile(
                            "(?i)((?:passw(?:or)?d|passphrase|secret|token|api[_-]?key|access[_-]?key)[\"']?\\s?[=:]\\s?[\"']?)"
                                    + "[^\\s\"',;]+"),
                    Pattern.compile("([?&]p=)[^&\\s\"']+"),
                    Pattern.compile(
                            "(?i)(--[a-z-]{0,40}(?:password|passphrase|secret|token) )\\S+"),
                    Pattern.compile("((?:^| )-p)(?![\\d=])[^\\s\"']+"), // as mysql takes it
                    Pattern.compile("( (?:-u|--user) [^\\s:]+:)\\S+"),
                    Pattern.compile("(?i)(authorization: (?:basic|bearer) )\\S+"));

    private Redaction() {}

    /// A log or another text.
    public static String text(String text) {
        String clean = text;
        for (Pattern secret : SECRETS) {
            clean = secret.matcher(clean).replaceAll("$1" + Matcher.quoteReplacement(HIDDEN));
        }
        return clean;
    }

    /// A document of the API.
    static @Nullable Object document(@Nullable Object value) {
        return document("", value);
    }

    private static @Nullable Object document(String name, @Nullable Object value) {
        return switch (value) {
            case null -> null;
            case Map<?, ?> map -> {
                var clean = new LinkedHashMap<String, @Nullable Object>();
                map.forEach((key, each) ->
                        clean.put(String.valueOf(key), document(String.valueOf(key), each)));
                yield clean;
            }
            case List<?> list -> {
                var clean = new ArrayList<@Nullable Object>();
                String before = "";
                for (Object each : list) {
                    String word = each instanceof String text ? text : "";
                    boolean secret =
                            before.startsWith("-")
                                    && (SecretWords.isSecret(before)
                                            || before.matches("-u|--user") && word.contains(":"));
                    clean.add(
                            secret
                                    ? HIDDEN
                                    : name.equals("Env") ? variable(word) : document("", each));
                    before = word;
                }
                yield clean;
            }
            case String text when SecretWords.isSecret(name) && !text.isEmpty() -> HIDDEN;
            case String text -> text(SecretWords.redacted(text));
            default -> value;
        };
    }

    private static String variable(String text) {
        int equals = text.indexOf('=');
        return equals < 0 ? text : text.substring(0, equals + 1) + HIDDEN;
    }
}
