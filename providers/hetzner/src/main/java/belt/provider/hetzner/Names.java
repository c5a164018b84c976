package belt.provider.hetzner;

import belt.core.BeltException;
import belt.core.Sha256;
import belt.provider.ProviderProblem;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The names and labels of one cluster's resources. Hetzner allows few characters in them, so other texts are written as `hex-` and their
/// bytes.
record Names(String cluster) {
    static final String CLUSTER = "belt/cluster";
    static final String BATCH = "belt/batch";
    static final String MACHINE = "belt/machine";
    static final String MANAGER = "belt/manager";

    /// The first address of the private network that a server was ordered in.
    static final String NETWORK = "belt/network";

    /// Marks servers whose creation counts as failed without a start and a private address. Unmarked ones may be in use that way.
    static final String CHECKED = "belt/checked";

    private static final int MAX_LENGTH = 63;
    private static final String HEX = "hex-";
    private static final Pattern PLAIN = Pattern.compile("([a-zA-Z0-9]([\\w.-]*[a-zA-Z0-9])?)?");
    private static final Pattern HOST =
            Pattern.compile("[a-zA-Z0-9]([a-zA-Z0-9-]{0,61}[a-zA-Z0-9])?");

    /// @throws BeltException.InvalidInput if it does not fit
    static String encode(String text) {
        String encoded =
                PLAIN.matcher(text).matches() && !text.startsWith(HEX)
                        ? text
                        : HEX + HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8));
        if (encoded.length() > MAX_LENGTH) {
            throw new BeltException.InvalidInput(
                            HetznerProblem.REFUSED,
                            "'" + text + "' is too long for a label at Hetzner")
                    .withDetail(
                            "the limit is 63 letters, digits, dots and hyphens, or 29 bytes of other text");
        }
        return encoded;
    }

    static String decode(String label) {
        return label.matches(HEX + "([0-9a-f]{2})+")
                ? new String(
                        HexFormat.of().parseHex(label.substring(HEX.length())),
                        StandardCharsets.UTF_8)
                : label;
    }

    /// The operator's labels as Hetzner takes them.
    static Map<String, String> encode(Map<String, String> labels) {
        var encoded = new TreeMap<String, String>();
        labels.forEach((key, value) -> encoded.put(encode(key), encode(value)));
        return encoded;
    }

    /// Those of a server's labels that are the operator's: belt's own and those of other programs have a prefix.
    static Map<String, String> decode(Map<String, String> labels) {
        var decoded = new TreeMap<String, String>();
        labels.forEach((key, value) -> {
            if (!key.contains("/")) {
                decoded.put(decode(key), decode(value));
            }
        });
        return decoded;
    }

    Map<String, String> own() {
        return Map.of(CLUSTER, encode(cluster));
    }

    /// Selects all of the cluster.
    String selector() {
        return CLUSTER + "=" + encode(cluster);
    }

    /// Names are unique in a project, which may hold several clusters. The host name is what stands before the dot.
    ///
    /// @throws BeltException.InvalidInput unless the machine's name is a host name
    String server(String machine) {
        if (!Stream.of(machine.split("\\.", -1)).allMatch(part -> HOST.matcher(part).matches())
                || machine.length() > MAX_LENGTH) {
            throw new BeltException.InvalidInput(
                    ProviderProblem.BAD_NAME,
                    "Hetzner does not accept the machine name " + machine);
        }
        String whole = machine + "." + cluster;
        if (HOST.matcher(cluster).matches() && whole.length() <= MAX_LENGTH) {
            return whole;
        }
        String hash = "." + Sha256.ofText(whole).substring(0, 8);
        return machine.substring(0, Math.min(machine.length(), MAX_LENGTH - hash.length()))
                        .replaceFirst("[.-]+$", "")
                + hash;
    }

    /// Of a key, network, firewall or placement group.
    String shared(String what) {
        return "belt " + cluster + " " + what;
    }
}
