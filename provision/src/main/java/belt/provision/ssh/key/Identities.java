package belt.provision.ssh.key;

import belt.core.BeltException;
import belt.core.Secret;
import belt.core.ShellWords;
import belt.provision.ssh.connect.ConnectProgress;
import belt.provision.ssh.connect.SshProblem;
import com.jcraft.jsch.AgentIdentityRepository;
import com.jcraft.jsch.AgentProxyException;
import com.jcraft.jsch.Identity;
import com.jcraft.jsch.IdentityRepository;
import com.jcraft.jsch.SSHAgentConnector;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The identities for logins, read once for any number of them.
public final class Identities {
    private record Agent(IdentityRepository keys, boolean named) {}

    private final List<Identity> open = new ArrayList<>();
    private final List<LockedKey> locked = new ArrayList<>();
    private final List<Agent> agents = new ArrayList<>();

    private final List<Path> files = new ArrayList<>();
    private final List<Path> unusable = new ArrayList<>();
    private final Map<Path, SshPublicKey> certificates = new LinkedHashMap<>();

    /// Their public parts, if an agent may hold the private ones.
    private final Set<SshPublicKey> named = new LinkedHashSet<>();

    /// What has to stand before `ssh-add`.
    private final String agentFirst;

    private Identities(boolean agent) {
        agentFirst = agent ? "" : "eval \"$(ssh-agent)\"; ";
    }

    /// @throws BeltException.InvalidInput if a key file cannot be read
    /// @throws BeltException.MissingCredentials if there is no agent, or a passphrase is wrong
    public static Identities load(List<SshIdentity> wanted, KeyPassphrases passphrases) {
        var loaded = new Identities(wanted.stream().anyMatch(SshIdentity.Agent.class::isInstance));
        for (SshIdentity identity : wanted) {
            switch (identity) {
                case SshIdentity.Agent(Path socket, boolean named) ->
                        loaded.agents.add(new Agent(agent(socket), named));
                case SshIdentity.KeyFile(Path file, var passphrase) ->
                        loaded.addFile(file, passphrase, passphrases);
                case SshIdentity.InMemory(String name, Secret key) ->
                        loaded.open.add(KeyFiles.identity(name, key));
                case SshIdentity.Candidate(Path file) -> loaded.addCandidate(file, passphrases);
                case SshIdentity.Certificate(Path file) -> loaded.addCertificate(file);
            }
        }
        loaded.files.forEach(file -> loaded.addCertificate(KeyFiles.certificateOf(file)));
        if (!loaded.agents.isEmpty()) {
            loaded.named.addAll(loaded.certificates.values());
            loaded.files.forEach(file -> KeyFiles.publicPart(file).ifPresent(loaded.named::add));
        }
        return loaded;
    }

    private void addCertificate(Path file) {
        KeyFiles.publicIn(file).ifPresent(certificate -> certificates.put(file, certificate));
    }

    private void addFile(Path file, @Nullable Secret passphrase, KeyPassphrases passphrases) {
        if (!Files.isReadable(file)) {
            throw new BeltException.InvalidInput(
                    SshProblem.KEY_UNREADABLE, "cannot read the private key " + file);
        }
        files.add(file);
        if (KeyFiles.hasForeignType(file)) {
            unusable.add(file);
            return;
        }
        boolean closed = KeyFiles.isLocked(file);
        if (closed && passphrase != null && !KeyFiles.opens(file, passphrase)) {
            throw new BeltException.MissingCredentials(
                            SshProblem.KEY_UNREADABLE,
                            "incorrect passphrase for the private key " + file)
                    .withRemedy(agentFirst + "ssh-add " + ShellWords.quote(file.toString()));
        }
        if (closed && passphrase == null) {
            SshPublicKey offered = KeyFiles.publicPart(file).orElse(null);
            locked.add(new LockedKey(file, offered, explained(passphrases)));
        } else {
            open.add(KeyFiles.identity(file, passphrase));
        }
    }

    /// `ssh-add` fails where no agent runs.
    private KeyPassphrases explained(KeyPassphrases passphrases) {
        return (key, opens) -> {
            try {
                return passphrases.require(key, opens);
            } catch (BeltException.MissingCredentials e) {
                e.remedy().ifPresent(add -> e.withRemedy(agentFirst + add));
                throw e;
            }
        };
    }

    private void addCandidate(Path file, KeyPassphrases passphrases) {
        try {
            if (Files.isReadable(file)) {
                addFile(file, null, passphrases);
            } else {
                files.add(file);
            }
        } catch (BeltException.InvalidInput _) {
            unusable.add(file); // if it is only the public part, an agent may have the key
        }
    }

    /// The keys that one login offers.
    ///
    /// @param connectProgress notified while a person is being asked
    public OfferedKeys offer(ConnectProgress connectProgress) {
        var offered = new OfferedKeys(connectProgress, agentFirst, certificates);
        open.forEach(offered::add);

        var others = new ArrayList<Identity>();
        for (Agent agent : agents) {
            for (Identity each : agent.keys().getIdentities()) {
                byte[] blob = each.getPublicKeyBlob();
                SshPublicKey key = blob == null ? null : SshPublicKey.ofBlob(blob);
                if (key != null && named.contains(key)) {

                    offered.add(each);
                } else if (!agent.named()) {
                    others.add(each);
                }
            }
        }
        others.forEach(offered::add);
        // keys with a passphrase come last; those that an agent holds need none
        locked.forEach(offered::add);
        unusable.forEach(offered::addUnusable);
        return offered;
    }

    private static IdentityRepository agent(Path socket) {
        try {
            var connector = new SSHAgentConnector(socket);
            if (!Files.exists(socket)) {
                throw new BeltException.MissingCredentials(
                        SshProblem.AGENT_MISSING, "no SSH agent is listening on " + socket);
            }
            return new AgentIdentityRepository(connector);
        } catch (AgentProxyException e) {
            throw new BeltException.MissingCredentials(
                    SshProblem.AGENT_MISSING, "cannot use the SSH agent on " + socket, e);
        }
    }
}
