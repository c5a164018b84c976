package belt.control.secret;

import belt.core.Bytes;
import belt.model.FileReference;
import belt.model.SecretReferences;
import belt.model.ServiceSpec;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Finds the values of a service that are probably credentials. A false match can stop a pipeline, so unlike the rules that hide values, these
/// leave out whatever looks like an ordinary setting.
final class Credentials {
    private static final Pattern NAME =
            Pattern.compile(
                    "(?i)(^|[^a-z])((?!bypass|compass)[a-z]*(pass|passwd|password|passphrase|secret|token|apikey)s?"
                            + "|keys?|pwd?|psk|salt|pepper|dsn|credentials?|webhook)($|[^a-z])|[^a-z]auth$");

    /// Names of settings that are about a credential, or that identify a version.
    private static final Pattern SETTING =
            Pattern.compile(
                    "(?i)public|(^|[^a-z])(file|path|dir|id|name|user|username|host|port|header|prefix|type|mode|method|backend|provider|algorithm"
                            + "|policy|length|ttl|timeout|expiry|lifetime|enabled|version|commit|sha|digest|revision|release|build|tag)$");

    /// Switches, small numbers and durations.
    private static final Pattern SWITCH =
            Pattern.compile("(?i)true|false|yes|no|on|off|none|[0-9]{1,5}[a-z]{0,2}");

    private static final Pattern PATH = Pattern.compile("/(run|etc)/.*");

    /// Generated keys mix both cases and digits. Commit hashes and version numbers do not.
    private static final Pattern RANDOM =
            Pattern.compile(
                    "(?=.*[a-z])(?=.*[A-Z].*[A-Z])(?=.*[0-9])[\\w+/=-]*[A-Za-z0-9+/]{20}[\\w+/=-]*");

    private static final int MAX_RANDOM = 512;
    private static final Pattern URL_PASSWORD =
            Pattern.compile("://[^/\\s@:]*+:(?![0-9]+/)(\\S*)@");
    private static final Pattern OPTION =
            Pattern.compile(
                    "(?<!\\S)(--?[\\w-]++)(?:=| (?!-)|(?!\\S))(?:(?:''|\"\")(?!\\S))?(\\S*)");

    private Credentials() {}

    /// By variable; a variable without a value has an empty one.
    static Map<String, String> variables(ServiceSpec spec) {
        var variables = new TreeMap<String, String>();
        for (String entry : spec.env()) {
            String[] pair = entry.split("=", 2);
            variables.put(pair[0], pair.length == 2 ? pair[1] : "");
        }
        return variables;
    }

    static boolean isCredential(String name, String value) {
        return !essence(value).isEmpty()
                && (URL_PASSWORD.matcher(value).find()
                        || !SecretReferences.in(value).isEmpty()
                        || (!SETTING.matcher(name).find()
                                && !SWITCH.matcher(value).matches()
                                && !PATH.matcher(value).matches()
                                && (NAME.matcher(name).find()
                                        || (value.length() <= MAX_RANDOM
                                                && RANDOM.matcher(value).matches()))));
    }

    /// Of a URL only the password, so that another host is no other credential.
    static String essence(String value) {
        Matcher url = URL_PASSWORD.matcher(value);
        return url.find() ? url.group(1) : value;
    }

    static boolean isSwitch(String value) {
        return SWITCH.matcher(value).matches();
    }

    /// The values of a service by what messages call them, such as `variable TOKEN`, `option --password` or `secret db`.
    ///
    /// @param all the {@link #essence} of each
    /// @param credentials the keys of those that are credentials
    record Values(Map<String, String> all, Set<String> credentials) {
        private void add(String kind, String name, String value, UnaryOperator<String> stored) {
            all.put(kind + " " + name, essence(SecretReferences.resolve(value, stored)));
            if (isCredential(name, value)) {
                credentials.add(kind + " " + name);
            }
        }
    }

    static String variable(String name) {
        return "variable " + name;
    }

    /// @param contents gives the content of a secret by its name
    static Values of(ServiceSpec spec, Function<String, Optional<Bytes>> contents) {
        return of(spec, contents, SecretReferences::to);
    }

    /// @param stored gives the text that replaces a reference
    static Values of(
            ServiceSpec spec,
            Function<String, Optional<Bytes>> contents,
            UnaryOperator<String> stored) {
        var values = new Values(new TreeMap<>(), new TreeSet<>());
        variables(spec).forEach((name, value) -> values.add("variable", name, value, stored));
        String line =
                String.join(" ", spec.container().command())
                        + " "
                        + String.join(" ", spec.container().args());
        OPTION.matcher(line)
                .results()
                .forEach(option -> values.add("option", option.group(1), option.group(2), stored));
        for (FileReference file : spec.container().secrets()) {
            contents.apply(file.name())
                    .ifPresent(content -> {
                        String text =
                                SecretReferences.resolve(
                                        new String(content.toArray(), StandardCharsets.UTF_8),
                                        stored);
                        values.all().put("secret " + file.target(), text.isBlank() ? "" : text);
                        if (!text.isBlank() && !SWITCH.matcher(text).matches()) {
                            values.credentials().add("secret " + file.target());
                        }
                    });
        }
        return values;
    }
}
