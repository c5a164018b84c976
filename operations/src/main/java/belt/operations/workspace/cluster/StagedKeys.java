package belt.operations.workspace.cluster;

import belt.core.Secret;
import belt.operations.workspace.state.ClusterState;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The old and the new files of a key during its rotation. They are stored before any machine changes, and are not mirrored. Changes
/// require the cluster's lock.
///
/// @param folder relative to the cluster's folder
/// @param publicFile where the cluster's folder has the public key or certificate
/// @param privateFile where it has the private key
public record StagedKeys(
        ClusterState cluster, String folder, String publicFile, String privateFile) {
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
