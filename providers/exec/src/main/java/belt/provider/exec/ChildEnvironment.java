package belt.provider.exec;

import belt.core.Secret;
import belt.provider.ProviderContext;
import belt.provider.ProviderOption;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The environment of a provider: what any program needs to run, and what the provider declared. Everything else is
/// removed, above all the secrets of other providers, and its own.
final class ChildEnvironment {
    private static final Set<String> INHERITED =
            Set.of(
                    "PATH",
                    "HOME",
                    "USER",
                    "LOGNAME",
                    "SHELL",
                    "LANG",
                    "LANGUAGE",
                    "TZ",
                    "TMPDIR",
                    "TERM",
                    "XDG_CONFIG_HOME",
                    "XDG_CACHE_HOME",
                    "XDG_STATE_HOME",
                    "XDG_DATA_HOME",
                    "XDG_RUNTIME_DIR",
                    "SSL_CERT_FILE",
                    "SSL_CERT_DIR",
                    "http_proxy",
                    "https_proxy",
                    "no_proxy",
                    "all_proxy",
                    "HTTP_PROXY",
                    "HTTPS_PROXY",
                    "NO_PROXY",
                    "ALL_PROXY");

    private ChildEnvironment() {}

    /// Before the handshake.
    static Map<String, String> first(Map<String, String> all) {
        var some = new LinkedHashMap<String, String>();
        all.forEach((name, value) -> {
            if (INHERITED.contains(name) || name.startsWith("LC_")) {
                some.put(name, value);
            }
        });
        return some;
    }

    /// After the handshake.
    ///
    /// @param values the options that are set
    static Map<String, String> opened(
            Handshake handshake, ProviderContext context, Map<String, String> values) {
        Map<String, String> all = context.around().environment();
        var some = first(all);
        var secret = new HashSet<String>();
        for (ProviderOption option : handshake.options()) {
            if (option.secret()) {
                secret.addAll(option.environment());
            }
        }
        for (String name : handshake.environment()) {
            if (all.containsKey(name) && !secret.contains(name)) {
                some.put(name, all.get(name));
            }
        }
        for (ProviderOption option : handshake.options()) {
            String value =
                    option.secret()
                            ? context.credentials()
                                    .find(option.key())
                                    .map(Secret::reveal)
                                    .orElse("")
                            : values.getOrDefault(option.key(), "");
            if (handshake.exported().contains(option.key()) && !value.isEmpty()) {
                some.put(option.environment().getFirst(), value);
            }
        }
        return some;
    }

    /// The secrets sent over stdin: those that are not exported to the environment.
    static Map<String, String> credentials(Handshake handshake, ProviderContext context) {
        var secrets = new LinkedHashMap<String, String>();
        List<ProviderOption> options =
                handshake.options().stream()
                        .filter(ProviderOption::secret)
                        .filter(option -> !handshake.exported().contains(option.key()))
                        .toList();
        for (ProviderOption option : options) {
            context.credentials()
                    .find(option.key())
                    .ifPresent(secret -> secrets.put(option.key(), secret.reveal()));
        }
        return secrets;
    }
}
