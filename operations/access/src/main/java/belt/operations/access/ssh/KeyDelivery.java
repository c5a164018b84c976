package belt.operations.access.ssh;

import belt.core.BeltException;
import belt.core.Outcome;
import belt.core.StopRequest;
import belt.core.shell.ShellScript;
import belt.operations.workspace.cluster.ClusterKeys;
import belt.operations.workspace.invocation.Limits;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import belt.provision.ssh.RemoteCommand;
import belt.provision.ssh.SshSession;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/// Brings the `authorized_keys` of machines in line with the {@link AdminKeys}. Only lines with belt's mark are touched. The caller holds
/// the cluster's lock.
public final class KeyDelivery {
    /// Reads the new lines from its input. `$1` is the mark. The file is replaced by a rename, so a full disk locks nobody out.
    private static final String SCRIPT =
            ShellScript.load(KeyDelivery.class, "write-authorized-keys.sh").text();

    private final ClusterState cluster;
    private final ClusterKeys clusterKeys;
    private final ClusterSsh ssh;
    private final Limits limits;
    private final StopRequest stop;

    public KeyDelivery(
            ClusterState cluster,
            ClusterKeys clusterKeys,
            ClusterSsh ssh,
            Limits limits,
            StopRequest stop) {
        this.cluster = cluster;
        this.clusterKeys = clusterKeys;
        this.ssh = ssh;
        this.limits = limits;
        this.stop = stop;
    }

    /// Gives machines the present keys and takes the others from them.
    ///
    /// @return the machines on which that failed, with the reason
    public Map<String, BeltException> deliver(List<Machine> machines) throws InterruptedException {
        var failed = new LinkedHashMap<String, BeltException>();
        if (machines.isEmpty()) {
            return failed;
        }
        var keys = new AdminKeys(cluster);
        Set<Machine> hadSome = Set.copyOf(keys.outdated(machines));
        keys.changing(machines);
        Set<String> entered = ConcurrentHashMap.newKeySet();
        String admins = lines(keys.all());
        // an own server was taken up with one operator's key; with this one the others get in
        String common =
                admins.isEmpty() || machines.stream().noneMatch(OwnServers::isOne)
                        ? ""
                        : clusterLine();
        List<Outcome<Machine>> outcomes =
                new SshFanout(limits, stop, ssh.client(machines), 0)
                        .run(
                                machines,
                                (machine, session) -> {
                                    entered.add(machine.name());
                                    write(session, admins, OwnServers.isOne(machine) ? common : "");
                                    return machine;
                                },
                                _ -> false,
                                _ -> {})
                        .outcomes();
        var done = new ArrayList<Machine>();
        for (Outcome<Machine> outcome : outcomes) {
            switch (outcome) {
                case Outcome.Done<Machine>(_, var machine) -> done.add(machine);
                case Outcome.Failed<Machine>(var name, var problem) -> failed.put(name, problem);
            }
        }
        keys.changed(done);
        keys.untouched(
                machines.stream()
                        .filter(each -> !entered.contains(each.name()) && !hadSome.contains(each))
                        .toList());
        return failed;
    }

    /// Takes all of belt's keys from a server that leaves the cluster.
    public void clear(SshSession session) throws InterruptedException {
        if (cluster.read(AdminKeys.KEYS).isPresent()) {
            run(session, mark("belt-admin"), "");
            run(session, mark("belt-cluster"), "");
        }
    }

    /// The cluster's key stays when the last admin goes: it may be the owner's only way in.
    private void write(SshSession session, String admins, String common)
            throws InterruptedException {
        if (!common.isEmpty()) {
            run(session, mark("belt-cluster"), common);
        }
        run(session, mark("belt-admin"), admins);
    }

    private static void run(SshSession session, String mark, String lines)
            throws InterruptedException {
        session.require(
                "write authorized_keys",
                RemoteCommand.of(List.of("sh", "-c", SCRIPT, "sh", mark))
                        .reading(new ByteArrayInputStream(lines.getBytes(StandardCharsets.UTF_8))));
    }

    private String lines(List<AdminKeys.Key> keys) {
        return keys.stream()
                .map(each ->
                        "expiry-time=\""
                                + each.lastDay()
                                + "\" "
                                + each.key()
                                + mark("belt-admin")
                                + each.operator()
                                + "\n")
                .collect(Collectors.joining());
    }

    private String clusterLine() {
        String[] words = clusterKeys.sshPublicKey().split(" ", -1);
        return words[0] + " " + words[1] + mark("belt-cluster") + "\n";
    }

    private String mark(String kind) {
        return " " + kind + ":" + cluster.name() + ":";
    }
}
