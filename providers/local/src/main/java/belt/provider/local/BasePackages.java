package belt.provider.local;

import java.util.List;
import java.util.stream.Stream;

/// The packages in a machine's root, besides the essential ones and all dependencies.
final class BasePackages {
    /// Required for a working machine; checked by preflight.
    static final List<String> REQUIRED =
            List.of(
                    "openssh-server",
                    "tini",
                    "iproute2",
                    "nftables",
                    "iptables",
                    "procps",
                    "docker.io");

    /// Copied if the host has them.
    private static final List<String> WELCOME =
            List.of(
                    "docker-cli", // from Debian 13 on no longer a part of docker.io
                    "docker-buildx",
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
                    "wireguard-go",
                    "wireguard-tools",
                    "ethtool",
                    "socat",
                    "tcpdump",
                    "psmisc",
                    "python3", // for Ansible's modules
                    "python3-apt",
                    "rsync",
                    "haproxy", // machines reach no package source, and routes need it
                    "restic");

    /// Additional packages for `init=systemd`.
    static final List<String> SYSTEMD = List.of("systemd", "systemd-sysv", "dbus");

    private static final List<String> SYSTEMD_WELCOME = List.of("libpam-systemd");

    private BasePackages() {}

    private static List<String> required(MachineRecord.Init init) {
        return init == MachineRecord.Init.TINI
                ? REQUIRED
                : Stream.concat(REQUIRED.stream(), SYSTEMD.stream()).toList();
    }

    static List<String> of(MachineRecord.Init init) {
        Stream<String> more =
                init == MachineRecord.Init.TINI ? Stream.of() : SYSTEMD_WELCOME.stream();
        return Stream.concat(Stream.concat(required(init).stream(), WELCOME.stream()), more)
                .toList();
    }
}
