package belt.operations.workspace.state;

import belt.core.BeltException;
import belt.provider.Machine;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The folder of one cluster, `.belt/<cluster>/`: where everything about it is, and reading and writing of the small
/// files. Changes require the {@link #lock}.
public final class ClusterState {
    private static final String CONFIG = "config.yml";
    private static final String OTHER_CONFIG = "config.yaml";

    private static final String FAILED = "last-failed";
    private static final String MADE_BY_UP = "made-by-up";
    private static final String SHARED = "shared";
    private static final String MANAGES_DNS = "manages-dns";
    private static final String LOCK = "lock";
    private static final String UPGRADE_LOCK = "upgrade.lock";

    private final Path folder;
    private final Access access;

    /// Shared by all callers, so that an unchanged file is parsed only once.
    private final Inventory inventory;

    /// @param folder an existing folder, or the one that would be made for a planned cluster
    /// @param access whether anything in it may be changed
    public ClusterState(Path folder, Access access) {
        this.folder = folder;
        this.access = access;
        this.inventory = new Inventory(folder.resolve("machines.jsonl"), access);
    }

    public Path folder() {
        return folder;
    }

    public Access access() {
        return access;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ClusterState that
                && folder.equals(that.folder)
                && access.equals(that.access);
    }

    @Override
    public int hashCode() {
        return folder.hashCode();
    }

    static boolean isOne(Path folder) {
        return Files.isRegularFile(folder.resolve(CONFIG))
                || Files.isRegularFile(folder.resolve(OTHER_CONFIG));
    }

    public String name() {
        return folder.getFileName().toString();
    }

    /// The configuration, from `config.yml`, or `config.yaml` where that is not there.
    public ClusterConfig config() {
        Path file = configFile();
        return ClusterConfig.parse(StateFiles.read(file).orElse(""), file.toString());
    }

    /// Replaces the configuration.
    public void save(ClusterConfig config) {
        StateFiles.write(access, configFile(), config.yaml(), StateFiles.PLAIN_FILE);
    }

    private Path configFile() {
        Path other = folder.resolve(OTHER_CONFIG);
        Path usual = folder.resolve(CONFIG);
        return !Files.exists(usual) && Files.exists(other) ? other : usual;
    }

    /// The node that is asked by default; empty if none was chosen.
    public Optional<String> activeHost() {
        return ActiveFile.read(folder.resolve("active"), "host");
    }

    /// The node that is asked by default.
    ///
    /// @throws BeltException.NotFound if none was chosen
    public String requireActiveHost() {
        return activeHost()
                .orElseThrow(() ->
                        new BeltException.NotFound(
                                        StateProblem.NO_ACTIVE,
                                        name() + ": there is no active node")
                                .withRemedy("belt active " + firstMachine()));
    }

    private String firstMachine() {
        return inventory().machines().stream().findFirst().map(Machine::name).orElse("NODE");
    }

    /// Chooses the node that is asked by default.
    public void activate(String host) {
        ActiveFile.write(access, folder.resolve("active"), "host", host);
    }

    /// Forgets which node was asked by default.
    public void deactivate() {
        StateFiles.delete(access, folder.resolve("active"));
    }

    /// The machines that belt knows of.
    public Inventory inventory() {
        return inventory;
    }

    /// The journal of what was begun, and its results.
    public Journal journal(InstantSource clock) {
        return new Journal(folder.resolve("journal.jsonl"), clock, access);
    }

    /// Takes the cluster's lock, without waiting.
    ///
    /// @param command what holds it, for messages to others
    /// @throws BeltException.Conflict naming the holder
    public StateLock lock(String command, InstantSource clock) {
        access.require("take the lock of cluster " + name());
        return StateLock.take(folder.resolve(LOCK), command, clock.instant());
    }

    /// Excludes other upgrades from this folder, but no other commands.
    public StateLock lockUpgrade(String command, InstantSource clock) {
        access.require("upgrade cluster " + name());
        return StateLock.take(folder.resolve(UPGRADE_LOCK), command, clock.instant());
    }

    /// A process loses its lock when it closes the file, even after only reading it.
    static boolean isLock(Path file) {
        return file.endsWith(LOCK) || file.endsWith(UPGRADE_LOCK);
    }

    /// Whether this is the folder of an operator who was given a certificate, and has none of the cluster's own keys.
    public boolean isPersonal() {
        return !Files.exists(folder.resolve("pki/ca-key.pem"))
                && Files.exists(folder.resolve("certs/cert.pem"));
    }

    /// @throws BeltException.InvalidInput if the operator's key is only in memory, where other programs cannot read it
    public void requireKeyFile() {
        PipelineCredential.refuse(
                StateFiles.folderOf(folder), "give the certificate to a Docker client");
    }

    /// Whether the machines are known to be changed from other folders too.
    public boolean isShared() {
        return Files.exists(folder.resolve(SHARED)) || isPersonal();
    }

    /// Records that they are.
    public void markShared() {
        if (read(SHARED).isEmpty()) {
            write(SHARED, "The machines of this cluster are changed from several folders.\n");
        }
    }

    /// Whether the cluster managed DNS records when `up` last ran here. It answers for managers that do not.
    public boolean managesDns() {
        return Files.exists(folder.resolve(MANAGES_DNS));
    }

    public void noteManagesDns(boolean manages) {
        if (manages && !managesDns()) {
            write(MANAGES_DNS, "DNS records point to the machines of this cluster.\n");
        } else if (!manages && managesDns()) {
            delete(MANAGES_DNS);
        }
    }

    /// The ids of machines that `up` made, here or in another folder.
    public Set<String> madeByUp(InstantSource clock) {
        Set<String> ids = journal(clock).idsMadeBy("up");
        read(MADE_BY_UP).orElse("").lines().forEach(ids::add);
        return ids;
    }

    /// Writes down those that still exist, for folders that lack this one's history.
    public void noteMadeByUp(InstantSource clock) {
        Set<String> ids = madeByUp(clock);
        String text =
                inventory().machines().stream()
                        .map(Machine::id)
                        .filter(ids::contains)
                        .map(id -> id + "\n")
                        .collect(Collectors.joining());
        if (!text.equals(read(MADE_BY_UP).orElse(""))) {
            write(MADE_BY_UP, text);
        }
    }

    /// The files in a folder below the cluster's and in its subfolders, by their paths from the cluster's folder.
    public List<String> filesBelow(String below, int depth) {
        Path top = folder.resolve(below);
        if (!Files.isDirectory(top)) {
            return List.of();
        }
        try (var entries = Files.list(top)) {
            var found = new ArrayList<String>();
            for (Path entry : entries.sorted().toList()) {
                String name = folder.relativize(entry).toString();
                if (Files.isRegularFile(entry)) {
                    found.add(name);
                } else if (depth > 1) {
                    found.addAll(filesBelow(name, depth - 1));
                }
            }
            return found;
        } catch (NoSuchFileException _) {
            return List.of();
        } catch (IOException e) {
            throw StateFiles.failed("cannot list", top, e);
        }
    }

    /// Pinned host keys.
    public Path knownHosts() {
        return folder.resolve("known_hosts");
    }

    /// The cluster's private SSH key; the public one lies beside it with `.pub`.
    public Path sshKey() {
        return folder.resolve("id_ed25519");
    }

    /// The operator CA: `ca.pem`, `ca-key.pem`. Made with mode 0700 when asked for, where that is allowed.
    public Path pki() {
        return secretFolder("pki");
    }

    /// `ca.pem`, `cert.pem`, `key.pem`: what `DOCKER_CERT_PATH` points to. Made with mode 0700 when asked for,
    /// where that is allowed.
    public Path certificates() {
        return secretFolder("certs");
    }

    /// The certificate of a machine's API, as belt has last made or seen it; the key is on the machine alone.
    public Path serverCertificate(String machine) {
        return folder.resolve(serverFile(machine));
    }

    /// Keeps it.
    public void keepServerCertificate(String machine, String pem) {
        String file = serverFile(machine);
        if (read(file).filter(pem::equals).isEmpty()) {
            writePrivate(file, pem.getBytes(StandardCharsets.US_ASCII));
        }
    }

    /// Forgets it.
    public void forgetServerCertificate(String machine) {
        delete(serverFile(machine));
    }

    private static String serverFile(String machine) {
        return "certs/server/" + machine + ".pem";
    }

    /// What was imported of a machine that another program made: its SSH key and certificates. Made with mode 0700 by
    /// the first write.
    public Path imported(String machine) {
        return folder.resolve("imported").resolve(machine);
    }

    /// The private key to log in to a machine with: the one that was imported with it, which is found wherever the folder
    /// lies today; the one that its record names; else the cluster's.
    public Path sshKeyOf(Machine machine) {
        Path own = imported(machine.name()).resolve("id_rsa");
        String named = machine.ssh().keyFile();
        if (Files.exists(own)) {
            return own;
        }
        // the record may name a file on another operator's computer
        return named == null || isShared() && !Files.exists(Path.of(named))
                ? sshKey()
                : Path.of(named);
    }

    /// Records that a machine became a node.
    public void nowNode(Machine machine) {
        write(NodeIds.FILE, read(NodeIds.FILE).orElse("") + machine.id() + "\n");
    }

    /// Whether {@link #nowNode} recorded it.
    public boolean becameNode(Machine machine) {
        return read(NodeIds.FILE).stream().flatMap(String::lines).anyMatch(machine.id()::equals);
    }

    /// The machines on which the last command that worked on several failed.
    public List<String> lastFailed() {
        return read(FAILED).map(text -> text.lines().toList()).orElse(List.of());
    }

    /// Remembers them; none where all went well.
    public void lastFailed(Collection<String> machines) {
        if (!access.writes() || Set.copyOf(machines).equals(Set.copyOf(lastFailed()))) {
            return;
        }
        if (machines.isEmpty()) {
            delete(FAILED);
        } else {
            write(FAILED, String.join("\n", machines) + "\n");
        }
    }

    /// Makes a folder that only its owner may read, and those above it.
    public void makeSecretFolder(Path path) {
        StateFiles.makeFolder(access, path, StateFiles.SECRET_FOLDER);
    }

    /// The options of a provider other than the configuration's, as the machines from it were made with them; empty if
    /// there are none.
    public Map<String, String> optionsOf(String provider) {
        Path file = folder.resolve("provider-" + provider + ".yml");
        return StateFiles.read(file)
                .map(text -> ClusterConfig.parse(text, file.toString()).options())
                .orElse(Map.of());
    }

    /// Remembers the options of a provider other than the configuration's.
    public void saveOptionsOf(String provider, Map<String, String> options) {
        write("provider-" + provider + ".yml", new ClusterConfig(provider, options).yaml());
    }

    private Path secretFolder(String called) {
        Path path = folder.resolve(called);
        if (access.writes()) {
            StateFiles.makeFolder(access, path, StateFiles.SECRET_FOLDER);
        }
        return path;
    }

    /// Writes a file that others may read, atomically.
    public void write(String file, String text) {
        StateFiles.write(access, folder.resolve(file), text, StateFiles.PLAIN_FILE);
    }

    /// The same for a file whose folder may be missing.
    public void writeBelow(String file, String text) {
        StateFiles.makeFolder(
                access, StateFiles.folderOf(folder.resolve(file)), StateFiles.PLAIN_FOLDER);
        write(file, text);
    }

    /// Writes a file that only its owner may read, atomically; `file` may lie in {@link #pki} or {@link #certificates}.
    public void writeSecret(Path file, byte[] bytes) {
        StateFiles.write(access, file, bytes, StateFiles.SECRET_FILE);
    }

    /// Writes a file below the cluster's folder that only its owner may read, atomically, and its folder where it is missing.
    public void writePrivate(String file, byte[] bytes) {
        Path path = folder.resolve(file);
        StateFiles.makeFolder(access, StateFiles.folderOf(path), StateFiles.SECRET_FOLDER);
        StateFiles.write(access, path, bytes, StateFiles.SECRET_FILE);
    }

    /// Removes a file if it is there.
    public void delete(String file) {
        StateFiles.delete(access, folder.resolve(file));
    }

    /// A file's text; empty if it is not there.
    public Optional<String> read(String file) {
        return StateFiles.read(folder.resolve(file));
    }

    /// Removes the whole folder, and the cluster from use if it was.
    public void remove() {
        access.require("remove " + folder);
        var workspace = new Workspace(StateFiles.folderOf(folder), access);
        if (workspace.active().filter(name()::equals).isPresent()) {
            workspace.useNone();
        }
        try {
            Optional<StoredCluster> stored = StoredCluster.behind(folder);
            if (stored.isPresent()) {
                stored.get().remove();
            }
            StateFiles.deleteTree(folder);
        } catch (IOException e) {
            throw StateFiles.failed("cannot remove", folder, e);
        }
    }
}
