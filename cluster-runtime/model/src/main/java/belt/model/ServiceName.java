package belt.model;

import belt.core.Sha256;
import java.util.Collection;
import java.util.List;
import java.util.Locale;

/// The cluster's names for the services of compose files. A name is a DNS label, and is unique regardless of case.
public final class ServiceName {
    /// Holds the key of a service whose name and aliases do not reveal it. Labels with this prefix are never a reason for an update.
    public static final String KEY_LABEL = "belt.yaml.key";

    private static final int MAX_LENGTH = 63;
    private static final int HASH_DIGITS = 8;

    private ServiceName() {}

    /// For a caller that does not know the other services.
    public static String of(String stack, String key) {
        return of(stack, key, List.of());
    }

    /// The dots of a key become hyphens. A name that is still invalid, or belongs to another key, ends with a hash.
    ///
    /// @param keys of all services of the project
    public static String of(String stack, String key, Collection<String> keys) {
        String name = plain(stack, key);
        boolean taken =
                keys.stream()
                        .anyMatch(other ->
                                plain(stack, other).equalsIgnoreCase(name) && precedes(other, key));
        return taken || name.length() > MAX_LENGTH || name.endsWith("-") || name.endsWith("_")
                ? hashed(stack + "_" + key)
                : name;
    }

    /// For a caller that knows the names of the project's services instead of their keys.
    public static String among(String stack, String key, Collection<String> names) {
        String name = of(stack, key);
        return name.equals(stack + "_" + key.toLowerCase(Locale.ROOT))
                        || !names.contains(hashed(stack + "_" + key))
                ? name
                : hashed(stack + "_" + key);
    }

    /// The key that a service has in the files of its project.
    public static String key(String stack, ServiceSpec service) {
        String key = service.labels().get(KEY_LABEL);
        if (key != null) {
            return key;
        }
        // only its alias has the dots of the key
        return service.task().networks().stream()
                .flatMap(network -> network.aliases().stream())
                .filter(alias -> of(stack, alias).equals(service.name()))
                .reduce((_, last) -> last)
                .orElseGet(() ->
                        service.name().startsWith(stack + "_")
                                ? service.name().substring(stack.length() + 1)
                                : service.name());
    }

    private static String plain(String stack, String key) {
        return stack + "_" + key.replace('.', '-');
    }

    /// Hyphens win over dots, and lower case over upper case.
    private static boolean precedes(String one, String other) {
        return one.replace('-', '~').compareTo(other.replace('-', '~')) > 0;
    }

    /// A name that is valid for any object of the cluster, and differs for different texts.
    public static String hashed(String text) {
        String valid = text.replaceAll("[^a-zA-Z0-9_-]", "-").replaceFirst("^[_-]", "x");
        return valid.substring(0, Math.min(valid.length(), MAX_LENGTH - HASH_DIGITS - 1))
                + "-"
                + Sha256.ofText(text).substring(0, HASH_DIGITS);
    }
}
