package belt.provision;

import belt.core.shell.PackageScripts;
import belt.core.shell.ShellScript;
import belt.provision.facts.HostFacts;
import belt.provision.step.Step;
import belt.provision.system.NodePaths;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The kernel modules that a node needs, and that some systems lack or load too late.
final class KernelModules {
    /// Exists only once its module is loaded, which the engine does after the kernel values were set.
    private static final String CONNTRACK_MAX = "net.netfilter.nf_conntrack_max";

    private static final String CONNTRACK = "nf_conntrack";

    private static final String INSTALL_EXTRA =
            PackageScripts.exportProxy()
                    .then(PackageScripts.functions())
                    .then(ShellScript.load(KernelModules.class, "install-extra-modules.sh"))
                    .with("manager", "dnf")
                    .text();

    private KernelModules() {}

    /// From RHEL 10 on, modules for the engine's bridge are in a package that cloud images lack.
    static Optional<Step> install(HostFacts facts) {
        String kernel = facts.system().kernelRelease();
        if (!kernel.matches(".*\\.el1\\d[._].*")
                || !facts.system().packageManager().equals("dnf")
                || facts.system().modules().containsAll(List.of("br_netfilter", "xt_addrtype"))) {
            return Optional.empty();
        }
        return Optional.of(
                new Step.Exec(
                        "install kernel-modules-extra-" + kernel,
                        INSTALL_EXTRA,
                        Duration.ofMinutes(30)));
    }

    /// The machine's kernel values, and with an empty value those that {@link #load} brings.
    static Map<String, String> valuesOnceLoaded(HostFacts facts) {
        var values = new HashMap<>(facts.kernel());
        if (facts.system().modules().contains(CONNTRACK)) {
            SysctlProfile.keys().stream()
                    .filter(key -> key.contains(CONNTRACK))
                    .forEach(key -> values.putIfAbsent(key, ""));
        }
        return values;
    }

    static Optional<Step> load(HostFacts facts) {
        boolean done =
                facts.kernel().containsKey(CONNTRACK_MAX)
                        && facts.files().containsKey(NodePaths.MODULES);
        if (done || !facts.system().modules().contains(CONNTRACK)) {
            return Optional.empty();
        }
        return Optional.of(
                new Step.Exec(
                        "load " + CONNTRACK + ", now and at boot",
                        "PATH=$PATH:/usr/sbin:/sbin; modprobe %1$s; mkdir -p /etc/modules-load.d && echo %1$s >%2$s"
                                .formatted(CONNTRACK, NodePaths.MODULES),
                        Duration.ofMinutes(2)));
    }
}
