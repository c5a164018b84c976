package belt.provision.ssh.key;

import belt.core.BeltException;
import belt.core.ShellWords;
import belt.provision.ssh.connect.ConnectProgress;
import belt.provision.ssh.connect.SshTarget;
import com.jcraft.jsch.Identity;
import com.jcraft.jsch.IdentityRepository;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.Vector;
import java.util.concurrent.CopyOnWriteArraySet;
import org.jspecify.annotations.Nullable;

/// The keys of one login, in the order offered. Records why a key that the server accepted could not be decrypted.
public final class OfferedKeys implements IdentityRepository {
    private static final int NAMED = 6;

    private final ConnectProgress connectProgress;
    private final String agentFirst;
    private final List<Identity> keys = new ArrayList<>();
    private final Map<Path, SshPublicKey> certificates;
    private final Set<SshPublicKey> presented = new HashSet<>();
    private final Set<String> unused = new CopyOnWriteArraySet<>();
    private @Nullable Path forAgent;
    private boolean hasLocked;
    private volatile @Nullable BeltException closed;
    private volatile boolean waited;

    /// @param agentFirst what starts an agent, to stand before `ssh-add`; empty if one runs
    /// @param certificates by file; each is offered before the key that it certifies
    OfferedKeys(
            ConnectProgress connectProgress,
            String agentFirst,
            Map<Path, SshPublicKey> certificates) {
        this.certificates = certificates;
        this.connectProgress = connectProgress;
        this.agentFirst = agentFirst;
    }

    public void add(Identity key) {
        SshPublicKey own = publicPart(key);
        if (own != null && !KeyTypes.isSupported(own.type())) {
            skip(key.getName(), "the key type " + own.type() + " is not supported");
            return;
        }
        certificates.forEach((file, certificate) -> {
            if (own == null
                    ? file.equals(KeyFiles.certificateOf(Path.of(key.getName())))
                    : certificate.certifies(own)) {
                present(file.toString(), certificate, key);
            }
        });
        if (own == null) {
            keys.add(key);
        } else {
            present(key.getName(), own, key);
        }
    }

    /// Servers limit the number of attempts, so nothing is offered twice.
    private void present(String name, SshPublicKey key, Identity signer) {
        if (presented.add(key)) {
            keys.add(
                    new PresentedKey(
                            name,
                            key,
                            signer,
                            () ->
                                    skip(
                                            name,
                                            "signing was declined; confirm the request, or connect and touch the security key")));
        }
    }

    /// Records a key file that belt cannot sign with, to explain a refused login.
    void addUnusable(Path file) {
        SshPublicKey key = KeyFiles.publicPart(file).orElse(null);
        if (key == null) {
            skip(file.toString(), "it is not a private key in OpenSSH or PEM format");
        } else if (!KeyTypes.isSupported(key.type())) {
            skip(file.toString(), "the key type " + key.type() + " is not supported");
        } else if (!presented.contains(key)) {
            skip(file.toString(), "this " + key.type() + " key works only through an SSH agent");
            if (KeyTypes.isFido(key.type())) {
                forAgent = file;
            }
        }
    }

    private void skip(String name, String reason) {
        unused.add("cannot use " + name + ": " + reason);
    }

    public void add(LockedKey key) {
        int before = keys.size();
        add(new Turn(key));
        hasLocked |= keys.size() > before;
    }

    /// Whether there is exactly one, which needs no passphrase.
    public boolean isOne() {
        return keys.size() == 1 && !hasLocked;
    }

    /// Why a key that the server would have accepted could not be used; null if there was none.
    public @Nullable BeltException closed() {
        return closed;
    }

    /// Whether the login had to wait for a person's answer.
    public boolean waited() {
        return waited;
    }

    /// Adds to a refused login which keys were tried, which could not be used, and a command that helps.
    public BeltException explain(SshTarget target, BeltException refusal) {
        var lines = new ArrayList<>(unused);
        lines.addFirst(withTried(target, refusal).detail().orElse(""));
        refusal.withDetail(String.join("\n", lines));
        return forAgent == null
                ? refusal
                : refusal.withRemedy(
                        agentFirst + "ssh-add " + ShellWords.quote(forAgent.toString()));
    }

    private BeltException withTried(SshTarget target, BeltException refusal) {
        if (keys.isEmpty()) {
            return refusal.withDetail("there was no key to try")
                    .withRemedy(agentFirst.isEmpty() ? "ssh-add -l" : agentFirst + "ssh-add");
        }
        var tried = new ArrayList<String>();
        for (Identity key : keys.subList(0, Math.min(keys.size(), NAMED))) {
            SshPublicKey offered = publicPart(key);
            tried.add(key.getName() + (offered == null ? "" : " (" + offered.fingerprint() + ")"));
        }
        String more = keys.size() > NAMED ? " and " + (keys.size() - NAMED) + " more" : "";
        refusal.withDetail("tried " + String.join(", ", tried) + more);
        Path first = Path.of(keys.getFirst().getName() + ".pub");
        return Files.exists(first) && target.jump() == null
                ? refusal.withRemedy(
                        "ssh-copy-id -i "
                                + ShellWords.quote(first.toString())
                                + " -p "
                                + target.port()
                                + " "
                                + target.user()
                                + "@"
                                + target.host())
                : refusal;
    }

    /// Null if only a passphrase would show it.
    private static @Nullable SshPublicKey publicPart(Identity key) {
        if (key instanceof Turn turn) {
            return turn.key.offered();
        }
        byte[] blob = key.getPublicKeyBlob();
        return blob == null ? null : SshPublicKey.ofBlob(blob);
    }

    @Override
    @SuppressWarnings("JdkObsolete") // JSch's interface requires it
    public Vector<Identity> getIdentities() {
        return new Vector<>(keys);
    }

    @Override
    public String getName() {
        return "belt";
    }

    @Override
    public int getStatus() {
        return RUNNING;
    }

    @Override
    public boolean add(byte[] identity) {
        return false;
    }

    @Override
    public boolean remove(byte[] blob) {
        return false;
    }

    @Override
    public void removeAll() {}

    /// An encrypted key in this login. JSch must not see it as encrypted, or it would ask for the passphrase before the
    /// server has accepted the key.
    private final class Turn implements Identity {
        private final LockedKey key;

        Turn(LockedKey key) {
            this.key = key;
        }

        private @Nullable Identity open() {
            boolean first = !key.isOpen();
            waited |= first;
            connectProgress.asking(first);
            try {
                return key.open();
            } catch (BeltException e) {
                closed = e;
                return null;
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                return null;
            } finally {
                connectProgress.asking(false);
            }
        }

        @Override
        public String getAlgName() {
            SshPublicKey offered = key.offered();
            if (offered != null) {
                return offered.type();
            }
            Identity open = open();
            return open == null ? "" : open.getAlgName();
        }

        @Override
        public byte @Nullable [] getPublicKeyBlob() {
            SshPublicKey offered = key.offered();
            if (offered != null) {
                return Base64.getDecoder().decode(offered.base64());
            }
            Identity open = open();
            return open == null ? null : open.getPublicKeyBlob();
        }

        @Override
        public byte @Nullable [] getSignature(byte[] data) {
            Identity open = open();
            return open == null ? null : open.getSignature(data);
        }

        @Override
        public byte @Nullable [] getSignature(byte[] data, String algorithm) {
            Identity open = open();
            return open == null ? null : open.getSignature(data, algorithm);
        }

        @Override
        public boolean setPassphrase(byte[] passphrase) {
            return true;
        }

        @Override
        public String getName() {
            return key.file().toString();
        }

        @Override
        public boolean isEncrypted() {
            return false;
        }

        @Override
        public void clear() {}
    }
}
