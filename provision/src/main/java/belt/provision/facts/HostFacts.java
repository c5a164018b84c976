package belt.provision.facts;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// A machine's state at one moment. Planning uses nothing else, so that a plan can be created and tested without a
/// machine.
///
/// @param system its operating system
/// @param resources its memory, processors and disk
/// @param engine its container engine
/// @param beltd its beltd
/// @param files the requested files, by path; absent paths do not exist
/// @param kernel requested sysctl values; absent keys do not exist there, for example in a namespace
/// @param network its addresses, and what it has of WireGuard
/// @param firewall its own, if it has one that belt knows and that is active
public record HostFacts(
        OperatingSystem system,
        Resources resources,
        Engine engine,
        Beltd beltd,
        Map<String, FileFact> files,
        Map<String, String> kernel,
        Network network,
        Optional<Firewall> firewall) {
    public HostFacts {
        files = Map.copyOf(files);
        kernel = Map.copyOf(kernel);
    }

    /// @param release the lines of os-release, by key; empty if that file is missing
    /// @param arch as `uname -m` reports it, for example `x86_64`
    /// @param kernelRelease as `uname -r` reports it
    /// @param services what starts daemons at boot
    /// @param hostname the kernel's host name
    /// @param hostsKnowName whether /etc/hosts has a line for that name
    /// @param packageManager the program's name, see {@link belt.provision.system.PackageManager}; empty if none was found
    /// @param clockOffset how far the machine's clock is ahead of the local one; negative if behind
    /// @param controlGroups the version of the mounted control groups
    /// @param glibc the version of its C library; empty if that is another one
    /// @param modules those of the kernel modules for a node that its kernel has or can load
    public record OperatingSystem(
            Map<String, String> release,
            String arch,
            String kernelRelease,
            Services services,
            String hostname,
            boolean hostsKnowName,
            String packageManager,
            Duration clockOffset,
            ControlGroups controlGroups,
            String glibc,
            Set<String> modules) {
        public OperatingSystem {
            release = Map.copyOf(release);
            modules = Set.copyOf(modules);
        }

        /// A system with systemd or nothing to start daemons, and with version 2 of control groups.
        public OperatingSystem(
                Map<String, String> release,
                String arch,
                String kernelRelease,
                boolean systemd,
                String hostname,
                boolean hostsKnowName,
                String packageManager,
                Duration clockOffset) {
            this(
                    release,
                    arch,
                    kernelRelease,
                    systemd ? Services.SYSTEMD : Services.NONE,
                    hostname,
                    hostsKnowName,
                    packageManager,
                    clockOffset,
                    ControlGroups.V2,
                    "",
                    Set.of());
        }

        /// Whether systemd is PID 1.
        public boolean systemd() {
            return services == Services.SYSTEMD;
        }

        /// The distribution's id, for example `debian`; empty if unknown.
        public String osId() {
            return release.getOrDefault("ID", "");
        }

        /// The major version; 0 if there is none.
        public int osMajor() {
            String digits = release.getOrDefault("VERSION_ID", "").split("[^0-9]", 2)[0];
            return digits.isEmpty() || digits.length() > 6 ? 0 : Integer.parseInt(digits);
        }

        /// A description for messages about an unsupported system.
        public String describe() {
            String name = release.getOrDefault("PRETTY_NAME", "no /etc/os-release");
            String like = release.getOrDefault("ID_LIKE", "");
            return name
                    + (osId().isEmpty() ? "" : " (ID=" + osId())
                    + (like.isEmpty() ? "" : ", ID_LIKE=" + like)
                    + (osId().isEmpty() ? "" : ")")
                    + ", "
                    + arch
                    + ", kernel "
                    + kernelRelease
                    + ", package manager "
                    + (packageManager.isEmpty() ? "none" : packageManager);
        }
    }

    /// @param addresses those that other machines may reach, in the kernel's order; none if it lacks the program `ip`
    /// @param defaultRoute the interface of its default route; empty if it has none
    /// @param wireGuardTools whether it has the program `wg`
    /// @param wireGuardLinks whether its kernel or `wireguard-go` can make a WireGuard link
    public record Network(
            List<Address> addresses,
            String defaultRoute,
            boolean wireGuardTools,
            boolean wireGuardLinks) {
        public Network {
            addresses = List.copyOf(addresses);
        }
    }

    /// @param device its interface
    /// @param number without a prefix length
    public record Address(String device, String number) {}

    /// What starts daemons at boot.
    public enum Services {
        SYSTEMD,
        OPENRC,
        /// Nothing that belt knows.
        NONE
    }

    /// The control groups that are mounted, without which no engine starts.
    public enum ControlGroups {
        V1,
        V2,
        NONE
    }

    /// @param memoryBytes memory that the kernel reports
    /// @param cpus usable processors
    /// @param freeDiskBytes free space in the file system of /opt
    public record Resources(long memoryBytes, int cpus, long freeDiskBytes) {}

    /// @param daemonPath the path of `dockerd`; empty if it is not installed
    /// @param version its version; empty if not installed
    /// @param running whether it runs
    /// @param supervised whether belt's supervisor runs it
    /// @param unitEnabled whether systemd starts it at boot
    /// @param images the requested images: name → its id and, after a blank, its label `belt.content`
    /// @param flags the names of its arguments, now or at its next start, without dashes
    /// @param traits what is unusual about it
    public record Engine(
            String daemonPath,
            String version,
            boolean running,
            boolean supervised,
            boolean unitEnabled,
            Map<String, String> images,
            Set<String> flags,
            Set<EngineTrait> traits) {
        public Engine {
            images = Map.copyOf(images);
            flags = Set.copyOf(flags);
            traits = Set.copyOf(traits);
        }

        public boolean installed() {
            return !daemonPath.isEmpty();
        }
    }

    /// What may be unusual about a machine's engine.
    public enum EngineTrait {
        /// It is a member of a swarm of Docker's own, or will be when it starts.
        IN_SWARM,
        /// Docker's snap is installed.
        SNAP,
        /// The program `docker` is missing.
        NO_CLIENT,
        /// It was installed from a package, and the plugin buildx is missing.
        NO_BUILDX,
        /// Its package is Docker's own. Reported only together with {@link #NO_BUILDX}.
        DOCKER_CE,
        /// It has no containers, no volumes and only belt's images, and the machine has not joined a cluster.
        UNUSED,
        /// It reads another file than `/etc/docker/daemon.json`.
        OTHER_CONFIG
    }

    /// @param program `ufw` or `firewalld`
    /// @param listing ufw's rules that accept, as iptables prints them; firewalld's zones
    public record Firewall(String program, List<String> listing) {
        public Firewall {
            listing = List.copyOf(listing);
        }
    }

    /// @param bundles unpacked node bundles: version → checksum of their archive
    /// @param current the version that `/opt/belt/current` points to; empty if there is none
    /// @param running whether systemd or the supervisor runs it
    /// @param unitEnabled whether systemd starts it at boot
    /// @param applied checksum of the running daemon's configuration at its start; empty if unknown
    /// @param loginInGroup whether the login account is in the group `belt`
    public record Beltd(
            Map<String, String> bundles,
            String current,
            boolean running,
            boolean unitEnabled,
            String applied,
            boolean loginInGroup) {
        public Beltd {
            bundles = Map.copyOf(bundles);
        }
    }

    /// @param sha256 checksum of the content in hex; empty for a folder
    /// @param mode its permissions, for example 0644 octal
    /// @param content the content, if requested
    public record FileFact(String sha256, int mode, Optional<String> content) {}

    /// The content of a requested file; empty if it does not exist.
    public Optional<String> content(String path) {
        return Optional.ofNullable(files.get(path)).flatMap(FileFact::content);
    }
}
