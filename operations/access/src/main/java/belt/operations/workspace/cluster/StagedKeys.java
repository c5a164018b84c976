package belt.operations.workspace.cluster;

import belt.core.Secret;
import belt.core.Sha256;
import belt.operations.workspace.state.ClusterState;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The old and the new files of a key during its rotation. They are stored before any machine changes, and are not mirrored. Changes
/// require the cluster's lock.
///
/// @param folder relative to the cluster's folder
/// @param publicFile where the cluster's folder has the public key or certificate
/// @param privateFile where it has the private key
public record StagedKeys(
        ClusterState cluster, String folder, String publicFile, String privateFile) {
    private static final String MISSED = "missed";
    private static final String USERS = ".machines";

    /// The content of a key's two files.
    public record Pair(String publicText, Secret privateText) {}

    public static StagedKeys ssh(ClusterState cluster) {
        return new StagedKeys(cluster, "rotation/ssh", LentKeys.SSH_PUBLIC_KEY, LentKeys.SSH_KEY);
    }

    public static StagedKeys operatorCa(ClusterState cluster) {
        return new StagedKeys(cluster, "rotation/operator-ca", LentKeys.CA, LentKeys.CA_KEY);
    }

    /// Stores the current key and a new one, unless an earlier run has done so.
    ///
    /// @param mirrored the cluster's copy of a file. It is retired too if it is another key than the folder's
    /// @return the new key
    public Pair stage(Supplier<Pair> generator, Function<String, Optional<String>> mirrored) {
        return find("new")
                .orElseGet(() -> {
                    read(cluster::read, publicFile, privateFile)
                            .ifPresent(pair -> save("old", pair));
                    read(mirrored, publicFile, privateFile)
                            .ifPresent(pair -> save("mirrored", pair));
                    Pair next = generator.get();
                    save("new", next);
                    return next;
                });
    }

    /// The keys that are being replaced; none unless a rotation is in progress.
    public List<Pair> previous() {
        return Stream.of("old", "mirrored")
                .flatMap(name -> find(name).stream())
                .distinct()
                .toList();
    }

    /// The keys that some machine may still use: {@link #previous}, then those of earlier rotations.
    public List<Pair> retained() {
        return Stream.concat(
                        previous().stream(),
                        earlier().stream().flatMap(name -> find(name).stream()))
                .distinct()
                .toList();
    }

    /// The names of the machines that missed the rotation; empty until it has run to its end.
    public Optional<Set<String>> findMissed() {
        return readNames(MISSED);
    }

    /// The names of the machines that missed this rotation or an earlier one.
    public Set<String> everMissed() {
        return Stream.concat(Stream.of(MISSED), earlier().stream().map(name -> name + USERS))
                .flatMap(file -> readNames(file).stream())
                .flatMap(Set::stream)
                .collect(Collectors.toSet());
    }

    /// Ends a run, and deletes the keys of earlier rotations that no machine needs any more.
    public void recordMissed(Set<String> machines) {
        write(MISSED, String.join("\n", machines));
        for (String name : earlier()) {
            List<String> users =
                    readNames(name + USERS).orElseThrow().stream()
                            .filter(machines::contains)
                            .toList();
            if (users.isEmpty()) {
                delete(name, name + ".pub", name + USERS);
            } else {
                write(name + USERS, String.join("\n", users));
            }
        }
    }

    /// Makes room for another rotation, and keeps the old keys for the machines that missed this one. Idempotent.
    public void supersede() {
        findMissed()
                .ifPresent(machines -> {
                    for (Pair pair : previous()) {
                        String name =
                                "earlier-" + Sha256.ofText(pair.publicText()).substring(0, 12);
                        save(name, pair);
                        write(name + USERS, String.join("\n", machines));
                    }
                    delete("activated", "new", "old", "mirrored", MISSED);
                });
    }

    private List<String> earlier() {
        return cluster.filesBelow(folder, 1).stream()
                .filter(file -> file.endsWith(USERS))
                .map(file -> file.substring(folder.length() + 1, file.length() - USERS.length()))
                .toList();
    }

    private Optional<Set<String>> readNames(String file) {
        return cluster.read(folder + "/" + file)
                .map(text -> text.lines().collect(Collectors.toSet()));
    }

    private void delete(String... names) {
        Stream.of(names).forEach(name -> cluster.delete(folder + "/" + name));
    }

    /// Whether {@link #activate} was started. It may have been interrupted between two files.
    public boolean isActivated() {
        return cluster.read(folder + "/activated").isPresent();
    }

    /// Makes the new key the folder's key. Idempotent.
    public void activate() {
        Pair next = find("new").orElseThrow();
        write("activated", "");
        cluster.writeSecret(
                cluster.folder().resolve(privateFile),
                next.privateText().reveal().getBytes(StandardCharsets.UTF_8));
        cluster.write(publicFile, next.publicText());
        List<String> replaced =
                previous().stream()
                        .flatMap(pair -> Stream.of(pair.publicText(), pair.privateText().reveal()))
                        .toList();
        cluster.write(RetiredKeys.FILE, RetiredKeys.of(cluster).with(replaced).text());
    }

    /// Writes a private file that {@link #discard} deletes.
    public Path write(String name, String text) {
        cluster.writePrivate(folder + "/" + name, text.getBytes(StandardCharsets.UTF_8));
        return cluster.folder().resolve(folder).resolve(name);
    }

    public void discard() {
        cluster.filesBelow(folder, 1).forEach(cluster::delete);
    }

    private void save(String name, Pair pair) {
        write(name + ".pub", pair.publicText());
        write(name, pair.privateText().reveal());
    }

    private Optional<Pair> find(String name) {
        return read(cluster::read, folder + "/" + name + ".pub", folder + "/" + name);
    }

    private static Optional<Pair> read(
            Function<String, Optional<String>> files, String publicName, String privateName) {
        return files.apply(privateName)
                .flatMap(
                        key -> files.apply(publicName).map(text -> new Pair(text, Secret.of(key))));
    }
}
