package belt.operations.applications.compose;

import belt.core.json.JsonObject;
import belt.model.Privileges;
import belt.operations.workspace.file.OperatorFile;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Converts `security_opt`. The name of an option ends at `=` or `:`.
final class SecurityOptions {
    private static final String KEY = "security_opt";
    private static final Pattern OPTION =
            Pattern.compile(
                    "(label[=:](?:user|role|type|level|disable)|[^=:]*)[=:]?(.*)", Pattern.DOTALL);
    private static final Pattern SUPPORTED =
            Pattern.compile(
                    "no-new-privileges([=:](?i:true|false|1|0))?|seccomp[=:].+|apparmor[=:](unconfined|docker-default)"
                            + "|label[=:](disable|(user|role|type|level):.+)");

    private SecurityOptions() {}

    static void check(LocatedService service) {
        for (String option : service.keys().texts(KEY)) {
            if (!SUPPORTED.matcher(option).matches()) {
                service.reject(
                        KEY,
                        "'"
                                + option
                                + "' is not one of no-new-privileges, seccomp, label and apparmor=unconfined");
            }
        }
    }

    /// @param directory what the path of a seccomp profile is relative to
    static Privileges convert(JsonObject service, Path directory) {
        var options = new HashMap<String, String>();
        service.texts(KEY).stream()
                .map(OPTION::matcher)
                .filter(Matcher::matches)
                .forEach(option -> options.put(option.group(1).replace('=', ':'), option.group(2)));
        String profile = options.getOrDefault("seccomp", "");
        String seccomp =
                switch (profile) {
                    case "", "unconfined" -> profile;
                    case "builtin" -> "default";
                    default -> "custom";
                };
        return new Privileges(
                !options.getOrDefault("no-new-privileges", "false").matches("(?i)false|0"),
                seccomp,
                seccomp.equals("custom") ? OperatorFile.text(directory.resolve(profile)) : "",
                "unconfined".equals(options.get("apparmor")) ? "disabled" : "",
                new Privileges.SelinuxContext(
                        options.containsKey("label:disable"),
                        options.getOrDefault("label:user", ""),
                        options.getOrDefault("label:role", ""),
                        options.getOrDefault("label:type", ""),
                        options.getOrDefault("label:level", "")));
    }
}
