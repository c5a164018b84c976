package belt.model.route;

import belt.core.Secret;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// The users of a protected route, in the format of `htpasswd`. Names and hashes contain no quotes or white space.
///
/// @param hashes by user name
public record PasswordFile(SortedMap<String, Secret> hashes) {
    private static final int MAX_USERS = 200;
    private static final Pattern USER = Pattern.compile("[A-Za-z0-9._@+-]{1,100}");

    /// The proxy computes the hash for every request, so expensive hashes would delay all routes.
    private static final Pattern HASH =
            Pattern.compile(
                    "[$](2[aby][$](0[4-9]|10)[$]%1$s{53}|5[$]%1$s{1,16}[$]%1$s{43}|6[$]%1$s{1,16}[$]%1$s{86})"
                            .formatted("[./A-Za-z0-9]"));

    /// @throws IllegalArgumentException with the number of the invalid line, but not its content
    public static PasswordFile parse(String text) {
        var hashes = new TreeMap<String, Secret>();
        List<String> lines = text.lines().map(String::strip).toList();
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).isEmpty() || lines.get(i).startsWith("#")) {
                continue;
            }
            String[] fields = lines.get(i).split(":", 2);
            String line = "line " + (i + 1);
            if (fields.length < 2 || !USER.matcher(fields[0]).matches()) {
                throw new IllegalArgumentException(
                        line + " is not USER:HASH with a name of letters, digits and . _ @ + -");
            }
            if (!HASH.matcher(fields[1]).matches()) {
                throw new IllegalArgumentException(
                        line
                                + " needs a hash from htpasswd -B (cost 10 or less) or openssl passwd -6");
            }
            if (hashes.put(fields[0], Secret.of(fields[1])) != null) {
                throw new IllegalArgumentException(line + " repeats a user");
            }
        }
        if (hashes.isEmpty() || hashes.size() > MAX_USERS) {
            throw new IllegalArgumentException(
                    "expected 1 to " + MAX_USERS + " users, not " + hashes.size());
        }
        return new PasswordFile(Collections.unmodifiableSortedMap(hashes));
    }
}
