package belt.provision.step;

import belt.core.Secret;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// One change to a machine, as data: it can be printed, compared and tested without a machine. Every step is
/// idempotent. Only {@link StepRunner} executes them.
public sealed interface Step {
    /// One line for the operator, to follow the machine's name: an infinitive without "to".
    String summary();

    /// The machine's name, and a line of /etc/hosts for it if there is none.
    record Hostname(String name, boolean hostsLine) implements Step {
        @Override
        public String summary() {
            return "set the host name to " + name;
        }
    }

    /// Packages of the distribution. Waits for other package managers and for cloud-init.
    ///
    /// @param manager its program, see {@link belt.provision.system.PackageManager}
    /// @param keepDaemonsDown whether to keep packages from starting daemons: belt's own supervisor does
    record InstallPackages(String manager, List<String> packages, boolean keepDaemonsDown)
            implements Step {
        public InstallPackages {
            packages = List.copyOf(packages);
        }

        @Override
        public String summary() {
            return "install " + String.join(", ", packages);
        }
    }

    /// Programs for the cluster's networks. If they cannot be installed, the machine becomes a node without networks.
    ///
    /// @param manager its program, see {@link belt.provision.system.PackageManager}
    record InstallNetworkTools(String manager, List<String> packages) implements Step {
        public InstallNetworkTools {
            packages = List.copyOf(packages);
        }

        @Override
        public String summary() {
            return "install " + String.join(", ", packages);
        }
    }

    /// dnsmasq. If it cannot be installed, tasks resolve no names while beltd is stopped.
    ///
    /// @param manager its program, see {@link belt.provision.system.PackageManager}
    record InstallDnsmasq(String manager, String packageName) implements Step {
        /// The warning if the package cannot be installed.
        public String failure() {
            return "tasks cannot resolve names while beltd restarts, because the package "
                    + packageName
                    + " could not be installed";
        }

        @Override
        public String summary() {
            return "install " + packageName;
        }
    }

    /// Docker's buildx. If it cannot be installed, the node builds with the classic builder only.
    ///
    /// @param manager its program, see {@link belt.provision.system.PackageManager}
    record InstallBuildx(String manager, String packageName) implements Step {
        @Override
        public String summary() {
            return "install " + packageName;
        }
    }

    /// Removes packages. Their configuration files stay.
    record RemovePackages(String manager, List<String> packages) implements Step {
        public RemovePackages {
            packages = List.copyOf(packages);
        }

        @Override
        public String summary() {
            return "remove the packages " + String.join(", ", packages);
        }
    }

    /// A folder with these permissions; missing parents are created.
    record Directory(String path, int mode) implements Step {
        @Override
        public String summary() {
            return "make " + path + " (" + octal(mode) + ")";
        }
    }

    /// A text file.
    record WriteFile(String path, String content, int mode) implements Step {
        @Override
        public String summary() {
            return "write " + path + " (" + octal(mode) + ")";
        }
    }

    /// A text file with secret content.
    record WriteSecret(String path, Secret content, int mode) implements Step {
        @Override
        public String summary() {
            return "write " + path + " (" + octal(mode) + ")";
        }
    }

    /// A file from this machine.
    ///
    /// @param sha256 its checksum in hex; verified on the machine before the file appears
    record SendFile(Path source, String path, int mode, String sha256) implements Step {
        @Override
        public String summary() {
            return "send " + path + " (" + octal(mode) + ")";
        }
    }

    /// A node bundle, unpacked to `/opt/belt/<version>` only after its checksum was verified.
    ///
    /// @param runtime the folder of a Java runtime of the machine to use instead of the bundle's; empty for the bundle's
    /// @param base an installed version from which unchanged files may be copied; empty for none
    record InstallBundle(NodeBundle bundle, String runtime, String base) implements Step {
        @Override
        public String summary() {
            return "install the node bundle " + bundle.version();
        }
    }

    /// A symbolic link, replaced atomically.
    record Link(String path, String target) implements Step {
        @Override
        public String summary() {
            return "point " + path + " to " + target;
        }
    }

    /// Kernel settings, applied and read back. Settings that the machine cannot apply become notes, not failures.
    record Sysctl(Map<String, String> values) implements Step {
        public Sysctl {
            values = new LinkedHashMap<>(values);
        }

        @Override
        public String summary() {
            return values.size() == 1
                    ? "set " + values.entrySet().iterator().next()
                    : "set " + values.size() + " kernel values";
        }
    }

    /// An action on a daemon.
    enum Action {
        START("start"),
        RESTART("restart"),
        RELOAD("reload"),
        STOP("stop");

        private final String word;

        Action(String word) {
            this.word = word;
        }

        public String word() {
            return word;
        }
    }

    /// A systemd unit.
    ///
    /// @param enable whether it is enabled (or disabled, when stopped) at boot
    record Service(String unit, Action action, boolean enable) implements Step {
        @Override
        public String summary() {
            String at = action == Action.STOP ? " and disable " : " and enable ";
            return action.word() + (enable ? at : " ") + unit;
        }
    }

    /// A daemon under `/etc/belt/supervise`. RELOAD sends it SIGHUP.
    record Supervise(String daemon, Action action) implements Step {
        @Override
        public String summary() {
            return action.word() + " " + daemon + " under belt's supervisor";
        }
    }

    /// Adds an account to a group, which is created if missing.
    record JoinGroup(String account, String group) implements Step {
        @Override
        public String summary() {
            return "add the account " + account + " to the group " + group;
        }
    }

    /// A shell script as root, for changes without a step of their own.
    ///
    /// @param purpose an infinitive without "to"
    /// @param limit how long it may be silent even if `--timeout` is shorter
    record Exec(String purpose, String script, Duration limit) implements Step {
        @Override
        public String summary() {
            return purpose;
        }
    }

    /// Waits until a condition holds.
    ///
    /// @param limit how long. A daemon has until `--timeout`; this is the time after which its state is judged
    /// @param curable whether a daemon that hangs for `limit` is given up, because it is restarted then
    record WaitFor(Condition condition, Duration limit, boolean curable) implements Step {
        public WaitFor(Condition condition, Duration limit) {
            this(condition, limit, false);
        }

        @Override
        public String summary() {
            return "wait for " + condition.describe();
        }
    }

    /// An image archive for the machine's engine.
    ///
    /// @param archive what `docker save` writes
    /// @param reference its name in the archive, for example `hello:latest`
    /// @param identity the image's id (`sha256:…`) or its label `belt.content`, by which an engine that already has it
    ///     is detected
    record LoadImage(Path archive, String reference, String identity) implements Step {
        @Override
        public String summary() {
            return "load the image " + reference;
        }
    }

    /// Removes files, and folders with their content.
    record Remove(List<String> paths) implements Step {
        public Remove {
            paths = List.copyOf(paths);
        }

        @Override
        public String summary() {
            return "remove " + String.join(", ", paths);
        }
    }

    private static String octal(int mode) {
        return String.format("%04o", mode);
    }
}
