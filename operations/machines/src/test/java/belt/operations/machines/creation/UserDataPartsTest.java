package belt.operations.machines.creation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class UserDataPartsTest {
    private static final String SCRIPT = "#!/bin/sh\necho belt\n";
    private static final String CONFIG = "#cloud-config\npackages: [jq]\n";

    @Test
    void eachDocumentIsAPartOfItsOwnKind() {
        assertThat(UserDataParts.of(CONFIG, SCRIPT))
                .isEqualTo(
                        """
                        Content-Type: multipart/mixed; boundary="belt-8f2d1c07"
                        MIME-Version: 1.0

                        --belt-8f2d1c07
                        Content-Type: text/cloud-config; charset="utf-8"

                        #cloud-config
                        packages: [jq]
                        --belt-8f2d1c07
                        Content-Type: text/x-shellscript; charset="utf-8"

                        #!/bin/sh
                        echo belt
                        --belt-8f2d1c07--
                        """);
    }

    @Test
    void aPartBeyondAsciiIsEncoded() {
        assertThat(UserDataParts.of(CONFIG, "#!/bin/sh\ntown=Köln\n"))
                .contains("Encoding: quoted-printable\n\n#!/bin/sh\ntown=3DK=C3=B6ln\n--belt");
    }

    @Test
    void anArchiveGoesInWholeBehindAnotherBoundary() {
        String inner = UserDataParts.of(CONFIG, SCRIPT);
        assertThat(UserDataParts.of(CONFIG, inner))
                .startsWith("Content-Type: multipart/mixed; boundary=\"belt-8f2d1c07x\"\n")
                .contains("\n--belt-8f2d1c07x\n" + inner.strip() + "\n--belt-8f2d1c07x--\n");
    }

    @Test
    void knowsWhatCloudInitDoesNotRead() {
        assertThat(UserDataParts.isReadByCloudInit(CONFIG)).isTrue();
        assertThat(UserDataParts.isReadByCloudInit(UserDataParts.of(CONFIG))).isTrue();
        assertThat(UserDataParts.isReadByCloudInit("{\"ignition\": {\"version\": \"3.3.0\"}}"))
                .isFalse();
        assertThat(UserDataParts.isReadByCloudInit("[settings.kubernetes]\n")).isFalse();
    }
}
