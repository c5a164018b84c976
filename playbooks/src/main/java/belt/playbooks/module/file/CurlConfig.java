package belt.playbooks.module.file;

import static belt.core.ShellWords.quote;

import belt.playbooks.task.Arguments;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Options that curl reads from its input, since its arguments show in the node's process list.
final class CurlConfig {
    private final List<String> lines = new ArrayList<>();

    /// With the headers and the login that a task names.
    static CurlConfig of(Arguments args) {
        var config = new CurlConfig();
        if (args.values().get("headers") instanceof Map<?, ?> headers) {
            headers.forEach((name, value) -> config.add("header", name + ": " + value));
        }
        args.find("user")
                .or(() -> args.find("url_username"))
                .ifPresent(user -> {
                    String password =
                            args.find("password").or(() -> args.find("url_password")).orElse("");
                    config.add("user", user + ":" + password);
                });
        return config;
    }

    /// @param option its long name, without dashes
    void add(String option, String value) {
        String escaped =
                value.replace("\\", "\\\\")
                        .replace("\"", "\\\"")
                        .replace("\n", "\\n")
                        .replace("\r", "\\r")
                        .replace("\t", "\\t");
        lines.add(option + " = \"" + escaped + "\"");
    }

    /// The start of a command for a shell that has `printf` built in.
    String command() {
        return lines.isEmpty() ? "curl" : "printf '%s\\n' " + quote(text()) + " | curl -K -";
    }

    /// The input for `curl -K -`.
    String text() {
        return String.join("\n", lines);
    }
}
