package belt.daemon.membership;

import belt.pki.storage.DataKey;
import belt.raft.LogCipher;
import java.security.SecureRandom;

/// Encrypts the managers' log with the cluster's log key.
record DiskCipher(DataKey key, SecureRandom random) implements LogCipher {
    private static final String OWNER = "log";

    @Override
    public byte[] seal(byte[] plain) {
        return key.seal(plain, OWNER, random);
    }

    @Override
    public byte[] open(byte[] sealed) {
        return key.open(sealed, OWNER);
    }
}
