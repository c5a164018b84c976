package belt.provision.ssh.hostkey;

import belt.core.Glob;
import belt.provision.ssh.key.SshPublicKey;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// One line of known_hosts: OpenSSH's sshd(8), "SSH_KNOWN_HOSTS FILE FORMAT". Hashed names, wildcards and negation are
/// supported; `@cert-authority` lines never match as a plain key.
///
/// @param marker `@revoked`, `@cert-authority`, or empty
/// @param names one hashed name, or patterns separated by commas
/// @param key the key
/// @param intact false if the key is cut off or otherwise damaged, so that OpenSSH passes the line over
/// @param comment what follows the key; may be empty
public record KnownHostsEntry(
        String marker, String names, SshPublicKey key, boolean intact, String comment) {
    /// Only blanks and tabs separate fields.
    private static final Pattern LINE =
            Pattern.compile(
                    "[ \\t]*+(?!#)(?:(@[^ \\t]*+)[ \\t]++)?+([^ \\t]++)[ \\t]++([^ \\t]++)[ \\t]++([^ \\t\\r]++)(.*)",
                    Pattern.DOTALL);

    private static final int SALT_BYTES = 20;

    /// @return empty for a comment, and for anything else that has no key
    public static Optional<KnownHostsEntry> parse(String line) {
        Matcher fields = LINE.matcher(line.split("\0", 2)[0]);
        if (!fields.matches()) {
            return Optional.empty();
        }
        String marker = Objects.requireNonNullElse(fields.group(1), "");
        // OpenSSH takes the names of RSA's signatures for that of the key
        String type = fields.group(3).replaceFirst("^rsa-sha2-(256|512)$", "ssh-rsa");
        String base64 = fields.group(4);
        return SshPublicKey.parse(type + " " + base64)
                .map(key ->
                        new KnownHostsEntry(
                                marker,
                                fields.group(2),
                                key,
                                key.type().equals(type)
                                        && key.base64().equals(base64)
                                        && KeyBlob.isComplete(key),
                                fields.group(5).strip()));
    }

    public boolean marked() {
        return !marker.isEmpty();
    }

    public boolean revoked() {
        return marker.equals("@revoked");
    }

    /// @param name `HOST` or `[HOST]:PORT`, in any case
    public boolean matches(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        if (names.startsWith("|")) {
            return matchesHash(lower);
        }
        boolean any = false;
        for (String pattern : names.toLowerCase(Locale.ROOT).split(",", -1)) {
            boolean negated = pattern.startsWith("!");
            if (Glob.matches(negated ? pattern.substring(1) : pattern, lower)) {
                if (negated) {
                    return false;
                }
                any = true;
            }
        }
        return any;
    }

    /// A line that gives its key and comment to another host.
    String lineFor(String name) {
        return name + " " + key + (comment.isEmpty() ? "" : " " + comment);
    }

    private boolean matchesHash(String name) {
        String[] parts = names.split("\\|", -1);
        if (parts.length != 4) {
            return false;
        }
        try {
            byte[] salt = Base64.getDecoder().decode(parts[2]);
            var mac = Mac.getInstance("HmacSHA1"); // required by the file's format
            mac.init(new SecretKeySpec(salt, "HmacSHA1"));
            byte[] hash = mac.doFinal(name.getBytes(StandardCharsets.UTF_8));
            Base64.Encoder text = Base64.getEncoder();
            return salt.length == SALT_BYTES
                    && names.equals(
                            "|1|" + text.encodeToString(salt) + "|" + text.encodeToString(hash));
        } catch (GeneralSecurityException | IllegalArgumentException _) {
            return false;
        }
    }
}
