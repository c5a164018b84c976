package belt.provider.local;

import belt.core.BeltException;
import belt.core.shell.ShellScript;
import belt.linux.Capabilities;
import belt.linux.Capabilities.Right;
import belt.linux.CgroupLayout;
import belt.linux.Command;
import belt.linux.MountTable;
import belt.provider.Missing;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// The requirements of local machines on this host. Each is tested by use where possible, not assumed: an account named
/// root may lack privileges, and a kernel may lack features that its version usually has.
///
/// @param host the host's root folder
record Preflight(Path host) {
    /// The programs that run on a host without dpkg, each with its Debian package.
    private static final List<Map.Entry<String, String>> PROGRAMS =
            List.of(
                    Map.entry("ip", "iproute2"),
                    Map.entry("ssh-keygen", "openssh-client"),
                    Map.entry("tar", "tar"));

    private static final Right[] RIGHTS = {Right.SYS_ADMIN, Right.NET_ADMIN, Right.MKNOD};

    /// Run in its own namespaces, which end with it.
    private static final String TRIAL = ShellScript.load(Preflight.class, "probe-kernel.sh").text();

    List<Missing> check() throws InterruptedException {
        var missing = new ArrayList<Missing>();
        List<Right> rights = Capabilities.own().missing(RIGHTS);
        if (!rights.isEmpty()) {
            missing.add(
                    new Missing(
                            ProcessHandle.current().info().user().orElse("").equals("root")
                                    ? "the capabilities " + rights
                                    : "root",
                            "local machines use namespaces, mounts and control groups",
                            "run the same command with sudo",
                            ""));
        }
        packages(missing);
        controlGroups(missing);
        if (rights.isEmpty() && system().hasProgram("ip")) {
            kernel(missing);
        }
        return List.copyOf(missing);
    }

    /// @throws BeltException.Refused if a requirement of machines with that first process and image is not met
    void require(MachineRecord.Init init, String image) throws InterruptedException {
        var missing = new ArrayList<>(check());
        if (!new LocalImages(system()).isDownloaded(image)) {
            if (init == MachineRecord.Init.SYSTEMD) {
                packages(missing, system().packages(), BasePackages.SYSTEMD);
            }
        } else if (system().usesDpkg() && !system().hasProgram("debootstrap")) {
            missing.add(
                    lacking(
                            "the package debootstrap",
                            "it installs the image " + image,
                            "debootstrap"));
        }
        if (!missing.isEmpty()) {
            Missing first = missing.getFirst();
            throw new BeltException.Refused(
                            LocalProblem.NOT_HERE,
                            "local machines cannot be created here: "
                                    + String.join(
                                            ", ", missing.stream().map(Missing::what).toList())
                                    + (missing.size() == 1 ? " is" : " are")
                                    + " missing")
                    .withDetail(first.why())
                    .withRemedy(first.fix());
        }
    }

    /// @throws BeltException.Refused if this process may not change local machines; listing them needs no privileges
    static void requireRights() {
        if (!Capabilities.own().missing(RIGHTS).isEmpty()) {
            throw new BeltException.Refused(
                    LocalProblem.NEEDS_ROOT, "only root can change local machines");
        }
    }

    private HostSystem system() {
        return new HostSystem(host);
    }

    private void packages(List<Missing> missing) {
        if (!system().usesDpkg()) {
            programs(missing);
            return;
        }
        DebianPackages installed = system().packages();
        int before = missing.size();
        packages(missing, installed, BasePackages.REQUIRED);
        packages(missing, installed, HostEngine.toInstall(system(), installed));
        // installed with the others, but never a reason to refuse
        if (missing.size() > before) {
            packages(missing, installed, List.of("dnsmasq-base", BasePackages.UPLINK));
        }
    }

    private void packages(List<Missing> missing, DebianPackages installed, List<String> wanted) {
        for (String name : wanted) {
            if (!installed.has(name)) {
                missing.add(
                        lacking(
                                "the package " + name,
                                "machines are built from this host's packages",
                                name));
            }
        }
    }

    private void programs(List<Missing> missing) {
        if (!system().hasProgram("debootstrap")) {
            missing.add(
                    lacking(
                            "the program debootstrap",
                            "this host does not run Debian, so belt downloads Debian for the machines",
                            "debootstrap"));
        }
        for (Map.Entry<String, String> each : PROGRAMS) {
            if (!system().hasProgram(each.getKey())) {
                missing.add(
                        lacking(
                                "the program " + each.getKey(),
                                "belt uses it to create machines",
                                each.getValue()));
            }
        }
    }

    /// belt installs packages only with apt. On other hosts, the user gets the command.
    private Missing lacking(String what, String why, String debianPackage) {
        return new Missing(
                what,
                why,
                system().installCommand(debianPackage),
                system().usesDpkg() ? debianPackage : "");
    }

    private static void controlGroups(List<Missing> missing) {
        CgroupLayout layout = CgroupLayout.detect(MountTable.own());
        for (String controller : List.of("memory", "cpu", "pids")) {
            if (layout.find(controller).isEmpty()) {
                missing.add(
                        new Missing(
                                "the control group controller " + controller,
                                "a machine's size is a limit on its control group",
                                "mount it under /sys/fs/cgroup, or boot with cgroup_enable="
                                        + controller,
                                ""));
            }
        }
    }

    private void kernel(List<Missing> missing) throws InterruptedException {
        Command.Result result;
        try {
            result = Command.of("unshare", "--net", "--mount", "sh", "-c", TRIAL).run();
        } catch (BeltException e) {
            missing.add(lacking("the program unshare", "machines are namespaces", "util-linux"));
            return;
        }
        if (!result.succeeded() && result.out().isBlank()) {
            missing.add(feature("network and mount namespaces"));
        }
        result.out().lines().forEach(what -> missing.add(feature(what)));
    }

    private static Missing feature(String what) {
        return new Missing(
                "the kernel feature " + what,
                "every machine uses it",
                "use a kernel that has it, for example Debian's own",
                "");
    }
}
