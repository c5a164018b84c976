package belt.playbooks.lookup;

import belt.core.FileFailure;
import belt.playbooks.PlaybookProblem;
import belt.playbooks.jinja.JinjaException;
import belt.playbooks.python.ShaCrypt;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// What `lookup('password', …)` gives: a random password that is kept in a file on the operator's machine, in Ansible's
/// form, `PASSWORD salt=SALT`. Whoever reads or writes the file locks it, so that all nodes get the same one.
///
/// @param file `/dev/null` to keep nothing
/// @param length of a new password
/// @param characters of a new password
/// @param hash what is given instead of the password; empty for the password itself
record PasswordFile(Path file, int length, String characters, Optional<ShaCrypt> hash) {
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final Set<String> OPTIONS = Set.of("length", "chars", "encrypt");
    private static final Path NOWHERE = Path.of("/dev/null");
    private static final String SALT = " salt=";
    private static final int MAX_LENGTH = 4096;

    private static final String LOWER = "abcdefghijklmnopqrstuvwxyz";
    private static final String UPPER = "ABCDEFGHIJKLMNOPQRSTUVWXYZ";
    private static final String DIGITS = "0123456789";

    /// Python's names for sets of characters.
    private static final Map<String, String> SETS =
            Map.of(
                    "ascii_letters",
                    LOWER + UPPER,
                    "ascii_lowercase",
                    LOWER,
                    "ascii_uppercase",
                    UPPER,
                    "digits",
                    DIGITS,
                    "hexdigits",
                    DIGITS + "abcdefABCDEF",
                    "octdigits",
                    "01234567",
                    "punctuation",
                    "!\"#$%&'()*+,-./:;<=>?@[\\]^_`{|}~");

    /// @param term a path, and options behind it: `secrets/db length=12 chars=digits`
    /// @param named the same options, given by name
    static PasswordFile of(Path folder, String term, Map<String, @Nullable Object> named) {
        Map<String, @Nullable Object> options = new LinkedHashMap<>();
        String[] words = term.split(" ");
        int path = words.length;
        while (path > 1 && words[path - 1].matches("\\w+=.*")) {
            path--;
            String[] option = words[path].split("=", 2);
            options.put(option[0], option[1]);
        }
        options.putAll(named);
        options.keySet().stream()
                .filter(name -> !OPTIONS.contains(name))
                .findFirst()
                .ifPresent(name -> {
                    throw new JinjaException(
                            PlaybookProblem.NOT_SUPPORTED,
                            -1,
                            "the option " + name + " of the lookup 'password'");
                });
        String length = String.valueOf(options.getOrDefault("length", 20L));
        if (!length.matches("\\d{1,4}") || length.matches("0+") || number(length) > MAX_LENGTH) {
            throw wrong("cannot generate a password with a length of " + length);
        }
        Object encrypt = options.get("encrypt");
        return new PasswordFile(
                folder.resolve(String.join(" ", List.of(words).subList(0, path))),
                number(length),
                characters(options.getOrDefault("chars", "ascii_letters,digits,.,,:-_")),
                encrypt == null ? Optional.empty() : Optional.of(hash(String.valueOf(encrypt))));
    }

    private static int number(String text) {
        return Integer.parseInt(text);
    }

    private static ShaCrypt hash(String name) {
        return ShaCrypt.find(name)
                .orElseThrow(() ->
                        new JinjaException(
                                PlaybookProblem.NOT_SUPPORTED,
                                -1,
                                "passwords with encrypt=" + name));
    }

    /// @param chars names of sets or characters themselves, as a list or with commas between; `,,` is a comma
    private static String characters(@Nullable Object chars) {
        List<String> parts =
                chars instanceof List<?> list
                        ? list.stream().map(String::valueOf).toList()
                        : List.of(String.valueOf(chars).replace(",,", ",\0,").split(","));
        String all =
                parts.stream()
                        .map(part -> part.equals("\0") ? "," : SETS.getOrDefault(part, part))
                        .collect(Collectors.joining());
        if (all.isEmpty()) {
            throw wrong("has an empty character set");
        }
        return all;
    }

    private static JinjaException wrong(String message) {
        return new JinjaException(
                PlaybookProblem.EXPRESSION, -1, "the lookup 'password' " + message);
    }

    /// The password or its hash; makes the file if it is not there yet.
    String value() {
        if (file.equals(NOWHERE)) {
            return given(random(), ShaCrypt.salt(ShaCrypt.SALT));
        }
        try {
            return kept();
        } catch (IOException e) {
            throw wrong("cannot use " + file + ": " + FileFailure.reason(e));
        }
    }

    private String given(String password, String salt) {
        if (hash.isPresent() && !ShaCrypt.isSalt(salt)) {
            throw wrong("found an invalid salt in " + file);
        }
        if (hash.isPresent() && ShaCrypt.isTooLong(password)) {
            throw wrong(
                    "cannot hash more than " + ShaCrypt.MAX_PASSWORD_BYTES + " bytes from " + file);
        }
        return hash.map(sha -> sha.hash(password, salt)).orElse(password);
    }

    private String random() {
        return RANDOM.ints(length, 0, characters.length())
                .mapToObj(at -> String.valueOf(characters.charAt(at)))
                .collect(Collectors.joining());
    }

    /// A process locks a file only once, so its threads take turns.
    private String kept() throws IOException {
        synchronized (PasswordFile.class) {
            Path folder = file.toAbsolutePath().getParent();
            if (folder != null && !Files.isDirectory(folder)) {
                Files.createDirectories(
                        folder,
                        PosixFilePermissions.asFileAttribute(
                                PosixFilePermissions.fromString("rwx------")));
            }
            var options =
                    Set.of(
                            StandardOpenOption.CREATE,
                            StandardOpenOption.READ,
                            StandardOpenOption.WRITE);
            var own =
                    PosixFilePermissions.asFileAttribute(
                            PosixFilePermissions.fromString("rw-------"));
            try (FileChannel channel = FileChannel.open(file, options, own);
                    var _ = channel.lock()) {
                return kept(channel);
            }
        }
    }

    private String kept(FileChannel channel) throws IOException {
        byte[] read = Channels.newInputStream(channel).readAllBytes();
        String before = new String(read, StandardCharsets.UTF_8).stripTrailing();
        int at = before.lastIndexOf(SALT);
        String password = before.isEmpty() ? random() : at < 0 ? before : before.substring(0, at);
        String salt = at < 0 ? "" : before.substring(at + SALT.length());
        if (hash.isPresent() && salt.isEmpty()) {
            salt = ShaCrypt.salt(ShaCrypt.SALT);
        }
        String after = salt.isEmpty() ? password : password + SALT + salt;
        if (!after.equals(before)) {
            channel.truncate(0);
            channel.write(ByteBuffer.wrap((after + "\n").getBytes(StandardCharsets.UTF_8)), 0);
        }
        return given(password, salt);
    }
}
