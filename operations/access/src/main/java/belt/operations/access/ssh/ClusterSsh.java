package belt.operations.access.ssh;

import belt.operations.workspace.cluster.MachineHostKeys;
import belt.operations.workspace.cluster.StagedKeys;
import belt.operations.workspace.cluster.StoppedMachines;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import belt.provision.ssh.Patience;
import belt.provision.ssh.SshClient;
import belt.provision.ssh.SudoPasswords;
import belt.provision.ssh.connect.SshTarget;
import belt.provision.ssh.hostkey.FirstContact;
import belt.provision.ssh.hostkey.KnownHosts;
import belt.provision.ssh.key.KeyPassphrases;
import belt.provision.ssh.key.SshIdentity;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// How to log in to a cluster's machines.
public final class ClusterSsh {
    private static final Duration CONNECT = Duration.ofSeconds(10);

    private final ClusterState cluster;
    private final SshCredentials credentials;
    private final HostKeyPolicy hostKeyPolicy;
    private final ReportedHostKeys reported;
    private final Patience patience;
    private final Supplier<StoppedMachines> stopped;
    private @Nullable KnownHosts knownHosts;

    public ClusterSsh(
            ClusterState cluster,
            SshCredentials credentials,
            HostKeyPolicy hostKeyPolicy,
            ReportedHostKeys reported,
            Patience patience,
            Supplier<StoppedMachines> stopped) {
        this.cluster = cluster;
        this.credentials = credentials;
        this.hostKeyPolicy = hostKeyPolicy;
        this.reported = reported;
        this.patience = patience;
        this.stopped = stopped;
    }

    /// A client for these machines: the cluster's key, the keys that machines name, the operator's agent. Not in a
    /// session that only plans.
    public SshClient client(Collection<Machine> machines) {
        cluster.access().require("log in to machines");
        return client(
                machines,
                hostKeyPolicy.forMachines(machines),
                credentials.passphrases(),
                credentials.sudoPasswords());
    }

    /// The same, for operations that only read there.
    public SshClient reader(Collection<Machine> machines) {
        return cluster.access().writes() ? client(machines) : clientForKnown(machines);
    }

    /// As {@link #reader}, but never asks the operator: machines without a pinned host key are not contacted.
    public SshClient clientForKnown(Collection<Machine> machines) {
        return client(
                machines,
                FirstContact.never(),
                KeyPassphrases.none(),
                credentials.sudoPasswords().withoutAsking());
    }

    private SshClient client(
            Collection<Machine> machines,
            FirstContact firstContact,
            KeyPassphrases passphrases,
            SudoPasswords sudoPasswords) {
        List<SshIdentity> identities = credentials.identities(machines);
        return new SshClient(
                new SshClient.Settings(
                        identities,
                        knownHosts(),
                        reported.extend(firstContact, knownHosts()),
                        CONNECT,
                        patience),
                new RunningLogins(
                        credentials.logins(machines, identities),
                        machines.stream().filter(StoppedMachines::isRecorded).toList(),
                        stopped.get()),
                passphrases,
                sudoPasswords);
    }

    /// A client that tests keys: it offers machines no others. Jump hosts are offered them in place of the cluster's old key.
    ///
    /// @param keys by the name of a machine or jump host
    public SshClient probe(Collection<Machine> machines, Function<String, List<SshIdentity>> keys) {
        var logins =
                new ProbeLogins(
                        credentials.logins(machines, List.of()),
                        keys,
                        StagedKeys.ssh(cluster).isActivated()
                                ? List.of()
                                : List.of(SshIdentity.keyFile(cluster.sshKey())));
        return new SshClient(
                new SshClient.Settings(
                        List.of(),
                        knownHosts(),
                        reported.extend(FirstContact.never(), knownHosts()),
                        CONNECT,
                        patience),
                logins,
                credentials.passphrases(),
                credentials.sudoPasswords());
    }

    /// Makes sure that a machine's host key is pinned, for a program that logs in by itself.
    public void meet(Machine machine) throws InterruptedException {
        if (knownHosts().keysOf(target(machine)).isEmpty()
                || knownHosts().hasFirstBootKey(target(machine))) {
            client(List.of(machine)).connect(target(machine)).close();
        }
    }

    /// @throws belt.core.BeltException.Unreachable if the machine has no address
    public static SshTarget target(Machine machine) {
        return MachineHostKeys.target(machine);
    }

    private synchronized KnownHosts knownHosts() {
        if (knownHosts == null) {
            knownHosts = new KnownHosts(cluster.knownHosts());
        }
        return knownHosts;
    }
}
