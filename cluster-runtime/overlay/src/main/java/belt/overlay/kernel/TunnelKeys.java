package belt.overlay.kernel;

import belt.core.AtomicFile;
import belt.core.BeltException;
import belt.core.FileFailure;
import belt.core.Secret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.interfaces.XECPrivateKey;
import java.security.interfaces.XECPublicKey;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// This node's WireGuard keys. The private ones never leave it. A new key is announced first, and used as soon as the
/// leader has told it to all nodes, so that all switch at about the same time. Thread-safe.
public final class TunnelKeys {
    /// After this time a node replaces its key.
    static final Duration LIFETIME = Duration.ofDays(1);

    private static final Logger LOG = LoggerFactory.getLogger(TunnelKeys.class);
    private static final int BYTES = 32;

    /// @param secret the private key in base 64
    /// @param open the public key in base 64
    record Key(Secret secret, String open, Instant made) {}

    private final Path file;
    private final Clock clock;
    private List<Key> keys;

    /// @param file a line for each key: private, public, time; the newest first
    public TunnelKeys(Path file, Clock clock) {
        this.file = file;
        this.clock = clock;
        this.keys = read(file);
    }

    /// The public key that this node announces; empty if it has none.
    public synchronized String announced() {
        return keys.isEmpty() ? "" : keys.getFirst().open();
    }

    /// Makes a key if there is none, or if the only one is too old. A key that replaces another is not replaced itself
    /// before it is in use.
    public synchronized void renew() {
        if (keys.isEmpty() || !clock.instant().isBefore(keys.getFirst().made().plus(LIFETIME))) {
            renewNow();
        }
    }

    /// Makes a new key once after each boot. A peer behind NAT then shakes hands at once; otherwise it would keep the
    /// session that this node has lost for minutes, and this node cannot begin one.
    ///
    /// @param mark a file that a boot removes
    public synchronized void renewAfterBoot(Path mark) {
        if (!Files.exists(mark)) {
            renewNow();
            try {
                Files.writeString(mark, "");
            } catch (IOException e) {
                LOG.warn("cannot write {}: {}", mark, FileFailure.reason(e));
            }
        }
    }

    private void renewNow() {
        if (keys.size() > 1) {
            return;
        }
        var all = new ArrayList<Key>();
        all.add(create(clock.instant()));
        all.addAll(keys);
        try {
            write(all);
            keys = List.copyOf(all);
        } catch (IOException e) { // an unsaved key would be lost at the next start
            LOG.warn("cannot write {}: {}", file, FileFailure.reason(e));
        }
    }

    /// The key to use.
    ///
    /// @param told this node's public key as the leader told it to the others
    synchronized Optional<Key> choose(String told) {
        return keys.stream()
                .filter(each -> each.open().equals(told))
                .findFirst()
                .or(() -> keys.stream().findFirst());
    }

    /// Deletes the key that this one replaces.
    synchronized void used(Key key) {
        if (keys.size() > 1 && key.equals(keys.getFirst())) {
            try {
                write(List.of(key));
                keys = List.of(key);
            } catch (IOException e) {
                LOG.warn("cannot write {}: {}", file, FileFailure.reason(e));
            }
        }
    }

    /// Replaces all keys by a new one, since the node leaves its cluster.
    public synchronized void replace() {
        if (!keys.isEmpty()) {
            keys = List.of();
            renew();
        }
    }

    private static Key create(Instant now) {
        try {
            KeyPair pair = KeyPairGenerator.getInstance("X25519").generateKeyPair();
            byte[] secret = ((XECPrivateKey) pair.getPrivate()).getScalar().orElseThrow();
            byte[] number = ((XECPublicKey) pair.getPublic()).getU().toByteArray();
            var open = new byte[BYTES];
            for (int i = 0; i < Math.min(BYTES, number.length); i++) {
                open[i] = number[number.length - 1 - i]; // little-endian
            }
            var base64 = Base64.getEncoder();
            return new Key(
                    Secret.of(base64.encodeToString(secret)), base64.encodeToString(open), now);
        } catch (GeneralSecurityException e) {
            throw new BeltException.Bug("this Java has no X25519", e);
        }
    }

    private void write(List<Key> all) throws IOException {
        var text = new StringBuilder();
        for (Key key : all) {
            text.append(key.secret().reveal())
                    .append(' ')
                    .append(key.open())
                    .append(' ')
                    .append(key.made())
                    .append('\n');
        }
        Files.createDirectories(file.toAbsolutePath().getParent());
        AtomicFile.of(file).withMode("rw-------").write(text.toString());
    }

    private static List<Key> read(Path file) {
        try {
            return Files.exists(file)
                    ? Files.readAllLines(file).stream().map(TunnelKeys::parse).toList()
                    : List.of();
        } catch (IOException | IllegalArgumentException | DateTimeParseException e) {
            // never with the exception's message: it may contain a key
            LOG.warn("ignoring {}: it is unreadable", file);
            return List.of();
        }
    }

    private static Key parse(String line) {
        String[] words = line.split(" ");
        if (words.length != 3 || !isKey(words[0]) || !isKey(words[1])) {
            throw new IllegalArgumentException("no key");
        }
        return new Key(Secret.of(words[0]), words[1], Instant.parse(words[2]));
    }

    private static boolean isKey(String text) {
        return Base64.getDecoder().decode(text).length == BYTES;
    }
}
