package belt.operations.access.ssh;

import belt.operations.workspace.cluster.LentKeys;
import belt.operations.workspace.cluster.StagedKeys;
import belt.operations.workspace.invocation.Environment;
import belt.operations.workspace.invocation.Prompt;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import belt.provider.sshconfig.SshConfig;
import belt.provision.ssh.Logins;
import belt.provision.ssh.key.KeyPassphrases;
import belt.provision.ssh.key.SshIdentity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/// The keys, passphrases and sudo passwords for logging in to a cluster's machines.
public final class SshCredentials {
    private final ClusterState cluster;
    private final LentKeys lentKeys;
    private final Environment environment;
    private final Prompt prompt;
    private final Reporter out;

    public SshCredentials(
            ClusterState cluster,
            LentKeys lentKeys,
            Environment environment,
            Prompt prompt,
            Reporter out) {
        this.cluster = cluster;
        this.lentKeys = lentKeys;
        this.environment = environment;
        this.prompt = prompt;
        this.out = out;
    }

    List<SshIdentity> identities(Collection<Machine> machines) {
        var identities = new ArrayList<SshIdentity>();
        if (Files.exists(cluster.sshKey())) {
            identities.add(new SshIdentity.KeyFile(cluster.sshKey(), null));
        }
        StagedKeys staged = StagedKeys.ssh(cluster);
        for (StagedKeys.Pair pair : staged.retained()) {
            if (staged.isActivated() || !staged.previous().contains(pair)) {
                identities.add(
                        new SshIdentity.InMemory("the previous cluster key", pair.privateText()));
            }
        }
        if (cluster.isPersonal() && !new AdminKeys(cluster).ownOpens(machines)) {
            lentKeys.find(LentKeys.SSH_KEY)
                    .ifPresent(key ->
                            identities.add(new SshIdentity.InMemory("the cluster's key", key)));
        }
        machines.stream()
                .filter(machine -> !OwnServers.isOne(machine))
                .map(cluster::sshKeyOf)
                .distinct()
                .filter(file -> !file.equals(cluster.sshKey()))
                .forEach(file -> identities.add(new SshIdentity.KeyFile(file, null)));
        environment
                .variable("SSH_AUTH_SOCK")
                .map(Path::of)
                .filter(Files::exists)
                .ifPresent(socket -> identities.add(new SshIdentity.Agent(socket)));
        return identities;
    }

    /// The operator's ssh_config is read only where one of the machines is a server that belt did not make.
    Logins logins(Collection<Machine> machines, List<SshIdentity> identities) {
        if (machines.stream().noneMatch(OwnServers::isOne)) {
            return Logins.alike(identities);
        }
        SshConfig config = SshConfig.read(SshConfig.Operator.of(environment.env()));
        return new OwnServers(cluster, machines, identities, config, out);
    }

    KeyPassphrases passphrases() {
        return new AskedPassphrases(prompt);
    }

    OperatorSudoPasswords sudoPasswords() {
        return new OperatorSudoPasswords(environment, prompt);
    }
}
