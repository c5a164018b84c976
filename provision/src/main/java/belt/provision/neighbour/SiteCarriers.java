package belt.provision.neighbour;

import belt.provision.ssh.SshClient;
import belt.provision.ssh.SshSession;
import belt.provision.step.BundleCarrier;
import belt.provision.step.NodeBundle;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongConsumer;

/// A {@link NeighbourCarrier} for each site: machines of different sites do not reach each other before they have joined.
/// Thread-safe.
public final class SiteCarriers implements BundleCarrier, AutoCloseable {
    private final Map<String, String> sites;
    private final Map<String, NeighbourCarrier> bySite = new HashMap<>();

    /// @param sites machine name → its site, for all machines that may need a bundle
    /// @param together how many of them are worked on at a time
    public SiteCarriers(SshClient client, Map<String, String> sites, int together) {
        this.sites = Map.copyOf(sites);
        var counts = new HashMap<String, Integer>();
        sites.values().forEach(site -> counts.merge(site, 1, Integer::sum));
        counts.forEach(
                (site, count) -> bySite.put(site, new NeighbourCarrier(client, count, together)));
    }

    /// Says where the other machines of its site reach a machine.
    public void locate(String machine, String address) {
        of(machine).locate(machine, address);
    }

    @Override
    public void bring(SshSession session, NodeBundle bundle, String path, LongConsumer progress)
            throws InterruptedException {
        of(session.target().node()).bring(session, bundle, path, progress);
    }

    NeighbourCarrier of(String machine) {
        return Objects.requireNonNull(bySite.get(sites.get(machine)));
    }

    @Override
    public void close() {
        bySite.values().forEach(NeighbourCarrier::close);
    }
}
