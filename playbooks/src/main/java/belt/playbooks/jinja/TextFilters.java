package belt.playbooks.jinja;

import belt.core.ShellWords;
import belt.playbooks.python.PythonRegex;
import belt.playbooks.python.ShaCrypt;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/// Filters of texts. Other values count as what they print.
final class TextFilters {
    private static final Pattern WORD = Pattern.compile("[-\\s({\\[<]+|[^-\\s({\\[<]+");

    private TextFilters() {}

    static @Nullable Object apply(String name, @Nullable Object of, Given given) {
        String text = Values.print(of, given.offset());
        return switch (name) {
            case "lower" -> text.toLowerCase(Locale.ROOT);
            case "upper" -> text.toUpperCase(Locale.ROOT);
            case "capitalize" -> capital(text);
            case "title" ->
                    WORD.matcher(text)
                            .replaceAll(m -> Matcher.quoteReplacement(capital(m.group())));
            case "trim" ->
                    given.get("chars") == null ? text.strip() : trim(text, given.text("chars"));
            case "replace" -> replace(text, given);
            case "regex_replace", "regex_search", "regex_findall" -> regex(name, text, given);
            case "regex_escape" -> text.replaceAll("[-\\s#$&()*+.?\\[\\\\\\]^{|}~]", "\\\\$0");
            case "split" -> split(text, given);
            case "indent" -> indent(text, given);
            case "quote" -> quote(of == null ? "" : text);
            case "basename" -> text.substring(text.lastIndexOf('/') + 1);
            case "dirname" -> dirname(text);
            case "b64encode" ->
                    Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
            case "b64decode" -> decoded(text, given);
            case "password_hash" -> passwordHash(text, given);
            default -> hash(text, given);
        };
    }

    private static String capital(String word) {
        if (word.isEmpty()) {
            return word;
        }
        int first = word.offsetByCodePoints(0, 1);
        return word.substring(0, first).toUpperCase(Locale.ROOT)
                + word.substring(first).toLowerCase(Locale.ROOT);
    }

    private static String trim(String text, String chars) {
        int from = 0;
        int to = text.length();
        while (from < to && chars.indexOf(text.charAt(from)) >= 0) {
            from++;
        }
        while (to > from && chars.indexOf(text.charAt(to - 1)) >= 0) {
            to--;
        }
        return text.substring(from, to);
    }

    private static String replace(String text, Given given) {
        String old = Values.print(given.require("old"), given.offset());
        String fresh = Values.print(given.require("new"), given.offset());
        if (given.get("count") == null) {
            return text.replace(old, fresh);
        }
        String done = text;
        int from = 0;
        for (int i = 0; i < given.number("count", 0); i++) {
            int at = done.indexOf(old, from);
            if (at < 0) {
                break;
            }
            done = done.substring(0, at) + fresh + done.substring(at + old.length());
            from = at + fresh.length();
        }
        return done;
    }

    private static @Nullable Object regex(String name, String text, Given given) {
        String written = given.text(name.equals("regex_replace") ? "pattern" : "regex");
        try {
            Pattern pattern =
                    PythonRegex.compile(
                            written,
                            given.flag("ignorecase", false),
                            given.flag("multiline", false));
            Matcher matcher = pattern.matcher(text);
            return switch (name) {
                case "regex_replace" ->
                        matcher.replaceAll(PythonRegex.replacement(given.text("replacement", "")));
                case "regex_search" -> matcher.find() ? found(matcher, given) : null;
                default -> all(matcher);
            };
        } catch (PatternSyntaxException e) {
            throw given.wrong("cannot read '" + written + "': " + e.getDescription());
        } catch (IndexOutOfBoundsException | IllegalArgumentException e) {
            throw given.wrong("refers to a group that is not in '" + written + "'");
        }
    }

    private static Object found(Matcher matcher, Given given) {
        if (given.rest().isEmpty()) {
            return matcher.group();
        }
        var groups = new ArrayList<@Nullable Object>();
        for (Object wanted : given.rest()) {
            String name = String.valueOf(wanted).replaceFirst("^\\\\(?:g<(\\w+)>|(\\d+))$", "$1$2");
            groups.add(
                    name.matches("\\d+")
                            ? matcher.group(Integer.parseInt(name))
                            : matcher.group(name));
        }
        return groups;
    }

    /// As Python's `findall`: the matches, their only group, or lists of their groups.
    private static List<@Nullable Object> all(Matcher matcher) {
        var all = new ArrayList<@Nullable Object>();
        while (matcher.find()) {
            var groups = new ArrayList<@Nullable Object>();
            for (int i = 1; i <= matcher.groupCount(); i++) {
                groups.add(matcher.group(i) == null ? "" : matcher.group(i));
            }
            all.add(
                    groups.isEmpty()
                            ? matcher.group()
                            : groups.size() == 1 ? groups.getFirst() : groups);
        }
        return all;
    }

    private static List<String> split(String text, Given given) {
        int most = given.number("maxsplit", -1);
        if (given.get("sep") == null) {
            String bare = text.strip();
            return bare.isEmpty()
                    ? List.of()
                    : Arrays.asList(bare.split("\\s+", most < 0 ? 0 : most + 1));
        }
        String between = given.text("sep");
        if (between.isEmpty()) {
            throw given.wrong("needs a separator that is not empty");
        }
        return Arrays.asList(text.split(Pattern.quote(between), most < 0 ? -1 : most + 1));
    }

    private static String indent(String text, Given given) {
        Object width = given.get("width", 4L);
        String margin = width instanceof String s ? s : " ".repeat(given.number("width", 4));
        String[] lines = text.split("\n", -1);
        for (int i = 0; i < lines.length; i++) {
            boolean wanted =
                    i == 0
                            ? given.flag("first", false)
                            : !lines[i].isEmpty() || given.flag("blank", false);
            lines[i] = wanted ? margin + lines[i] : lines[i];
        }
        return String.join("\n", lines);
    }

    /// Python's `shlex.quote`.
    private static String quote(String text) {
        String word = ShellWords.quote(text);
        return word.equals(text) ? text : "'" + text.replace("'", "'\"'\"'") + "'";
    }

    private static String dirname(String path) {
        int slash = path.lastIndexOf('/');
        if (slash < 0) {
            return "";
        }
        String head = path.substring(0, slash + 1);
        String stripped = head.replaceAll("/+$", "");
        return stripped.isEmpty() ? head : stripped;
    }

    private static String decoded(String text, Given given) {
        try {
            return new String(Base64.getMimeDecoder().decode(text), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw given.wrong("needs a Base64 string");
        }
    }

    private static String passwordHash(String password, Given given) {
        String name = given.text("hashtype", "sha512");
        ShaCrypt hash =
                ShaCrypt.find(name)
                        .orElseThrow(() -> given.unsupported("with " + name + ": use sha512"));
        int size = given.number("salt_size", ShaCrypt.SALT);
        if (size < 1 || size > ShaCrypt.SALT) {
            throw given.wrong("needs a salt_size of 1 to " + ShaCrypt.SALT + ", not " + size);
        }
        String salt = given.get("salt") == null ? ShaCrypt.salt(size) : given.text("salt");
        if (!ShaCrypt.isSalt(salt)) {
            throw given.wrong(
                    "needs a salt of 1 to "
                            + ShaCrypt.SALT
                            + " letters, digits, dots and slashes, not '"
                            + salt
                            + "'");
        }
        if (ShaCrypt.isTooLong(password)) {
            throw given.wrong(
                    "needs a password of at most " + ShaCrypt.MAX_PASSWORD_BYTES + " bytes");
        }
        if (given.get("rounds") == null) {
            return hash.hash(password, salt);
        }
        int rounds = given.number("rounds", 0);
        if (rounds < ShaCrypt.MIN_ROUNDS || rounds > ShaCrypt.MAX_ROUNDS) {
            throw given.wrong(
                    "needs "
                            + ShaCrypt.MIN_ROUNDS
                            + " to "
                            + ShaCrypt.MAX_ROUNDS
                            + " rounds, not "
                            + rounds);
        }
        return hash.hash(password, salt, rounds);
    }

    private static String hash(String text, Given given) {
        String name = given.text("hashtype", "sha1").toLowerCase(Locale.ROOT);
        String known =
                switch (name) {
                    case "md5" -> "MD5";
                    case "sha1", "sha224", "sha256", "sha384", "sha512" ->
                            "SHA-" + name.substring(3);
                    default -> throw given.unsupported("with " + name);
                };
        try {
            byte[] sum =
                    MessageDigest.getInstance(known).digest(text.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(sum);
        } catch (NoSuchAlgorithmException e) {
            throw given.unsupported("with " + name + ", which this Java lacks");
        }
    }
}
