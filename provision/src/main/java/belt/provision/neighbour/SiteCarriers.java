package belt.provision.neighbour;

import belt.provision.ssh.RemoteCommand;
import belt.provision.ssh.SshClient;
import belt.provision.ssh.SshSession;
import belt.provision.ssh.connect.SshTarget;
import belt.provision.step.BundleCarrier;
import belt.provision.step.BundleUpdates;
import belt.provision.step.NodeBundle;
import belt.provision.step.StepRunner;
import belt.provision.system.NodePaths;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.LongConsumer;

/// A {@link NeighbourCarrier} for each site: machines of different sites do not reach each other before they have joined.
/// Thread-safe.
public final class SiteCarriers implements BundleCarrier, AutoCloseable {
    private static final int MAX_HOLDERS = 10;

    private final Map<String, String> sites;
    private final Map<String, NeighbourCarrier> bySite = new HashMap<>();
    private final Set<String> keepers = ConcurrentHashMap.newKeySet();
    private final BundleUpdates updates = new BundleUpdates();
    private volatile boolean whole;

    /// @param sites machine name → its site, for all machines that may need a bundle
    /// @param together how many of them are worked on at a time
    public SiteCarriers(SshClient client, Map<String, String> sites, int together) {
        this(sites, (_, count) -> new NeighbourCarrier(client, count, together));
    }

    /// A machine that may have kept an archive from an earlier command.
    ///
    /// @param address where the other machines of its site reach it
    public record Holder(SshTarget target, String address) {}

    /// Carriers for a whole upgrade, which send an archive to a site only if none of its machines has it.
    ///
    /// @param holders the most likely first; only the first few of each site are asked
    public static SiteCarriers forUpgrade(
            SshClient client, Map<String, String> sites, int together, List<Holder> holders) {
        var carriers =
                new SiteCarriers(
                        sites,
                        (site, count) ->
                                NeighbourCarrier.keeping(
                                        client,
                                        count,
                                        together,
                                        holders.stream()
                                                .map(Holder::target)
                                                .filter(each -> site.equals(sites.get(each.node())))
                                                .limit(MAX_HOLDERS)
                                                .toList()));
        holders.forEach(each -> carriers.locate(each.target().node(), each.address()));
        return carriers;
    }

    private SiteCarriers(
            Map<String, String> sites, BiFunction<String, Integer, NeighbourCarrier> factory) {
        this.sites = Map.copyOf(sites);
        var counts = new HashMap<String, Integer>();
        sites.values().forEach(site -> counts.merge(site, 1, Integer::sum));
        counts.forEach((site, count) -> bySite.put(site, factory.apply(site, count)));
    }

    /// Makes these machines keep the archive that they receive, even if no neighbor needs it.
    public SiteCarriers keepingOn(List<String> machines) {
        keepers.addAll(machines);
        return this;
    }

    /// Sends whole archives, because the machines will pass them on to workers that upgrade themselves.
    public SiteCarriers sendingWhole() {
        whole = true;
        return this;
    }

    /// A runner that gets bundles through these carriers, by default only the files that a machine lacks.
    public StepRunner runner() {
        return whole ? new StepRunner(this) : new StepRunner(this, updates);
    }

    /// Says where the other machines of its site reach a machine.
    public void locate(String machine, String address) {
        of(machine).locate(machine, address);
    }

    @Override
    public void bring(SshSession session, NodeBundle bundle, String path, LongConsumer progress)
            throws InterruptedException {
        of(session.target().node()).bring(session, bundle, path, progress);
        if (keepers.contains(session.target().node())) {
            // A failure only costs another upload.
            session.run(
                    RemoteCommand.of(
                                    List.of(
                                            "ln",
                                            "-f",
                                            path,
                                            NodePaths.KEPT_ARCHIVE + bundle.sha256()))
                            .root());
        }
    }

    NeighbourCarrier of(String machine) {
        return Objects.requireNonNull(bySite.get(sites.get(machine)));
    }

    @Override
    public void close() {
        bySite.values().forEach(NeighbourCarrier::close);
        updates.close();
    }
}
