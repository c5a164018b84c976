package belt.model;

import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What a node reports about itself when it connects.
///
/// @param hostname its name
/// @param platform its machine and system
/// @param resources what it has
/// @param engine its container engine
/// @param tls the issuer of its certificate
/// @param beltVersion version of its beltd
/// @param features what its beltd can do: the constants below, {@link ContainerFeatures} and {@link MinimumVersion#FEATURES}
/// @param routes the address ranges that its host has routes to, in CIDR form: no network of the cluster may cover one
/// @param dataPath the address that receives the traffic of the cluster's networks; empty = its advertised address
/// @param tunnelKey its public WireGuard key in base 64; empty = no task on encrypted networks can run there
/// @param site the name of its site; empty for the default site
/// @param publicAddress the address at which other sites reach it; empty if it has none
/// @param mtu of the interface that has its data path; 0 if unknown
/// @param shuttingDown whether its machine has announced a shutdown or reboot; the leader clears it if the node stays down
/// @param publicIpv6 the IPv6 address at which visitors reach it; empty if it has none
/// @param sshHostKey the public SSH host key that replaced the one from its user data when it joined; otherwise empty
/// @param conditions the jobs that it cannot do now, in the order of their kinds
/// @param build null from a beltd that knows no {@link #UPGRADES}
public record NodeDescription(
        String hostname,
        Platform platform,
        Resources resources,
        EngineDescription engine,
        TlsInfo tls,
        String beltVersion,
        List<String> features,
        List<String> routes,
        String dataPath,
        String tunnelKey,
        String site,
        String publicAddress,
        int mtu,
        boolean shuttingDown,
        String publicIpv6,
        String sshHostKey,
        List<NodeCondition> conditions,
        @Nullable NodeBuild build) {

    /// The node supports the cluster's networks: it stores them as a manager, and attaches tasks to them as a worker.
    public static final String NETWORKS = "networks";

    /// The node supports encrypted networks: as a manager it passes on keys, as a worker it sends nothing in the clear.
    public static final String ENCRYPTION = "encryption";

    /// The node keeps and fetches the images of the cluster, and tracks them as the leader.
    public static final String IMAGES = "images";

    /// The node gets images before an update needs them, and shares images from registries with other nodes.
    public static final String REGISTRY_IMAGES = "registry-images";

    /// The node carries out {@link DiskOrder}s, and runs volume handovers as the leader.
    public static final String HANDOVERS = "handovers";

    /// The node takes snapshots of its volumes for deployments.
    public static final String SNAPSHOTS = "volume-snapshots";

    /// The node follows the cluster's kernel settings, and distributes them as the leader.
    public static final String KERNEL_SETTINGS = "kernel-settings";

    /// The node runs upgrades of workers as the leader, and serves their bundles as a manager.
    public static final String UPGRADES = "upgrades";

    /// The node has no usable restic, and its package manager cannot supply one.
    public static final String LACKS_RESTIC = "lacks-restic";

    /// The node supports clusters of several sites: it sends nothing in the clear to another site.
    public static final String SITES = "sites";

    /// The node follows {@link TunnelPolicy} within its site too.
    public static final String PUBLIC_TUNNELS = "public-tunnels";

    /// Present only while the node is in the {@link TunnelPolicy.Stage#TRIAL trial} of these tunnels.
    public static final String TUNNEL_TRIAL = "tunnel-trial";

    public NodeDescription {
        features = List.copyOf(features);
        routes = List.copyOf(routes);
        conditions = List.copyOf(conditions);
    }

    /// A node that uses its advertised address for all traffic.
    public NodeDescription(
            String hostname,
            Platform platform,
            Resources resources,
            EngineDescription engine,
            TlsInfo tls,
            String beltVersion,
            List<String> features,
            List<String> routes) {
        this(
                hostname,
                platform,
                resources,
                engine,
                tls,
                beltVersion,
                features,
                routes,
                "",
                "",
                "",
                "",
                0,
                false,
                "",
                "",
                List.of(),
                null);
    }

    /// A node that reports no routes.
    public NodeDescription(
            String hostname,
            Platform platform,
            Resources resources,
            EngineDescription engine,
            TlsInfo tls,
            String beltVersion,
            List<String> features) {
        this(hostname, platform, resources, engine, tls, beltVersion, features, List.of());
    }

    /// A node with the features of the {@link MinimumVersion} alone.
    public NodeDescription(
            String hostname,
            Platform platform,
            Resources resources,
            EngineDescription engine,
            TlsInfo tls,
            String beltVersion) {
        this(hostname, platform, resources, engine, tls, beltVersion, MinimumVersion.FEATURES);
    }

    public NodeDescription withDataPath(String other) {
        return new NodeDescription(
                hostname,
                platform,
                resources,
                engine,
                tls,
                beltVersion,
                features,
                routes,
                other,
                tunnelKey,
                site,
                publicAddress,
                mtu,
                shuttingDown,
                publicIpv6,
                sshHostKey,
                conditions,
                build);
    }

    public NodeDescription withFeature(String feature) {
        return new NodeDescription(
                hostname,
                platform,
                resources,
                engine,
                tls,
                beltVersion,
                Stream.concat(features.stream(), Stream.of(feature)).toList(),
                routes,
                dataPath,
                tunnelKey,
                site,
                publicAddress,
                mtu,
                shuttingDown,
                publicIpv6,
                sshHostKey,
                conditions,
                build);
    }

    public NodeDescription withTunnelKey(String other) {
        return new NodeDescription(
                hostname,
                platform,
                resources,
                engine,
                tls,
                beltVersion,
                features,
                routes,
                dataPath,
                other,
                site,
                publicAddress,
                mtu,
                shuttingDown,
                publicIpv6,
                sshHostKey,
                conditions,
                build);
    }

    public NodeDescription withLink(Location location, int linkMtu) {
        return new NodeDescription(
                hostname,
                platform,
                resources,
                engine,
                tls,
                beltVersion,
                features,
                routes,
                dataPath,
                tunnelKey,
                location.site(),
                location.publicAddress(),
                linkMtu,
                shuttingDown,
                publicIpv6,
                sshHostKey,
                conditions,
                build);
    }

    public NodeDescription withShuttingDown(boolean other) {
        return new NodeDescription(
                hostname,
                platform,
                resources,
                engine,
                tls,
                beltVersion,
                features,
                routes,
                dataPath,
                tunnelKey,
                site,
                publicAddress,
                mtu,
                other,
                publicIpv6,
                sshHostKey,
                conditions,
                build);
    }

    public NodeDescription withPublicIpv6(String other) {
        return new NodeDescription(
                hostname,
                platform,
                resources,
                engine,
                tls,
                beltVersion,
                features,
                routes,
                dataPath,
                tunnelKey,
                site,
                publicAddress,
                mtu,
                shuttingDown,
                other,
                sshHostKey,
                conditions,
                build);
    }

    public NodeDescription withSshHostKey(String other) {
        return new NodeDescription(
                hostname,
                platform,
                resources,
                engine,
                tls,
                beltVersion,
                features,
                routes,
                dataPath,
                tunnelKey,
                site,
                publicAddress,
                mtu,
                shuttingDown,
                publicIpv6,
                other,
                conditions,
                build);
    }

    public NodeDescription withConditions(List<NodeCondition> other) {
        return new NodeDescription(
                hostname,
                platform,
                resources,
                engine,
                tls,
                beltVersion,
                features,
                routes,
                dataPath,
                tunnelKey,
                site,
                publicAddress,
                mtu,
                shuttingDown,
                publicIpv6,
                sshHostKey,
                other,
                build);
    }

    public NodeDescription withBuild(NodeBuild other) {
        return new NodeDescription(
                hostname,
                platform,
                resources,
                engine,
                tls,
                beltVersion,
                features,
                routes,
                dataPath,
                tunnelKey,
                site,
                publicAddress,
                mtu,
                shuttingDown,
                publicIpv6,
                sshHostKey,
                conditions,
                other);
    }

    public NodeBuild installed() {
        return build == null ? NodeBuild.NONE : build;
    }

    public boolean knowsUpgrades() {
        return features.contains(UPGRADES);
    }

    /// Completes the description from a beltd that has just started and is still waiting for its engine. Without the engine's earlier
    /// version, labels and resources, the node would seem unfit for its own tasks.
    public NodeDescription completedFrom(NodeDescription earlier) {
        boolean awaitsEngine =
                features.contains(IMAGES) && engine.version().isEmpty() && !engine.isDead();
        if (!awaitsEngine || earlier.engine.version().isEmpty()) {
            return this;
        }
        var labels = new HashMap<>(earlier.engine.labels());
        labels.putAll(engine.labels()); // from the current configuration of beltd
        return new NodeDescription(
                hostname,
                platform,
                new Resources(
                        resources.nanoCpus(),
                        resources.memoryBytes(),
                        resources.pids(),
                        earlier.resources.generic()),
                new EngineDescription(earlier.engine.version(), labels, earlier.engine.plugins()),
                tls,
                beltVersion,
                features,
                routes,
                dataPath,
                tunnelKey,
                site,
                publicAddress,
                mtu,
                shuttingDown,
                publicIpv6,
                sshHostKey,
                conditions,
                build);
    }

    /// Its site and its public address.
    public Location location() {
        return new Location(site, publicAddress);
    }

    /// Whether its beltd is older than the {@link MinimumVersion}.
    public boolean outdated() {
        return MinimumVersion.excludes(platform, features);
    }

    /// Whether it encrypts the traffic to other sites. The leader tells no other node of them.
    public boolean knowsSites() {
        return features.contains(SITES);
    }

    /// Whether its beltd supports the cluster's networks.
    public boolean knowsNetworks() {
        return features.contains(NETWORKS);
    }

    public NodeDescription withTls(TlsInfo other) {
        return new NodeDescription(
                hostname,
                platform,
                resources,
                engine,
                other,
                beltVersion,
                features,
                routes,
                dataPath,
                tunnelKey,
                site,
                publicAddress,
                mtu,
                shuttingDown,
                publicIpv6,
                sshHostKey,
                conditions,
                build);
    }

    public boolean knowsRegistryImages() {
        return features.contains(REGISTRY_IMAGES);
    }

    public boolean knowsHandovers() {
        return features.contains(HANDOVERS);
    }

    public boolean knowsKernelSettings() {
        return features.contains(KERNEL_SETTINGS);
    }

    /// Whether its beltd supports encrypted networks.
    public boolean knowsEncryption() {
        return features.contains(ENCRYPTION);
    }

    /// The CA behind a node's certificate.
    ///
    /// @param trustRoot the root in PEM
    /// @param issuerSubject DER in base 64
    /// @param issuerPublicKey DER in base 64
    public record TlsInfo(String trustRoot, String issuerSubject, String issuerPublicKey) {
        /// @param issuer the CA that signs the certificate
        public static TlsInfo of(String trustRoot, X509Certificate issuer) {
            var base64 = Base64.getEncoder();
            return new TlsInfo(
                    trustRoot,
                    base64.encodeToString(issuer.getSubjectX500Principal().getEncoded()),
                    base64.encodeToString(issuer.getPublicKey().getEncoded()));
        }
    }
}
