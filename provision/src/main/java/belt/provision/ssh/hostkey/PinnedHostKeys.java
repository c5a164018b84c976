package belt.provision.ssh.hostkey;

import belt.core.BeltException;
import belt.core.ShellWords;
import belt.provision.ssh.connect.ConnectProgress;
import belt.provision.ssh.connect.ConnectStage;
import belt.provision.ssh.connect.SshProblem;
import belt.provision.ssh.connect.SshTarget;
import belt.provision.ssh.key.SshPublicKey;
import com.jcraft.jsch.HostKey;
import com.jcraft.jsch.HostKeyRepository;
import com.jcraft.jsch.JSchException;
import com.jcraft.jsch.UserInfo;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Checks one target's host key for JSch. `StrictHostKeyChecking` stays `yes`, so that JSch itself rejects every key
/// that this does not confirm; the reason of the rejection is kept for the message.
public final class PinnedHostKeys implements HostKeyRepository {
    private final SshTarget target;
    private final KnownHosts knownHosts;
    private final FirstContact firstContact;
    private final ConnectProgress connectProgress;
    private volatile @Nullable BeltException rejection;

    public PinnedHostKeys(
            SshTarget target,
            KnownHosts knownHosts,
            FirstContact firstContact,
            ConnectProgress connectProgress) {
        this.target = target;
        this.knownHosts = knownHosts;
        this.firstContact = firstContact;
        this.connectProgress = connectProgress;
    }

    /// Why the key was rejected; null if it was accepted, or not seen yet.
    public @Nullable BeltException rejection() {
        return rejection;
    }

    @Override
    public int check(String host, byte[] blob) {
        connectProgress.reached(ConnectStage.HOST_KEY);
        SshPublicKey shown = SshPublicKey.ofBlob(blob);
        List<SshPublicKey> pinned = knownHosts.keysOf(target);
        if (knownHosts.isRevoked(target, shown)) {
            rejection = changed(pinned, shown, " presented a revoked host key ");
            return CHANGED;
        }
        if (pinned.contains(shown) || isSuccessor(shown)) {
            connectProgress.reached(ConnectStage.AUTH);
            return OK;
        }
        if (!pinned.isEmpty()) {
            rejection = changed(pinned, shown, ": host key changed, it presented ");
            return CHANGED;
        }
        if (!accepted(shown)) {
            rejection = unknown(shown);
            return NOT_INCLUDED;
        }
        if (!knownHosts.pinFirst(target, shown)) { // another connection pinned a key first
            rejection =
                    changed(knownHosts.keysOf(target), shown, ": host key changed, it presented ");
            return CHANGED;
        }
        connectProgress.reached(ConnectStage.AUTH);
        return OK;
    }

    private boolean isSuccessor(SshPublicKey shown) {
        return knownHosts.hasFirstBootKey(target)
                ? firstContact.confirmsSuccessor(target, shown)
                : knownHosts
                        .keysOf(target)
                        .contains(shown); // another connection has just pinned it
    }

    private boolean accepted(SshPublicKey shown) {
        connectProgress.asking(true);
        try {
            return firstContact.accept(target, shown);
        } finally {
            connectProgress.asking(false);
        }
    }

    private BeltException changed(List<SshPublicKey> pinned, SshPublicKey shown, String what) {
        String before =
                pinned.stream()
                        .map(key -> key.type() + " " + key.fingerprint())
                        .collect(Collectors.joining(", "));
        return new BeltException.Unreachable(
                        SshProblem.HOST_KEY_CHANGED,
                        target.describe()
                                + what
                                + shown.type()
                                + " "
                                + shown.fingerprint()
                                + (pinned.isEmpty() ? "" : ", expected " + before))
                .withDetail(
                        "pinned in "
                                + knownHosts.file()
                                + (knownHosts.hasFirstBootKey(target)
                                        ? "; no manager has confirmed a new key"
                                        : "")
                                + "; someone may be intercepting the connection, or the machine was recreated")
                .withRemedy(
                        "ssh-keygen -R "
                                + ShellWords.quote(target.knownHostsName())
                                + " -f "
                                + ShellWords.quote(knownHosts.file().toString()));
    }

    private BeltException unknown(SshPublicKey shown) {
        return new BeltException.Refused(
                SshProblem.HOST_KEY_UNKNOWN,
                target.describe()
                        + " is an unknown host and its host key was not accepted: "
                        + shown.type()
                        + " "
                        + shown.fingerprint());
    }

    /// JSch requests the pinned keys to order the key types that it offers: a host pinned by its RSA key must not be
    /// asked for another one.
    @Override
    public HostKey[] getHostKey(@Nullable String host, @Nullable String type) {
        return knownHosts.keysOf(target).stream()
                .filter(key -> type == null || key.type().equals(type))
                .map(key -> hostKey(key))
                .toArray(HostKey[]::new);
    }

    private HostKey hostKey(SshPublicKey key) {
        try {
            return new HostKey(target.knownHostsName(), Base64.getDecoder().decode(key.base64()));
        } catch (JSchException e) {
            throw new BeltException.InvalidInput(
                    SshProblem.KNOWN_HOSTS_UNREADABLE,
                    knownHosts.file() + ": cannot use the key of " + target.host(),
                    e);
        }
    }

    @Override
    public HostKey[] getHostKey() {
        return getHostKey(null, null);
    }

    @Override
    public String getKnownHostsRepositoryID() {
        return knownHosts.file().toString();
    }

    @Override
    public void add(HostKey key, UserInfo ui) {}

    @Override
    public void remove(String host, String type) {}

    @Override
    public void remove(String host, String type, byte[] key) {}
}
