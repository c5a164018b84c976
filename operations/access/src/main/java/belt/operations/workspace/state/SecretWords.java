package belt.operations.workspace.state;

import belt.model.SecretReferences;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/// Removes secrets from the words of a command line before they are shown again. They should not be typed there; Docker
/// Machine's users did so for years, and `access-token=…` with `--define` is refused only after it was typed.
public final class SecretWords {
    public static final String HIDDEN = "[REDACTED]";
    private static final String JOIN_TOKEN = "SWMTKN-";

    /// The ends of the names whose values are secret: `--digitalocean-access-token`, `--amazonec2-secret-key`.
    private static final List<String> ENDS =
            List.of(
                    "token",
                    "password",
                    "passphrase",
                    "secret",
                    "access-key",
                    "secret-key",
                    "api-key");

    /// Its command may be `echo` with the secret itself.
    private static final String FROM_COMMAND = "--from-command";

    /// Names that end like that and say where a secret is, or what it is for.
    private static final Set<String> PLAIN = Set.of("rotate-token", "join-token");

    /// Where a secret is, as `belt account add` takes it: no secret itself.
    private static final List<String> PLACES = List.of("env:", "file:", "command:", "keyring:");

    private static final Set<String> VARIABLES = Set.of("--env", "--env-add", "--extra-vars");

    /// The start of a driver's options in `--mount`, in `--opt` and in a plan.
    private static final Pattern DRIVER_OPTIONS =
            Pattern.compile("volume-opt=|driver_opts=|^(--opt=)?o=");

    /// A secret among them. CIFS doubles a comma that is part of the password.
    private static final Pattern SECRET_OPTION =
            Pattern.compile(
                    "(?i)([,=](?:[\\w.-]*[_.-])?(?:pass|passwd|password2?|passphrase|secret|token|key)=)(?:[^,]++|,,)++");

    private SecretWords() {}

    /// Whether what this option, variable or key holds is a secret.
    public static boolean isSecret(String name) {
        String plain = name.replaceFirst("^-+", "").toLowerCase(Locale.ROOT).replace('_', '-');
        return name.equals(FROM_COMMAND)
                || (!PLAIN.contains(plain)
                        && ENDS.stream()
                                .anyMatch(end -> plain.equals(end) || plain.endsWith("-" + end)));
    }

    /// The words with each secret replaced.
    public static List<String> redacted(List<String> words) {
        var kept = new ArrayList<String>();
        boolean secretNext = false;
        for (String word : words) {
            kept.add(secretNext ? HIDDEN : redacted(word));
            secretNext = word.startsWith("--") && !word.contains("=") && isSecret(word);
        }
        return kept;
    }

    /// The words as other operators may see them. Variables lose their values too, whatever their names.
    public static List<String> forOthers(List<String> words) {
        var kept = new ArrayList<>(redacted(words));
        for (int i = 1; i < kept.size(); i++) {
            if (VARIABLES.contains(kept.get(i - 1))) {
                kept.set(i, kept.get(i).replaceFirst("(?s)([={]).*", "$1…"));
            }
        }
        return kept;
    }

    /// One word: `KEY=VALUE` with the name of a secret loses its value, a join token is removed.
    public static String redacted(String word) {
        if (word.startsWith(JOIN_TOKEN)
                || word.matches(
                        "(--import=)?"
                                + Pattern.quote(PipelineCredential.PREFIX)
                                + "[A-Za-z0-9+/]{100,}")) {
            return HIDDEN;
        }
        int equals = word.indexOf('=');
        String value = word.substring(equals + 1);
        boolean secret =
                equals > 0
                        && isSecret(word.substring(0, equals))
                        && !SecretReferences.isOne(value)
                        && PLACES.stream().noneMatch(value::startsWith);
        return secret
                ? word.substring(0, equals + 1) + HIDDEN
                : withoutUrlPassword(withoutDriverSecrets(word));
    }

    private static String withoutDriverSecrets(String word) {
        return DRIVER_OPTIONS.matcher(word).find()
                ? SECRET_OPTION.matcher(word).replaceAll("$1" + HIDDEN)
                : word;
    }

    /// `https://user:…@host`, and InfluxDB's `?p=…`.
    private static String withoutUrlPassword(String word) {
        return word.contains("://")
                ? word.replaceAll("(://[^/\\s:@]*:)[^/\\s@]+(?=@)", "$1" + HIDDEN)
                        .replaceAll("([?&]p=)[^&\\s]+", "$1" + HIDDEN)
                : word;
    }
}
