package belt.provision.ssh.hostkey;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import belt.core.BeltException;
import belt.provision.ssh.connect.SshTarget;
import belt.provision.ssh.key.SshPublicKey;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Gives generated files to `ssh-keygen -F` and to belt. Both must find the same keys, also after belt has changed the
/// file, unless belt refuses the broken line by its number. `-Dbelt.seed` is the first seed, `-Dbelt.files` their number.
@Tag("full")
class GeneratedKnownHostsIT {
    private static final Path KEYGEN = Path.of("/usr/bin/ssh-keygen");
    private static final Pattern FOUND =
            Pattern.compile("found: line \\d+ (CA|REVOKED|)\\n\\S+ \\S+ (SHA256:[\\w+/]{43})");
    private static final SshTarget ELSEWHERE = SshTarget.of("node", "192.0.2.1", 22, "root");

    @TempDir private Path folder;
    private final List<SshPublicKey> keys = new ArrayList<>();

    /// The fingerprints of one host's keys.
    private record Found(List<String> pinned, Set<String> revoked) {}

    @Test
    void nothingDiffersInSilence() throws Exception {
        assumeTrue(Files.isExecutable(KEYGEN), "needs openssh-client");
        makeKeys();
        long first = Long.getLong("belt.seed", 1);
        int files = Integer.getInteger("belt.files", 3000);
        var differences = new ArrayList<String>();
        for (long seed = first; seed < first + files; seed++) {
            var file = new GeneratedKnownHosts(seed, keys);
            Optional<String> found = difference(file, seed % 4 == 0);
            if (found.isPresent()) {
                String line =
                        "seed " + seed + ", " + file.target().knownHostsName() + ": " + found.get();
                System.out.println(line + "\n" + file.text());
                differences.add(line);
            }
        }
        assertThat(differences.stream().limit(10).toList())
                .as("%d of %d files differ", differences.size(), files)
                .isEmpty();
    }

    private void makeKeys() throws Exception {
        for (String kind :
                List.of("ed25519 256", "ecdsa 256", "ecdsa 384", "ecdsa 521", "rsa 2048")) {
            String[] words = kind.split(" ", 2);
            Path file = folder.resolve("key" + keys.size());
            keygen("-q", "-N", "", "-t", words[0], "-b", words[1], "-f", file.toString());
            keys.add(SshPublicKey.parse(Files.readString(Path.of(file + ".pub"))).orElseThrow());
        }
    }

    private Optional<String> difference(GeneratedKnownHosts file, boolean move) throws Exception {
        var known = new KnownHosts(Files.writeString(folder.resolve("known_hosts"), file.text()));
        try {
            Found ours = ours(known, file.target());
            Found theirs = theirs(withBlanksAfterMarkers(file.text()), file.target());
            if (!ours.equals(theirs)) {
                return Optional.of("\nbelt " + ours + "\nssh  " + theirs);
            }
            if (!move || ours.pinned().isEmpty() || file.brokenLine() != 0) {
                return Optional.empty();
            }
            known.move(Map.of(file.target(), ELSEWHERE));
            List<String> moved = theirs(Files.readString(known.file()), ELSEWHERE).pinned();
            return moved.equals(ours.pinned())
                    ? Optional.empty()
                    : Optional.of("of " + ours.pinned() + " the new address has " + moved);
        } catch (BeltException.InvalidInput e) {
            return Optional.of(String.valueOf(e.getMessage()))
                    .filter(said ->
                            !said.startsWith(known.file() + ":" + file.brokenLine() + ": "));
        }
    }

    /// OpenSSH overlooks a marker that ends with a tab if the line has a blank further on. belt does not: it refuses
    /// such a key as revoked.
    private static String withBlanksAfterMarkers(String text) {
        return text.replace("@revoked\t", "@revoked ");
    }

    private Found ours(KnownHosts known, SshTarget target) {
        var revoked = new TreeSet<String>();
        keys.stream()
                .filter(key -> known.isRevoked(target, key))
                .forEach(key -> revoked.add(key.fingerprint()));
        return new Found(
                known.keysOf(target).stream().map(SshPublicKey::fingerprint).toList(), revoked);
    }

    /// ssh looks a host up in lower case. With `-l` ssh-keygen decodes the keys, as ssh does.
    private Found theirs(String text, SshTarget target) throws Exception {
        Path file = Files.writeString(folder.resolve("copy"), text);
        String name = target.knownHostsName().toLowerCase(Locale.ROOT);
        Matcher line = FOUND.matcher(keygen("-l", "-F", name, "-f", file.toString()));
        var found = new Found(new ArrayList<>(), new TreeSet<>());
        while (line.find()) {
            if (line.group(1).isEmpty()) {
                found.pinned().add(line.group(2));
            } else if (line.group(1).equals("REVOKED")) {
                found.revoked().add(line.group(2));
            }
        }
        return found;
    }

    private static String keygen(String... arguments) throws Exception {
        var command = new ArrayList<>(List.of(KEYGEN.toString()));
        command.addAll(List.of(arguments));
        Process process =
                new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
        String said = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as("%s", command).isIn(0, 1); // 1: no such host
        return said;
    }
}
