package belt.operations.diagnosis.doctor;

import belt.core.ProblemCode;
import belt.model.NodeCondition.Kind;

/// What is wrong with nodes or the network between them, in the order in which causes are looked for: one that
/// stands further up explains what it makes fail further down.
public enum Cause implements ProblemCode {
    ADDRESS_CONFLICT(
            "address-conflict",
            "another machine has the node's address",
            "belt help doctor.address-conflict"),
    API_PORT_CLOSED(
            "api-port-closed",
            "beltd is running, but a firewall blocks its API port",
            Cause.FIREWALL),
    NODE_SILENT("node-silent", "the node's API is not responding", "belt logs --unit beltd NODE"),
    NODE_LOCKED(
            "node-locked",
            "the manager is waiting for its unlock key",
            "belt --host NODE docker swarm unlock"),
    NODE_FAILED(
            "node-failed",
            "beltd cannot participate in the cluster",
            "belt logs --unit beltd NODE"),
    NODE_OUTDATED("node-outdated", "its beltd is too old", Kind.OUTDATED),
    CHECKS_FAIL(
            "checks-fail",
            "beltd responds, but cannot run its checks",
            "belt repair --restart NODE"),
    NO_NETWORKS(
            "no-networks",
            "the node cannot use the cluster's networks",
            "belt logs --unit beltd NODE"),
    SAME_IDENTITY(
            "same-identity",
            "several machines have the same node ID",
            "belt help doctor.same-identity"),
    MANAGER_PORT_CLOSED("manager-port-closed", "a manager's TCP port is closed", Cause.FIREWALL),
    PROBE_PORT_CLOSED("probe-port-closed", "port 7946 is closed", Cause.FIREWALL),
    ADDRESS_MISSING(
            "address-missing",
            "the node does not have the address that it advertises",
            "belt repair NODE"),
    WRONG_INTERFACE(
            "wrong-interface",
            "the node advertises an address that other nodes cannot reach",
            "belt repair NODE"),
    ADDRESS_REWRITTEN(
            "address-rewritten",
            "a NAT rule changes the address of the cluster's packets",
            Cause.OWN_FIREWALL),
    UNTRACKED(
            "untracked",
            "a rule disables connection tracking for packets that need NAT",
            Cause.OWN_FIREWALL),
    MISROUTED(
            "misrouted",
            "a route sends the cluster's packets the wrong way",
            "belt ssh NODE -- 'ip rule; ip route show table all'"),
    WRONG_NEIGHBOUR(
            "wrong-neighbour",
            "a static neighbor entry has the wrong MAC address",
            "belt ssh NODE ip neigh"),
    IPSEC_DROPS(
            "ipsec-drops",
            "an IPsec policy discards the cluster's packets",
            "belt ssh NODE sudo ip xfrm policy"),
    UNREACHABLE("unreachable", "no packets arrive", Cause.FIREWALL),
    RULE_DROPS(
            "rule-drops", "a firewall rule drops or rejects request packets", Cause.OWN_FIREWALL),
    TRAFFIC_CONTROL_DROPS(
            "traffic-control-drops",
            "traffic control drops or redirects packets",
            "belt ssh NODE sudo tc qdisc"),
    REQUESTS_FAIL(
            "requests-fail",
            "requests fail, and the cause is not known",
            "belt help doctor.requests-fail"),
    SITE_UNREACHABLE(
            "site-unreachable", "the tunnel between two nodes carries no traffic", Cause.FIREWALL),
    DATA_PORT_TAKEN(
            "data-port-taken",
            "another program is using the UDP port of the cluster's networks",
            "belt ssh NODE sudo ss -ulnp"),
    NO_VXLAN("no-vxlan", "the kernel does not support VXLAN", "belt ssh NODE sudo modprobe vxlan"),
    TUNNEL_REFUSED(
            "tunnel-refused",
            "the kernel cannot create a VXLAN device",
            "belt logs --unit beltd NODE"),
    CONNECTIONS_FULL(
            "connections-full",
            "the connection tracking table is full",
            "belt tune --min net.netfilter.nf_conntrack_max=LIMIT"),
    NEIGHBOURS_FULL(
            "neighbours-full",
            "the neighbor table is full",
            "belt tune --min net.ipv4.neigh.default.gc_thresh3=LIMIT"),
    CHECKSUMS_WRONG(
            "checksums-wrong",
            "a network card corrupts tunneled packets",
            "belt ssh NODE sudo ethtool -K DEVICE tx off"),
    DATA_PORT_CLOSED(
            "data-port-closed", "the UDP port of the cluster's networks is closed", Cause.FIREWALL),
    ENCRYPTED_PORT_CLOSED(
            "encrypted-port-closed",
            "the UDP port of encrypted networks is closed",
            Cause.FIREWALL),
    PACKETS_LOST("packets-lost", "some packets are lost", "belt ssh NODE ip -s link"),
    LARGE_PACKETS_LOST(
            "large-packets-lost",
            "large packets are lost",
            "belt docker network create --driver overlay --opt com.docker.network.driver.mtu=SIZE"
                    + " NAME"),
    SETTING_CHANGED("setting-changed", "a kernel setting was changed", Cause.REPAIR),
    LINK_CHANGED("link-changed", "a network's interfaces were changed", Cause.REPAIR),
    RULE_CHANGED("rule-changed", "packet filter rules were changed", Cause.REPAIR),
    FORWARD_DROPPED("forward-dropped", "the node does not forward packets", Cause.REPAIR),
    FORWARD_BLOCKED(
            "forward-blocked",
            "a firewall rule on the node drops forwarded packets",
            "belt ssh NODE sudo iptables -S FORWARD"),
    ENGINE_RULES_MISSING(
            "engine-rules-missing",
            "the engine's firewall rules are missing, so containers have no outbound access",
            "belt restart NODE"),
    ENTRY_CHANGED("entry-changed", "forwarding entries were changed", Cause.REPAIR),
    KERNEL_REFUSES(
            "kernel-refuses",
            "the kernel rejected part of a network's configuration",
            "belt logs --unit beltd NODE"),
    SUBNET_OVERLAP(
            "subnet-overlap",
            "a network's addresses are in use outside of the cluster",
            "belt docker network create --driver overlay --subnet RANGE NAME"),
    PUBLISHED_PORT_CLOSED("published-port-closed", "a published port is closed", Cause.FIREWALL),
    NO_WAY_OUT(
            "no-way-out",
            "containers cannot reach hosts that their node can reach",
            Cause.OWN_FIREWALL),
    VIRTUAL_ADDRESS_SILENT(
            "virtual-address-silent",
            "tasks cannot reach the services on their network",
            "belt net explain SERVICE --from NODE"),
    NAMES_FAIL("names-fail", "tasks cannot resolve names", "belt logs --unit beltd NODE"),
    CLOCK_OFF("clock-off", "the clock is wrong", "belt ssh NODE sudo timedatectl set-ntp true"),
    DISK_FULL("disk-full", "the disk is full", "belt ssh NODE df -h"),
    STORAGE_FAILS("storage-fails", "the disk cannot be written", Kind.STORAGE),
    ENGINE_SILENT("engine-silent", "the container engine does not work", Kind.ENGINE),
    CONTAINER_FAILS(
            "container-fails", "a trial container does not run", "belt logs --unit engine NODE"),
    TASK_START_FAILS("task-start-fails", "tasks do not start", Kind.TASK_START),
    NETWORK_STATE_STALE(
            "network-state-stale", "changes to the networks are not applied", Kind.NETWORK_STATE),
    CONNECTIONS_FAIL(
            "connections-fail",
            "connections to other nodes or their tasks fail",
            "belt ssh NODE ss -s"),
    RESOLVER_FAILS("resolver-fails", "names outside the cluster do not resolve", Kind.NAMES),
    LOOP_STALLED("loop-stalled", "a part of beltd makes no progress", Kind.LOOP),
    RAFT_LOG_STALLED(
            "raft-log-stalled",
            "the manager is stalled and does not count toward the quorum",
            Kind.RAFT_LOG),
    RAFT_PORT_CLOSED(
            "raft-port-closed", "the manager has no connection to the leader", Cause.FIREWALL),
    MANAGER_GONE(
            "manager-gone",
            "the manager no longer exists but still counts toward the quorum",
            "belt node demote NODE"),
    NO_QUORUM(
            "no-quorum",
            "the managers have no leader, so the cluster accepts no changes",
            "belt help doctor.no-quorum"),
    INCONCLUSIVE(
            "inconclusive",
            "the node is too slow to tell whether packets are lost",
            "belt ssh NODE top -bn1"),
    REQUESTS_UNTESTED(
            "requests-untested",
            "the node could not run the test requests",
            "belt logs --unit beltd NODE"),
    PORT_TAKEN(
            "port-taken",
            "another program on the node is using the published port",
            "belt ssh NODE sudo ss -tulnp"),
    PORT_ELSEWHERE(
            "port-elsewhere", "the node does not forward the port", "belt service ps SERVICE"),
    NO_SHARED_NETWORK(
            "no-shared-network",
            "the client shares no network with the service",
            "belt docker service update --network-add NETWORK SERVICE"),
    NO_TASK("no-task", "no task of the service accepts connections", "belt why SERVICE"),
    TASK_SILENT("task-silent", "a task is not responding", "belt service ps SERVICE"),
    TASK_REFUSES(
            "task-refuses", "a task is not listening on the service's port", "belt logs SERVICE"),
    SPLIT_VOLUME(
            "split-volume",
            "the replicas of a project see different files",
            "belt help doctor.split-volume"),
    TEMPORARY_DATA(
            "temporary-data", "a reboot may erase a service's data", "belt help bind.temporary"),
    SECRET_IN_IMAGE(
            "secret-in-image",
            "a secret that is still in use has been distributed in an image",
            "belt help doctor.secret-in-image"),
    NO_TARGET("no-target", "nothing in the cluster has this name or port", "belt service ls"),
    NO_RESTIC("no-restic", "a node cannot back up its volumes", "belt help volume.no-restic"),
    TRIAL_RESTORE(
            "trial-restore",
            "jobs and backups are suspended after a trial restore",
            "belt cluster resume --plan");

    /// Sets the rules at the cluster's provider, if that has a firewall.
    static final String FIREWALL = "belt firewall apply";

    /// The rules of a machine whose provider has no firewall.
    static final String OWN_FIREWALL = "belt ssh NODE sudo nft list ruleset";

    private static final String REPAIR = "belt doctor --fix";

    private final String id;
    private final String problem;
    private final String command;

    Cause(String id, String problem, String command) {
        this.id = "doctor." + id;
        this.problem = problem;
        this.command = command;
    }

    Cause(String id, String problem, Kind condition) {
        this(id, problem, condition.command("NODE"));
    }

    public static Cause of(Kind condition) {
        return switch (condition) {
            case STORAGE -> STORAGE_FAILS;
            case ENGINE -> ENGINE_SILENT;
            case TASK_START -> TASK_START_FAILS;
            case NETWORK_STATE -> NETWORK_STATE_STALE;
            case CONNECTIONS -> CONNECTIONS_FAIL;
            case NAMES -> RESOLVER_FAILS;
            case LOOP -> LOOP_STALLED;
            case RAFT_LOG -> RAFT_LOG_STALLED;
            case OUTDATED -> NODE_OUTDATED;
        };
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public String fix() {
        return "Run " + command;
    }

    /// What is wrong, in a few words.
    public String problem() {
        return problem;
    }

    /// What usually helps, with `NODE` for the names of the nodes.
    String command() {
        return command;
    }

    /// Whether packets between nodes get lost by it.
    boolean breaksPaths() {
        return compareTo(LARGE_PACKETS_LOST) <= 0
                && this != MANAGER_PORT_CLOSED
                && this != PROBE_PORT_CLOSED;
    }

    /// Whether a node that answers loses packets by it.
    boolean losesPackets() {
        return breaksPaths() && compareTo(NO_NETWORKS) > 0;
    }

    /// Whether connections to tasks may fail by it, also those that begin on another node.
    boolean disturbsWays() {
        return breaksPaths()
                || repairable()
                || this == KERNEL_REFUSES
                || this == ENGINE_SILENT
                || this == NETWORK_STATE_STALE
                || this == CONNECTIONS_FAIL
                || this == INCONCLUSIVE;
    }

    /// Whether nodes can mend it themselves, without a risk.
    public boolean repairable() {
        return command.equals(REPAIR);
    }
}
