package belt.daemon;

import java.security.Security;
import org.conscrypt.Conscrypt;

/// Makes BoringSSL, through Conscrypt, the provider of what a join or a snapshot spends its time on. The JDK's code for
/// it is ten times slower until the optimizing compiler has reached it. Public for the simulator.
public final class NativeCrypto {
    /// TLS calls its cipher `AES/GCM/NoPadding`, and so keeps the JDK's.
    private static final String PREFERRED =
            "Signature.SHA256withECDSA:Conscrypt, KeyPairGenerator.EC:Conscrypt, Cipher.AES_256/GCM/NoPadding:Conscrypt";

    private NativeCrypto() {}

    /// Must run before the process uses any cryptography, because the JDK reads the preferences once.
    /// Conscrypt has no library for musl, so Alpine keeps the JDK's providers.
    public static void register() {
        if (Conscrypt.isAvailable()) {
            Security.setProperty("jdk.security.provider.preferred", PREFERRED);
            Security.addProvider(Conscrypt.newProvider());
        }
    }
}
