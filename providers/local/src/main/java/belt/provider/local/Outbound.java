package belt.provider.local;

import belt.core.BeltException;
import belt.net.ProxyVariables;
import belt.provider.ProviderOption;
import belt.provider.ProviderOptions;
import belt.provider.local.relay.HostProxy;
import belt.provider.local.relay.HostResolver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Gives a machine that is about to boot what it needs to reach what its host reaches: the {@link Uplink}, a resolver
/// and the host's certificate authorities.
final class Outbound {
    static final ProviderOption OPTION =
            ProviderOption.of(
                            "outbound",
                            "whether machines can reach what this host reaches: true or false")
                    .env("BELT_LOCAL_OUTBOUND");

    /// Short, because a machine that is about to boot waits for it.
    private static final Duration DOWNLOAD_TIMEOUT = Duration.ofMinutes(1);

    private final LocalHost host;
    private final Map<String, String> environment;

    /// Empty if the option is not set: a new machine is then connected, and an existing one keeps its setting.
    private final Optional<Boolean> requested;

    private boolean triedDownload;

    Outbound(LocalHost host, ProviderOptions options, Map<String, String> environment) {
        this.host = host;
        this.environment = environment;
        this.requested = options.find(OPTION.key()).map(_ -> options.has(OPTION.key()));
    }

    /// What may not work for new machines.
    List<String> notes(BaseSource source) {
        var notes = new ArrayList<String>();
        if (requested.isEmpty() && !isWanted()) {
            notes.add(
                    "the machines have no outbound access, because this host has no /dev/net/tun");
        }
        if (isWanted()) {
            if (source.unpacked().stream()
                    .anyMatch(each ->
                            each.names().contains(BasePackages.UPLINK) && !each.isThere())) {
                notes.add(
                        "if slirp4netns cannot be downloaded, the machines have no outbound access");
            }
            for (String name : ProxyVariables.of(environment).unusable()) {
                notes.add("local machines ignore " + name + ", because it is not an http:// URL");
            }
        }
        return notes;
    }

    /// Writes the files that machine.sh installs. Takes the host's lock.
    ///
    /// @return the machine's default gateway
    String prepare(MachineRecord record, MachineDisk disk, Fabric fabric)
            throws InterruptedException {
        try {
            if (requested.equals(Optional.of(false))) {
                Files.writeString(disk.offlineMarker(), "");
            } else if (requested.isPresent()) {
                Files.deleteIfExists(disk.offlineMarker());
            }
            if (isWanted(disk)
                    && !Uplink.isInstalled(host.root(), host.bases().root(record.base()))) {
                downloadOnce();
            }
            boolean connected = connect(record, disk, fabric);
            Tree.remove(disk.fromHost());
            Path files = Files.createDirectory(disk.fromHost());
            Files.writeString(
                    files.resolve("resolv.conf"),
                    connected ? resolver(fabric) : MachineDisk.NO_RESOLVER);
            new HostAuthorities(host.root())
                    .copyTo(files, environment.getOrDefault("SSL_CERT_FILE", ""));
            return connected ? fabric.router() : fabric.gateway();
        } catch (IOException e) {
            throw new BeltException.OperationFailed(
                            LocalProblem.FILE_SYSTEM,
                            record.name()
                                    + ": cannot write its network settings to "
                                    + disk.folder(),
                            e)
                    .withDetail(e.toString());
        }
    }

    /// Also for a running machine: applies the current proxy variables, and restarts a failed uplink.
    ///
    /// @return whether the machine has outbound access
    boolean connect(MachineRecord record, MachineDisk disk, Fabric fabric)
            throws InterruptedException {
        Path base = host.bases().root(record.base());
        boolean installed = Uplink.isInstalled(host.root(), base);
        if (!isWanted(disk) || !(installed || slirp().isThere())) {
            return false;
        }
        try (var _ = host.shared().lock()) {
            Uplink uplink = host.uplink(fabric);
            uplink.connect(
                    record.address(),
                    HostProxy.of(environment),
                    installed ? base : uplink.unpack(slirp()));
        }
        return true;
    }

    /// Unless outbound access was requested, machines also boot on a host that cannot provide it, such as many containers.
    private boolean isWanted() {
        return requested.orElseGet(() -> Files.exists(host.root().resolve("dev/net/tun")));
    }

    private boolean isWanted(MachineDisk disk) {
        return isWanted() && !Files.exists(disk.offlineMarker());
    }

    /// For machines whose base lacks the program, such as those that were created offline.
    private PrivatePackages slirp() {
        return new PrivatePackages(
                new HostSystem(host.root()), List.of(BasePackages.UPLINK), false);
    }

    private synchronized void downloadOnce() throws InterruptedException {
        if (!triedDownload) {
            triedDownload = true;
            slirp().download(DOWNLOAD_TIMEOUT);
        }
    }

    private String resolver(Fabric fabric) {
        List<String> domains = new HostResolver(host.root()).searchDomains();
        return "# Written by belt. Remove this line to keep your changes across restarts.\nnameserver "
                + fabric.router()
                + (domains.isEmpty() ? "" : "\nsearch " + String.join(" ", domains))
                + "\n";
    }
}
