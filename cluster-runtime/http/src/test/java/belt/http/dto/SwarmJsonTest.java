package belt.http.dto;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.Secret;
import belt.core.codec.RecordCodec;
import belt.http.json.JsonBodies;
import belt.model.Cluster;
import belt.model.ClusterSpec;
import belt.model.NodeDescription.TlsInfo;
import belt.model.RootRotation;
import belt.pki.ClusterCa;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;

class SwarmJsonTest {
    private static String json(Cluster cluster) {
        byte[] bytes =
                JsonBodies.bytes(json -> json.object(o -> SwarmJson.members(o, cluster, false)));
        return new String(bytes, StandardCharsets.UTF_8);
    }

    /// The docker CLI compares each node with these values to count how many have followed.
    @Test
    void aRotationShowsTheFormerRootWithTheNewIssuer() {
        ClusterCa former = ClusterCa.create(InstantSource.system());
        ClusterCa next = ClusterCa.create(InstantSource.system());
        var rotation = new RootRotation(next.rootPem(), next.keyPem(), former.crossSign(next));
        Cluster rotating =
                RecordCodec.of(Cluster.class)
                        .decode(new byte[0])
                        .withSpec(ClusterSpec.DEFAULT)
                        .rotated(
                                new RootRotation(former.rootPem(), former.keyPem(), ""),
                                Secret.of(""),
                                Secret.of(""))
                        .withRotation(rotation);
        TlsInfo during = TlsInfo.of(former.rootPem(), next.root());

        assertThat(json(rotating))
                .contains("\"RootRotationInProgress\":true")
                .contains("\"TrustRoot\":\"" + former.rootPem().replace("\n", "\\n") + "\"")
                .contains("\"CertIssuerPublicKey\":\"" + during.issuerPublicKey() + "\"");
        Cluster after = rotating.rotated(rotation, Secret.of(""), Secret.of(""));
        assertThat(json(after))
                .contains("\"RootRotationInProgress\":false")
                .contains("\"TrustRoot\":\"" + next.rootPem().replace("\n", "\\n") + "\"")
                .contains("\"CertIssuerPublicKey\":\"" + during.issuerPublicKey() + "\"");
    }
}
