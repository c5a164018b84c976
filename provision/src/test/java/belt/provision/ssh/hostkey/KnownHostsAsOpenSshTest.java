package belt.provision.ssh.hostkey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.provision.ssh.connect.SshTarget;
import belt.provision.ssh.key.SshKeyPair;
import belt.provision.ssh.key.SshPublicKey;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Lines that are easily read otherwise than OpenSSH reads them.
class KnownHostsAsOpenSshTest {
    private static final SshTarget WEB = target("web");
    private static final SshTarget HASHED_HOST = target("192.168.1.61");
    private static final String HASH =
            "|1|F1E1KeoE/eEWhi10WpGv4OdiO6Y=|3988QV0VE8wmZL7suNrYQLITLCg=";
    private static final String RSA =
            "AAAAB3NzaC1yc2EAAAADAQABAAAAgQCfSGA9y1xRkS5fWNYFMVxMW5fQAvRhp3ZLIID1F7W+NUWJ+m7f+e5cxJiohQvQoMrPyLYGsRO67iGvu1Kc+LmNIBo5bRmHq/uVcLErw8SYDr3uXuHx4LzR1H4MXUmxmYO1ME/DRJKg5QcnOeD6MeSJ6yRLxvNUBgPCwFruPoAONQ==";

    @TempDir private Path folder;
    private final SshPublicKey one = key();
    private final SshPublicKey two = key();

    private static SshPublicKey key() {
        return SshPublicKey.parse(SshKeyPair.generate("x").publicLine()).orElseThrow();
    }

    private static SshTarget target(String host) {
        return SshTarget.of("node", host, 22, "root");
    }

    private KnownHosts known(String text) throws Exception {
        return new KnownHosts(Files.writeString(folder.resolve("known_hosts"), text));
    }

    @Test
    void aHashIsThatOfTheNameInLowerCase() throws Exception {
        KnownHosts known =
                known("|1|AAECAwQFBgcICQoLDA0ODxAREhM=|8gIOEC5UbA/51N7pfEejONkBayA= " + one + "\n");
        assertThat(known.keysOf(target("WEB"))).containsExactly(one);
    }

    @Test
    void aHashCountsOnlyAloneAndInItsExactForm() throws Exception {
        for (String names : List.of("db," + HASH, HASH + ",*", HASH + "|", HASH.replace("=", ""))) {
            assertThat(known(names + " " + one + "\n").keysOf(HASHED_HOST)).as(names).isEmpty();
        }
        assertThat(known("*,!" + HASH + " " + one + "\n").keysOf(HASHED_HOST)).containsExactly(one);
        assertThat(
                        known(
                                        "|1|AAECAwQFBgcICQoLDA0ODw==|1iwuGpgcVUYlEr4NN6o0ZSTrwL0= "
                                                + one
                                                + "\n")
                                .keysOf(WEB))
                .isEmpty();
    }

    @Test
    void anRsaKeyMayBeNamedByItsSignature() throws Exception {
        assertThat(known("web rsa-sha2-512 " + RSA + "\n").keysOf(WEB))
                .containsExactly(new SshPublicKey("ssh-rsa", RSA));
    }

    @Test
    void aCarriageReturnEndsNoLineAndANulDoes() throws Exception {
        KnownHosts known = known("#\rweb " + one + "\nweb " + two + "\0x\ndb " + one + "\n");
        assertThat(known.keysOf(WEB)).containsExactly(two);
        known.forget(List.of(target("db")));
        assertThat(known.keysOf(WEB)).containsExactly(two);
    }

    @Test
    void onlyBlanksAndTabsSeparateFields() throws Exception {
        assertThat(known("\fweb " + one + "\n").keysOf(WEB)).isEmpty();
        KnownHosts known = known("web " + one.type() + "\f" + one.base64() + "\n");
        assertThatThrownBy(() -> known.keysOf(WEB)).hasMessageEndingWith(":1: not a host key line");
    }

    @Test
    void aDamagedKeyPinsNothingAndLetsNoOtherIn() throws Exception {
        String cut = one.toString().substring(0, one.toString().length() - 4);
        String unpadded = "ssh-rsa " + RSA.replace("=", "");
        for (String damaged :
                List.of(cut, one + "AAAA", unpadded, "ssh-other AAAACXNzaC1vdGhlcgAAAAF4")) {
            KnownHosts known = known("db " + two + "\nweb " + damaged + "\n");
            assertThatThrownBy(() -> known.pinFirst(WEB, two))
                    .hasMessageEndingWith("known_hosts:2: the key of web is damaged");
            assertThat(known.keysOf(target("db"))).containsExactly(two);
            known.pin(WEB, one);
            assertThat(known.keysOf(WEB)).containsExactly(one);
        }
    }

    @Test
    void aDamagedKeyCanBeReplacedAndForgotten() throws Exception {
        String text = "web " + one + "AAAA\n";
        KnownHosts known = known(text);
        known.replace(Map.of(WEB, List.of(two)));
        assertThat(known.keysOf(WEB)).containsExactly(two);
        known(text).forget(List.of(WEB));
        assertThat(known.file()).isEmptyFile();
    }

    @Test
    void aHalfWrittenKeyIsNoneEvenIfItDecodes() throws Exception {
        assertThat(known("web " + one.type() + " " + one.base64().substring(0, 40)).keysOf(WEB))
                .isEmpty();
    }

    @Test
    void aKeyStaysRevokedWhereOpenSshOverlooksTheMarker() throws Exception {
        assertThat(known("@revoked\tweb " + one + "\n").isRevoked(WEB, one)).isTrue();
    }

    @Test
    void keysUnderHashesAndInListsGoAlongToANewAddress() throws Exception {
        KnownHosts known = known(HASH + " " + one + " note\r\nold,192.168.1.61 " + two + "\n");
        known.move(Map.of(HASHED_HOST, WEB));
        assertThat(known.file()).hasContent("web " + one + " note\nweb " + two + "\n");
    }

    @Test
    void aReplacedKeyDoesNotReturnInAFileWithCrLf() throws Exception {
        KnownHosts known = known("web " + two + " instead-of:" + one.fingerprint() + "\r\n");
        known.replace(Map.of(WEB, List.of(one)));
        assertThat(known.keysOf(WEB)).containsExactly(two);
    }
}
