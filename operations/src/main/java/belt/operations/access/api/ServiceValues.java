package belt.operations.access.api;

import belt.operations.workspace.state.SecretWords;
import belt.spec.SpecChanges;
import java.util.List;
import java.util.regex.Pattern;

/// Hides the free text in a service's settings. Neither a name nor a value tells whether it is a secret, so the setting alone decides.
final class ServiceValues {

    /// The labels that belt defines and whose values contain no commands or credentials.
    private static final Pattern PLAIN_LABEL =
            Pattern.compile(
                    "com\\.docker\\.stack\\.|belt\\.(autoscale|backup-of|claims|https|route|schedule|yaml\\.(claims|stack))\\b");

    private ServiceValues() {}

    static SpecChanges.Setting hide(SpecChanges.Setting setting) {
        String first = setting.words().getFirst();
        return new SpecChanges.Setting(
                setting.label(),
                switch (setting.label()) {
                    case "command", "entrypoint", "healthcheck.test" -> List.of(SecretWords.HIDDEN);
                    case "environment", "logging.options" -> hideAfter("=", first);
                    case "labels", "deploy.labels" ->
                            PLAIN_LABEL.matcher(first).lookingAt()
                                    ? setting.words()
                                    : hideAfter("=", first);
                    // a driver's options may contain commas, so their end is unknown
                    case "volumes", "networks" -> hideAfter("driver_opts=", first);
                    default -> setting.words();
                });
    }

    /// An empty value stays visible, because it often means that a variable was not set.
    private static List<String> hideAfter(String marker, String text) {
        int start = text.indexOf(marker) + marker.length();
        return List.of(
                text.contains(marker) && start < text.length()
                        ? text.substring(0, start) + SecretWords.HIDDEN
                        : text);
    }
}
