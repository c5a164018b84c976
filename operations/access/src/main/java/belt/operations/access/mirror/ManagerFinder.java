package belt.operations.access.mirror;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.client.link.Patience;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.operations.access.api.Apis;
import belt.operations.workspace.cluster.LentKeys;
import belt.operations.workspace.cluster.StoppedMachines;
import belt.operations.workspace.invocation.Connections;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Finds a manager for the mirror, quickly and without a word: everything works without one. It has connections of its own, on which
/// no key is borrowed, since the keys come by them. Thread-safe.
public final class ManagerFinder implements Connections.Kept {
    /// As many as are asked at once: a dead cluster of thousands costs one timeout.
    private static final int SOME = 16;

    private static final Patience DEFAULT_PATIENCE =
            Patience.of(Duration.ofSeconds(2), Duration.ofSeconds(10));
    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    private final ClusterState cluster;
    private final Apis apis;
    private final LentKeys lentKeys;

    private volatile boolean answered;

    /// @param apis used by this finder alone, which closes them
    public ManagerFinder(ClusterState cluster, Apis apis, LentKeys lentKeys) {
        this.cluster = cluster;
        this.apis = apis;
        this.lentKeys = lentKeys;
    }

    /// The managers' names when the folder was last synchronized.
    public static List<String> knownManagers(ClusterState cluster) {
        return Agreed.markOf(cluster).managers();
    }

    /// Lets a personal folder borrow the cluster's keys through this finder from now on.
    public LentKeys enableBorrowing() {
        lentKeys.from(this::borrowKeys);
        return lentKeys;
    }

    /// A manager that knows a leader.
    ///
    /// @throws BeltException.MissingCredentials if the operator is not let in
    Optional<ClusterClient> find(Patience patience) throws InterruptedException {
        Optional<ClusterClient> found =
                best(patience).filter(ManagerFinder::decides).map(Apis.Reached::client);
        if (found.isPresent()) {
            answered = true;
        }
        return found;
    }

    /// The nodes by machine name; empty if no manager responds.
    public Map<String, NodeSummary> nodes() throws InterruptedException {
        try {
            return find().map(manager -> apis.machineNodes(manager.nodes().list()).byName())
                    .orElse(Map.of());
        } catch (BeltException _) {
            return Map.of();
        }
    }

    /// Whether {@link #find} has found one during this command.
    boolean hasFound() {
        return answered;
    }

    Optional<ClusterClient> find() throws InterruptedException {
        return find(DEFAULT_PATIENCE);
    }

    /// The same, but waits a little while managers elect a leader.
    Optional<ClusterClient> findThroughElection() throws InterruptedException {
        Deadline deadline = Deadline.in(ELECTION_TIMEOUT);
        Optional<Apis.Reached> best = best(DEFAULT_PATIENCE);
        while (best.filter(each -> each.manager() && !decides(each)).isPresent()
                && deadline.pause(POLL_INTERVAL)) {
            best = best(DEFAULT_PATIENCE);
        }
        return best.filter(ManagerFinder::decides).map(Apis.Reached::client);
    }

    private static boolean decides(Apis.Reached node) {
        return node.manager() && !node.standing().leaderless();
    }

    private Optional<Apis.Reached> best(Patience patience) throws InterruptedException {
        if (!Files.exists(cluster.folder().resolve("certs/cert.pem"))
                && !Files.exists(cluster.folder().resolve(LentKeys.CA_KEY))) {
            return Optional.empty(); // no machine was made a node yet
        }
        List<String> known = Agreed.markOf(cluster).managers();
        List<Machine> all = candidates(known);
        if (all.isEmpty()) {
            return Optional.empty();
        }

        int some = Math.min(SOME, all.size());
        Optional<Apis.Reached> best = apis.findBest(all.subList(0, some), patience);
        // a worker that answers proves that there is a cluster, whose managers may be any
        boolean unknown =
                best.filter(each -> each.standing().worker()).isPresent()
                        && all.stream().noneMatch(each -> known.contains(each.name()));
        return unknown && some < all.size()
                ? apis.findBest(all.subList(some, all.size()), patience)
                : best;
    }

    /// The likeliest first.
    private List<Machine> candidates(List<String> managers) {
        String active = cluster.activeHost().orElse("");
        Map<Integer, List<Machine>> byRank =
                cluster.inventory().read().machines().stream()
                        .filter(each ->
                                !each.addresses().isEmpty() && !StoppedMachines.isRecorded(each))
                        .collect(
                                Collectors.groupingBy(
                                        each ->
                                                managers.contains(each.name())
                                                        ? 0
                                                        : each.name().equals(active)
                                                                ? 1
                                                                : Files.exists(
                                                                                cluster
                                                                                        .serverCertificate(
                                                                                                each
                                                                                                        .name()))
                                                                        ? 2
                                                                        : 3,
                                        TreeMap::new,
                                        Collectors.toList()));
        return byRank.values().stream().flatMap(List::stream).toList();
    }

    private Map<String, String> borrowKeys() {
        try {
            return find().map(manager ->
                            Entries.unpackAll(
                                    manager.mirror()
                                            .read(List.of(Entries.KEYS), 0)
                                            .contents()
                                            .values()))
                    .orElse(Map.of());
        } catch (BeltException _) {
            return Map.of(); // who needs them says so
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Map.of();
        }
    }

    @Override
    public void end() {
        apis.end();
    }
}
