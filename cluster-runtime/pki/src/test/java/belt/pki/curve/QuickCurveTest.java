package belt.pki.curve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.Security;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.ECPublicKeySpec;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The JDK is the judge.
class QuickCurveTest {
    private static final String ECDSA = "SHA256withECDSA";
    private static final String JDK = "SunEC";

    @BeforeAll
    static void register() {
        QuickCurve.register();
    }

    @AfterAll
    static void unregister() {
        Security.removeProvider(QuickCurve.NAME);
    }

    private static KeyPair pair(String provider) throws GeneralSecurityException {
        var generator = KeyPairGenerator.getInstance("EC", provider);
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        return generator.generateKeyPair();
    }

    private static byte[] sign(Signature with, KeyPair pair, byte[] text)
            throws GeneralSecurityException {
        with.initSign(pair.getPrivate());
        with.update(text);
        return with.sign();
    }

    private static boolean verify(String provider, PublicKey key, byte[] text, byte[] signature)
            throws GeneralSecurityException {
        var with = Signature.getInstance(ECDSA, provider);
        with.initVerify(key);
        with.update(text);
        return with.verify(signature);
    }

    @ParameterizedTest
    @CsvSource({"BeltP256, SunEC", "SunEC, BeltP256"})
    void eachAcceptsTheOthersSignaturesAndNoOthers(String signer, String verifier)
            throws GeneralSecurityException {
        var random = new Random(1);
        PublicKey stranger = pair(JDK).getPublic();
        for (int i = 0; i < 10; i++) {
            KeyPair pair = pair(signer);
            byte[] text = new byte[1 + random.nextInt(300)];
            random.nextBytes(text);
            byte[] signature = sign(Signature.getInstance(ECDSA, signer), pair, text);

            assertThat(verify(verifier, pair.getPublic(), text, signature)).isTrue();
            assertThat(verify(verifier, stranger, text, signature)).isFalse();
            text[random.nextInt(text.length)] ^= 1;
            assertThat(verify(verifier, pair.getPublic(), text, signature)).isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "00", "3006020100020100", "3006020101020100", "30060201ff0201ff"})
    void aSignatureOfZerosOrOfAnotherFormIsWrong(String hex) throws GeneralSecurityException {
        assertThat(
                        verify(
                                QuickCurve.NAME,
                                pair(JDK).getPublic(),
                                new byte[1],
                                HexFormat.of().parseHex(hex)))
                .isFalse();
    }

    @Test
    void aPointBesideTheCurveIsNoKey() throws GeneralSecurityException {
        PublicKey key =
                KeyFactory.getInstance("EC")
                        .generatePublic(
                                new ECPublicKeySpec(
                                        new ECPoint(BigInteger.ONE, BigInteger.TWO), P256.SPEC));

        assertThatThrownBy(() -> Signature.getInstance(ECDSA, QuickCurve.NAME).initVerify(key))
                .isInstanceOf(InvalidKeyException.class);
    }

    @Test
    void keysAreStoredAsTheJdkStoresThem() throws GeneralSecurityException {
        KeyPair ours = pair(QuickCurve.NAME);
        KeyPair theirs = pair(JDK);

        assertThat(ours.getPrivate().getEncoded()).hasSameSizeAs(theirs.getPrivate().getEncoded());
        assertThat(ours.getPublic().getEncoded())
                .startsWith(Arrays.copyOf(theirs.getPublic().getEncoded(), 27));
        assertThat(ours.getPublic()).isNotEqualTo(pair(QuickCurve.NAME).getPublic());
    }

    @ParameterizedTest
    @CsvSource({"secp256r1, BeltP256", "secp384r1, SunEC"})
    void onlyItsOwnCurveComesToIt(String curve, String provider) throws GeneralSecurityException {
        var generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec(curve));
        KeyPair pair = generator.generateKeyPair();
        var with = Signature.getInstance(ECDSA);

        assertThat(verify(JDK, pair.getPublic(), new byte[1], sign(with, pair, new byte[1])))
                .isTrue();
        assertThat(generator.getProvider().getName()).isEqualTo(provider);
        assertThat(with.getProvider().getName()).isEqualTo(provider);
    }

    @Test
    void aKeyOfSoManyBitsIsTheJdks() throws GeneralSecurityException {
        var generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(384);

        assertThat(
                        ((ECPublicKey) generator.generateKeyPair().getPublic())
                                .getParams()
                                .getOrder()
                                .bitLength())
                .isEqualTo(384);
    }
}
