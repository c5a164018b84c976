package belt.operations.access.ssh;

import belt.core.Sha256;
import belt.operations.workspace.cluster.LentKeys;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The personal SSH keys of the operators with the role `admin`, and which machines have them. Changes require the cluster's lock.
///
/// @param cluster keeps a line for each key, and one for each machine with the digest of the keys that it was last given
public record AdminKeys(ClusterState cluster) {
    /// The file of the keys.
    public static final String KEYS = "admin-keys";

    /// The file of the machines.
    public static final String GIVEN = "admin-keys-given";

    /// One key.
    ///
    /// @param serial that of the certificate that it was made with
    /// @param lastDay sshd refuses it from the beginning of this day on, in the machine's time zone: `20271231`
    /// @param key its type and its Base64
    public record Key(String serial, String operator, String lastDay, String key) {
        /// @param expires when the certificate does
        public static Key of(String serial, String operator, Instant expires, String publicLine) {
            String[] words = publicLine.split(" ", -1);
            String day =
                    DateTimeFormatter.BASIC_ISO_DATE.format(
                            LocalDate.ofInstant(expires, ZoneOffset.UTC).plusDays(1));
            return new Key(serial, operator, day, words[0] + " " + words[1]);
        }
    }

    public List<Key> all() {
        return cluster.read(KEYS)
                .orElse("")
                .lines()
                .map(line -> line.split(" ", 4))
                .filter(words -> words.length == 4)
                .map(words -> new Key(words[0], words[1], words[2], words[3]))
                .toList();
    }

    public void add(Key key) {
        save(Stream.concat(all().stream(), Stream.of(key)).toList());
    }

    /// Takes out the keys of these certificates; machines have them until they are given the rest.
    public void remove(Collection<String> serials) {
        List<Key> all = all();
        List<Key> rest = all.stream().filter(key -> !serials.contains(key.serial())).toList();
        if (!rest.equals(all)) {
            save(rest);
        }
    }

    private void save(List<Key> keys) {
        cluster.write(
                KEYS,
                keys.stream()
                        .map(each ->
                                String.join(
                                                " ",
                                                each.serial(),
                                                each.operator(),
                                                each.lastDay(),
                                                each.key())
                                        + "\n")
                        .collect(Collectors.joining()));
    }

    /// Those of these machines that do not have just the present keys.
    public List<Machine> lacking(Collection<Machine> machines) {
        Map<String, String> given = given();
        String digest = digest();
        return machines.stream()
                .filter(each -> !given.getOrDefault(each.id(), "").equals(digest))
                .toList();
    }

    /// Whether all of these machines are known to let this folder's key in.
    boolean ownOpens(Collection<Machine> machines) {
        String own = cluster.read(LentKeys.SSH_PUBLIC_KEY).orElse("");
        return all().stream().anyMatch(each -> own.startsWith(each.key()))
                && lacking(machines).isEmpty();
    }

    /// Those of these machines that have other keys than the present ones.
    public List<Machine> outdated(Collection<Machine> machines) {
        Map<String, String> given = given();
        return lacking(machines).stream().filter(each -> given.containsKey(each.id())).toList();
    }

    /// Records that machines are about to be changed: after a crash they count as outdated.
    void changing(Collection<Machine> machines) {
        note(machines, "unknown");
    }

    /// Records that machines have the present keys.
    void changed(Collection<Machine> machines) {
        note(machines, digest());
    }

    /// Records that machines never got any.
    void untouched(Collection<Machine> machines) {
        note(machines, "");
    }

    private void note(Collection<Machine> machines, String digest) {
        Map<String, String> given = given();
        machines.forEach(each -> given.put(each.id(), digest));
        given.values().removeIf(String::isEmpty);
        given.keySet()
                .retainAll(
                        cluster.inventory().machines().stream()
                                .map(Machine::id)
                                .collect(Collectors.toSet()));
        cluster.write(
                GIVEN,
                given.entrySet().stream()
                        .map(each -> each.getKey() + " " + each.getValue() + "\n")
                        .collect(Collectors.joining()));
    }

    private Map<String, String> given() {
        var given = new TreeMap<String, String>();
        cluster.read(GIVEN)
                .orElse("")
                .lines()
                .filter(line -> line.contains(" "))
                .forEach(line ->
                        given.put(
                                line.substring(0, line.lastIndexOf(' ')),
                                line.substring(line.lastIndexOf(' ') + 1)));
        return given;
    }

    /// Empty for no keys.
    private String digest() {
        List<String> keys = all().stream().map(Key::key).sorted().toList();
        return keys.isEmpty() ? "" : Sha256.ofText(String.join("\n", keys)).substring(0, 12);
    }
}
