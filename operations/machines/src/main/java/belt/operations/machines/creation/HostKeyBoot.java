package belt.operations.machines.creation;

import belt.core.BeltException;
import belt.core.Secret;
import belt.core.shell.HostKeyScripts;
import belt.provider.Batch;
import belt.provision.ssh.key.SshKeyPair;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// Gives the machines of a batch their SSH host key by their user data, so that it is known before the first login. All
/// machines of one call have the same user data, hence the same key: see docs/adr/0161-host-keys-by-user-data.md. The
/// key is not stored: it is derived from the batch's id and a secret of the cluster.
///
/// @param before completes the rest of their user data
/// @param secret the cluster's private SSH key
/// @param mostBytes the limit of the user data
/// @param keyless whether a batch was already requested without a key. Its calls stay that way, because providers compare repeated calls
public record HostKeyBoot(FirstBoot before, Secret secret, int mostBytes, Predicate<String> keyless)
        implements FirstBoot {
    private static final String PURPOSE = "belt ssh host key ";

    /// User data that sets host keys of its own is left as it is.
    private static final Pattern OWN_KEYS = Pattern.compile("(?m)^[\\s{\"']*ssh_keys[\"']?\\s*:");

    @Override
    public Batch complete(Batch call) throws InterruptedException {
        Batch told = before.complete(call);
        String text = told.spec().userData();
        boolean room = text.isEmpty() || UserDataParts.isReadByCloudInit(text);
        if (!room || keyless.test(call.id()) || OWN_KEYS.matcher(text).find()) {
            return told;
        }
        String config = config(call);
        String whole = text.isEmpty() ? config : UserDataParts.of(config, text);
        return whole.getBytes(StandardCharsets.UTF_8).length > mostBytes
                ? told
                : told.withSpec(told.spec().withUserData(whole));
    }

    @Override
    public String hostKey(Batch whole) {
        return whole.spec().userData().contains(config(whole).strip())
                ? pair(whole).publicLine()
                : before.hostKey(whole);
    }

    private String config(Batch call) {
        SshKeyPair pair = pair(call);
        return """
        #cloud-config
        ssh_keys:
          ed25519_private: |
        %s
          ed25519_public: %s
        """
                .formatted(
                        pair.privateKey().reveal().strip().indent(4).stripTrailing(),
                        pair.publicLine());
    }

    private SshKeyPair pair(Batch call) {
        try {
            var mac = Mac.getInstance("HmacSHA256");
            mac.init(
                    new SecretKeySpec(
                            secret.reveal().getBytes(StandardCharsets.US_ASCII), "HmacSHA256"));
            byte[] seed = mac.doFinal((PURPOSE + call.id()).getBytes(StandardCharsets.US_ASCII));
            return SshKeyPair.ofSeed(seed, HostKeyScripts.FIRST_BOOT);
        } catch (GeneralSecurityException e) {
            throw new BeltException.Bug("every Java has HMAC with SHA-256", e);
        }
    }
}
