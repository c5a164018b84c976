package belt.provider.local;

import java.util.ArrayList;
import java.util.List;

/// The packages in a machine's root, besides the engine, the essential ones and all dependencies.
final class BasePackages {
    /// Required for a working machine; checked by preflight.
    static final List<String> REQUIRED =
            List.of("openssh-server", "tini", "iproute2", "nftables", "iptables", "procps");

    /// Gives machines their outbound network. They also start without it.
    static final String UPLINK = "slirp4netns";

    /// Copied if the host has them.
    private static final List<String> WELCOME =
            List.of(
                    "ca-certificates",
                    "busybox-static",
                    "sudo",
                    "apt",
                    "kmod",
                    "netbase",
                    "curl",
                    "iputils-ping",
                    "less",
                    "passwd",
                    "adduser",
                    "xz-utils",
                    "conntrack",
                    "dnsmasq-base",
                    UPLINK,
                    "wireguard-go",
                    "wireguard-tools",
                    "ethtool",
                    "socat",
                    "tcpdump",
                    "psmisc",
                    "python3", // for Ansible's modules
                    "python3-apt",
                    "rsync",
                    "haproxy", // machines have no package sources, and routes need it
                    "restic");

    /// Additional packages for `init=systemd`.
    static final List<String> SYSTEMD = List.of("systemd", "systemd-sysv", "dbus");

    private static final List<String> SYSTEMD_WELCOME = List.of("libpam-systemd");

    private BasePackages() {}

    static List<String> of(MachineRecord.Init init, List<String> engine) {
        var packages = new ArrayList<>(REQUIRED);
        packages.addAll(engine);
        packages.addAll(WELCOME);
        if (init == MachineRecord.Init.SYSTEMD) {
            packages.addAll(SYSTEMD);
            packages.addAll(SYSTEMD_WELCOME);
        }
        return packages;
    }
}
