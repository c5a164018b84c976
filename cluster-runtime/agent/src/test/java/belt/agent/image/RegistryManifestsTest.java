package belt.agent.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RegistryManifestsTest {
    private static String add(Blobs blobs, String json) throws IOException {
        return blobs.add(
                new ByteArrayInputStream(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8)));
    }

    private static String manifest(Blobs blobs, String config) throws IOException {
        return add(blobs, "{'config':{'digest':'" + add(blobs, config) + "'}}");
    }

    private static String entry(String manifest, String architecture) {
        return "{'digest':'%s','platform':{'os':'linux','architecture':'%s'}}"
                .formatted(manifest, architecture);
    }

    @Test
    void acceptsOnlyThePinnedManifestForThisPlatform(@TempDir Path folder) throws IOException {
        var blobs = new Blobs(folder);
        String amd = manifest(blobs, "amd");
        String arm = manifest(blobs, "arm");
        String unrelated = manifest(blobs, "unrelated");
        String index =
                add(
                        blobs,
                        "{'manifests':[" + entry(amd, "amd64") + "," + entry(arm, "arm64") + "]}");
        var manifests = new RegistryManifests(blobs, "arm64");

        assertThat(manifests.requireConfig(index, arm)).isEqualTo(add(blobs, "arm"));
        assertThat(manifests.requireConfig(arm, arm)).isEqualTo(add(blobs, "arm"));
        assertThatThrownBy(() -> manifests.requireConfig(index, amd))
                .hasMessageContaining("for arm64");
        assertThatThrownBy(() -> manifests.requireConfig(index, unrelated))
                .isInstanceOf(IOException.class);
        assertThatThrownBy(() -> manifests.requireConfig(arm, unrelated))
                .isInstanceOf(IOException.class);
    }
}
