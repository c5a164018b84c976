package belt.operations.access.api;

import belt.model.SecretReferences;
import belt.operations.workspace.state.SecretWords;
import belt.spec.SpecChanges;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Hides the free text of a service's settings unless it is evidently harmless: it consists of ordinary words and short numbers, and
/// nothing in its name suggests a credential.
public final class ServiceValues {

    /// The labels that belt defines and whose values contain no commands or credentials.
    private static final Pattern PLAIN_LABEL =
            Pattern.compile(
                    "com\\.docker\\.stack\\.|belt\\.(autoscale|backup-of|claims|https|route|schedule|stored-secrets|yaml\\.(claims|stack))\\b");

    private static final Pattern CREDENTIAL =
            Pattern.compile(
                    "(?i)pass|pw|psk|secret|token|key|auth|cred|salt|pepper|seed|phrase|mnemonic|dsn|cookie|private|hook|jwt|login|users"
                            + "|(?<![a-z])pin(?![a-z])|(^|\\s)-[apuw]");

    private static final Pattern ORDINARY_WORD =
            Pattern.compile("[A-Z]?[a-z]{0,15}|[A-Z]{1,10}|v?[0-9]{1,5}[a-zA-Z]{0,2}");

    private static final Pattern SEPARATOR = Pattern.compile("[\\s_.,:;/='\"-]");

    private ServiceValues() {}

    static SpecChanges.Setting hide(SpecChanges.Setting setting) {
        String first = setting.words().getFirst();
        return new SpecChanges.Setting(
                setting.label(),
                switch (setting.label()) {
                    case "command", "entrypoint", "healthcheck.test" -> command(setting.words());
                    case "environment", "logging.options" -> List.of(assignment(first));
                    case "labels", "deploy.labels" ->
                            PLAIN_LABEL.matcher(first).lookingAt()
                                    ? setting.words()
                                    : List.of(assignment(first));
                    // a driver's options may contain commas, so their end is unknown
                    case "volumes", "networks" -> List.of(hideAfter("driver_opts=", first));
                    default -> setting.words();
                });
    }

    /// `NAME=VALUE` as a plan shows it.
    public static String assignment(String text) {
        String value = text.substring(text.indexOf('=') + 1);
        return !SecretReferences.isOne(value)
                        && (CREDENTIAL.matcher(text).find() || !isOrdinary(value))
                ? hideAfter("=", text)
                : text;
    }

    /// A command as a plan shows it. An argument that suggests a credential may be an option, so the next one is hidden with it.
    public static List<String> command(List<String> words) {
        var shown = new ArrayList<String>();
        boolean followsOption = false;
        for (String word : words) {
            boolean suspect = CREDENTIAL.matcher(word).find();
            boolean program = shown.isEmpty() && word.matches("[\\w./][\\w./-]*");
            boolean harmless = !followsOption && !suspect && isOrdinary(word);
            shown.add(
                    program || harmless || SecretReferences.isOne(word)
                            ? word
                            : SecretWords.HIDDEN);
            followsOption = suspect && !word.contains("=");
        }
        return shown;
    }

    private static boolean isOrdinary(String text) {
        return SEPARATOR.splitAsStream(text).allMatch(ORDINARY_WORD.asMatchPredicate());
    }

    /// An empty value stays visible, because it often means that a variable was not set.
    private static String hideAfter(String marker, String text) {
        int start = text.indexOf(marker) + marker.length();
        return text.contains(marker) && start < text.length()
                ? text.substring(0, start) + SecretWords.HIDDEN
                : text;
    }
}
