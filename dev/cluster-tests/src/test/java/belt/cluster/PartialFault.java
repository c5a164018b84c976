package belt.cluster;

import java.util.List;

/// A fault after which a machine still answers, but cannot do one of its jobs.
///
/// @param inject a script that runs in the machine's namespaces, with the functions of `partial-faults.sh`
/// @param repair the same; it undoes the fault, and restarts nothing
/// @param kinds a regular expression for the kinds of condition that describe it
/// @param harmsTasks whether the machine's running tasks drop requests themselves
record PartialFault(String name, String inject, String repair, String kinds, boolean harmsTasks) {
    private static final String CONTAINERS = "/var/lib/docker/containers";

    static final PartialFault DROPPED_CONNECTIONS =
            new PartialFault(
                    "dropped connections",
                    "drop_connections",
                    "nft delete table inet fault",
                    "connections");

    /// A worker reports it; a manager restarts.
    static final PartialFault NO_DESCRIPTORS =
            descriptors("beltd", "connections|storage|engine|network-state");

    static final List<PartialFault> ALL =
            List.of(
                    frozen("containerd", "engine"),
                    frozen("dockerd", "engine"),
                    frozen("dnsmasq", "names"),
                    readOnly("/var/lib/docker"),
                    readOnly("/var/lib/belt"),
                    new PartialFault(
                            "full disk",
                            "cover " + CONTAINERS + " size=4k; fill " + CONTAINERS,
                            "umount -l " + CONTAINERS,
                            "storage|task-start"),
                    new PartialFault(
                            "no inodes",
                            "cover " + CONTAINERS + " nr_inodes=1",
                            "umount -l " + CONTAINERS,
                            "storage|task-start"),
                    program("runc", "fails", "task-start|engine"),
                    program("runc", "hangs", "task-start|engine"),
                    new PartialFault(
                            "starts hang except the trial's",
                            "replace runc hangs-for-tasks",
                            "put_back runc",
                            "task-start"),
                    program("containerd-shim-runc-v2", "fails", "task-start|engine"),
                    program("nft", "fails", "network-state"),
                    program("nft", "hangs", "network-state|loop"),
                    new PartialFault(
                            "no ephemeral ports",
                            "sysctl -w net.ipv4.ip_local_reserved_ports=1024-65535",
                            "echo >/proc/sys/net/ipv4/ip_local_reserved_ports",
                            "connections"),
                    DROPPED_CONNECTIONS,
                    new PartialFault(
                            "dropped VXLAN",
                            "drop_vxlan",
                            "nft delete table inet fault",
                            "connections",
                            true), // until they notice, others send requests there
                    NO_DESCRIPTORS,
                    descriptors("dockerd", "engine|task-start"),
                    new PartialFault(
                            "process limit",
                            "limit_processes",
                            "unlimit_processes",
                            "task-start|engine|network-state|loop",
                            true), // the web server forks for each request
                    stalledSyncs("beltd", "storage|raft-log"),
                    stalledSyncs("dockerd", "storage|task-start|engine"));

    PartialFault(String name, String inject, String repair, String kinds) {
        this(name, inject, repair, kinds, false);
    }

    private static PartialFault frozen(String process, String kinds) {
        return new PartialFault(
                "frozen " + process,
                "kill -STOP $(pid_of " + process + ")",
                "kill -CONT $(pid_of " + process + ")",
                kinds);
    }

    private static PartialFault readOnly(String directory) {
        return new PartialFault(
                "read-only " + directory,
                "remount " + directory + " ro",
                "remount " + directory + " rw",
                "storage");
    }

    private static PartialFault program(String name, String behavior, String kinds) {
        return new PartialFault(
                name + " " + behavior,
                "replace " + name + " " + behavior,
                "put_back " + name,
                kinds);
    }

    private static PartialFault descriptors(String process, String kinds) {
        return new PartialFault(
                "descriptor limit of " + process,
                "limit_files " + process,
                "unlimit_files " + process,
                kinds);
    }

    private static PartialFault stalledSyncs(String process, String kinds) {
        return new PartialFault(
                "stalled syncs of " + process, "stall_syncs " + process, "resume_syncs", kinds);
    }

    @Override
    public String toString() {
        return name;
    }
}
