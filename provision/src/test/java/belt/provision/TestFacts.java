package belt.provision;

import belt.provision.facts.HostFacts;
import belt.provision.facts.HostFacts.FileFact;
import belt.provision.system.NodePaths;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Facts to plan with: a fresh Debian 12 by default.
final class TestFacts {
    private HostFacts.Network network = new HostFacts.Network(List.of(), "", false, false);
    private Map<String, String> os =
            Map.of("ID", "debian", "VERSION_ID", "12", "PRETTY_NAME", "Debian GNU/Linux 12");
    private String manager = "apt-get";
    private String arch = "x86_64";
    private HostFacts.Services services = HostFacts.Services.NONE;
    private HostFacts.ControlGroups controlGroups = HostFacts.ControlGroups.V2;
    private String hostname = "node1";
    private HostFacts.Engine engine =
            new HostFacts.Engine("", "", false, false, false, Map.of(), Set.of(), Set.of());
    private String kernelRelease = "6.1.0";
    private Set<String> modules = Set.of();
    private Optional<HostFacts.Firewall> firewall = Optional.empty();
    private HostFacts.Beltd beltd = new HostFacts.Beltd(Map.of(), "", false, false, "", false);
    private final Map<String, FileFact> files =
            new HashMap<>(
                    Map.of(
                            "/bin/tar",
                            new FileFact("", 0755, Optional.empty()),
                            NodePaths.CONFIG_DIR,
                            new FileFact("", 0755, Optional.empty()),
                            NodePaths.SYSCTL_DIR,
                            new FileFact("", 0755, Optional.empty())));
    private final Map<String, String> kernel = new HashMap<>();

    TestFacts() {
        SysctlProfile.keys().forEach(key -> kernel.put(key, "999999999"));
        kernel.put("net.ipv4.ip_forward", "1");
    }

    TestFacts systemd() {
        return services(HostFacts.Services.SYSTEMD);
    }

    TestFacts services(HostFacts.Services found) {
        services = found;
        return this;
    }

    TestFacts controlGroups(HostFacts.ControlGroups mounted) {
        controlGroups = mounted;
        return this;
    }

    TestFacts arch(String machine) {
        arch = machine;
        return this;
    }

    /// @param release as os-release has it
    TestFacts release(Map<String, String> release, String programOfPackages) {
        os = release;
        manager = programOfPackages;
        return this;
    }

    TestFacts os(String id, String version, String manager) {
        os = Map.of("ID", id, "VERSION_ID", version, "PRETTY_NAME", id + " " + version);
        this.manager = manager;
        return this;
    }

    TestFacts hostname(String name) {
        hostname = name;
        return this;
    }

    TestFacts engine(boolean running, boolean supervised, boolean enabled) {
        engine =
                new HostFacts.Engine(
                        "/usr/sbin/dockerd",
                        "20.10.24",
                        running,
                        supervised,
                        enabled,
                        Map.of(),
                        Set.of(),
                        Set.of());
        return this;
    }

    TestFacts engineVersion(String version) {
        engine =
                new HostFacts.Engine(
                        engine.daemonPath(),
                        version,
                        engine.running(),
                        engine.supervised(),
                        engine.unitEnabled(),
                        engine.images(),
                        engine.flags(),
                        engine.traits());
        return this;
    }

    TestFacts image(String name, String identity) {
        engine =
                new HostFacts.Engine(
                        engine.daemonPath(),
                        engine.version(),
                        engine.running(),
                        engine.supervised(),
                        engine.unitEnabled(),
                        Map.of(name, identity),
                        engine.flags(),
                        engine.traits());
        return this;
    }

    TestFacts unusualEngine(Set<String> flags, HostFacts.EngineTrait... traits) {
        engine =
                new HostFacts.Engine(
                        engine.daemonPath(),
                        engine.version(),
                        engine.running(),
                        engine.supervised(),
                        engine.unitEnabled(),
                        engine.images(),
                        flags,
                        Set.of(traits));
        return this;
    }

    TestFacts modules(String release, String... loadable) {
        kernelRelease = release;
        modules = Set.of(loadable);
        return this;
    }

    TestFacts firewall(String program, String listing) {
        firewall = Optional.of(new HostFacts.Firewall(program, listing.lines().toList()));
        return this;
    }

    TestFacts beltd(HostFacts.Beltd facts) {
        beltd = facts;
        return this;
    }

    TestFacts file(String path, String content, int mode) {
        files.put(path, new FileFact(belt.core.Sha256.ofText(content), mode, Optional.of(content)));
        return this;
    }

    TestFacts folder(String path, int mode) {
        files.put(path, new FileFact("", mode, Optional.empty()));
        return this;
    }

    TestFacts kernel(String key, String value) {
        kernel.put(key, value);
        return this;
    }

    TestFacts withoutKernel(String key) {
        kernel.remove(key);
        return this;
    }

    /// @param addresses each as `INTERFACE ADDRESS`
    TestFacts network(String defaultRoute, String... addresses) {
        network =
                new HostFacts.Network(
                        Stream.of(addresses)
                                .map(each -> each.split(" "))
                                .map(words -> new HostFacts.Address(words[0], words[1]))
                                .toList(),
                        defaultRoute,
                        network.wireGuardTools(),
                        network.wireGuardLinks());
        return this;
    }

    TestFacts wireGuard(boolean tools, boolean links) {
        network = new HostFacts.Network(network.addresses(), network.defaultRoute(), tools, links);
        return this;
    }

    HostFacts build() {
        return new HostFacts(
                new HostFacts.OperatingSystem(
                        os,
                        arch,
                        kernelRelease,
                        services,
                        hostname,
                        true,
                        manager,
                        Duration.ZERO,
                        controlGroups,
                        "2.36",
                        modules),
                new HostFacts.Resources(1L << 30, 2, 10L << 30),
                engine,
                beltd,
                files,
                kernel,
                network,
                firewall);
    }
}
