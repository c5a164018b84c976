package belt.provision.system;

import belt.core.Secret;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// The proxy through which a machine fetches packages and images. Its URLs may hold a password.
///
/// @param variables `http_proxy`, `https_proxy` and `no_proxy`, as far as they are set
public record Proxy(Map<String, Secret> variables) {
    public static final Proxy NONE = new Proxy(Map.of());

    /// Where a node keeps it.
    public static final String FILE = "/etc/belt/proxy.env";

    /// Where the machine's owner may have set one. Neither sudo nor systemd can be relied on to pass it on.
    public static final String SYSTEM_FILE = "/etc/environment";

    private static final Pattern LINE =
            Pattern.compile("(?im)^(?:export )?((?:https?|no)_proxy)=(.*)$");

    public Proxy {
        variables = Map.copyOf(variables);
    }

    /// Reads lines of `NAME=VALUE`; other variables are passed over.
    public static Proxy parse(String text) {
        var variables = new HashMap<String, Secret>();
        LINE.matcher(text)
                .results()
                .forEach(line ->
                        variables.put(
                                line.group(1).toLowerCase(Locale.ROOT),
                                Secret.of(line.group(2).replaceAll("[\"']", ""))));
        return new Proxy(variables);
    }

    public boolean isSet() {
        return !variables.isEmpty();
    }

    /// The text of {@link #FILE}, for a shell and for systemd. Programs differ in the case that they read.
    public Secret text() {
        var text = new StringBuilder();
        new TreeMap<>(variables)
                .forEach((name, value) -> {
                    String rest = "='" + value.reveal().replace("'", "%27") + "'\n";
                    text.append(name)
                            .append(rest)
                            .append(name.toUpperCase(Locale.ROOT))
                            .append(rest);
                });
        return Secret.of(text.toString());
    }
}
