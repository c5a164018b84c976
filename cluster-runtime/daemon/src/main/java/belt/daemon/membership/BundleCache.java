package belt.daemon.membership;

import belt.agent.upgrade.BundleArchives;
import belt.core.BeltException;
import belt.core.Secret;
import belt.daemon.config.DaemonConfig;
import belt.model.NodeState;
import belt.pki.JoinToken;
import belt.store.Store;
import belt.transport.DownloadClient;
import belt.transport.Downloads;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The node bundles that this manager serves to machines with a ticket: files in the folder `bundles` of the state
/// folder, each named by the SHA-256 of its bytes, at `/bundle/<sha256>`. After the first copies it names workers that
/// have the bundle; with the query `direct` it sends the file itself, for machines that reach none of them. With the query
/// `for=ADDRESS,SITE` it counts the copies of that site separately, and names only workers there.
///
/// Nodes need no ticket, and get the bundles of upgrades from the folder `upgrades`.
final class BundleCache implements Downloads {
    static final String PREFIX = "/bundle/";
    private static final Pattern SITE = Pattern.compile("for=([^,]{1,64}),(.{0,255})");

    private final Path folder;
    private final Path upgrades;
    private final Store store;
    private final InstantSource clock;
    private final BundlePeers peers;

    /// @param store contains the tickets and the nodes
    /// @param clock tells whether a ticket has expired
    private BundleCache(DaemonConfig config, Store store, InstantSource clock) {
        this.folder = folder(config);
        this.upgrades = upgrades(config);
        this.store = store;
        this.clock = clock;
        this.peers = new BundlePeers(clock);
    }

    static BundleCache of(DaemonConfig config, Store store, InstantSource clock) {
        return new BundleCache(config, store, clock);
    }

    static Path folder(DaemonConfig config) {
        return config.stateDir().resolve("bundles");
    }

    private static Path upgrades(DaemonConfig config) {
        return config.stateDir().resolve("upgrades");
    }

    static BundleArchives archives(DaemonConfig config, DownloadClient client) {
        return new BundleArchives(upgrades(config), folder(config), client::open);
    }

    /// The file that a request names.
    static Optional<Path> file(Path folder, String path) {
        String digest = path.startsWith(PREFIX) ? path.substring(PREFIX.length()) : "";
        return digest.matches("[0-9a-f]{64}")
                ? Optional.of(folder.resolve(digest)).filter(Files::isRegularFile)
                : Optional.empty();
    }

    @Override
    public Optional<Source> find(Request request) throws NotAllowed {
        if (request.member()) {
            return file(upgrades, request.path()).map(LocalFile::new);
        }
        requireTicket(request.bearer());
        String[] parts = request.path().split("\\?", 2);
        String query = parts.length > 1 ? parts[1] : "";
        return file(folder, parts[0])
                .map(file ->
                        query.equals("direct")
                                ? new LocalFile(file)
                                : source(file, parts[0], query, request.host()));
    }

    private Source source(Path file, String path, String query, String host) {
        String digest = path.substring(PREFIX.length());
        Matcher site = SITE.matcher(query);
        BundlePeers.Sender sender =
                site.matches()
                        ? peers.nextInSite(digest, site.group(2), site.group(1), members())
                        : peers.next(digest, host, members());
        return switch (sender) {
            case BundlePeers.Self() -> new LocalFile(file);
            case BundlePeers.Nobody() -> new Later();
            case BundlePeers.Peer(var peer) ->
                    new Elsewhere(
                            "https://"
                                    + (peer.indexOf(':') < 0 ? peer : "[" + peer + "]")
                                    + ":"
                                    + NeighbourBundles.PORT
                                    + path);
        };
    }

    private Set<String> members() {
        return store.read(view ->
                view.nodes().stream()
                        .filter(node -> node.status().state() != NodeState.DOWN)
                        .map(node -> node.status().address())
                        .collect(Collectors.toSet()));
    }

    private void requireTicket(Secret bearer) throws NotAllowed {
        try {
            String id = JoinToken.parse(bearer).id();
            boolean valid =
                    store.read(view -> view.ticket(id))
                            .filter(ticket -> clock.instant().isBefore(ticket.expires()))
                            .filter(ticket -> !ticket.usedUp())
                            .isPresent();
            if (valid) {
                return;
            }
        } catch (BeltException.InvalidInput e) {
            throw new NotAllowed("the request has no join ticket");
        }
        throw new NotAllowed("the join ticket is unknown, already used, or expired");
    }
}
