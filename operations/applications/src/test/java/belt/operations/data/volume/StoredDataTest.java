package belt.operations.data.volume;

import static org.assertj.core.api.Assertions.assertThat;

import belt.client.NodeSummary;
import belt.model.LocalVolume;
import belt.model.NodeVolumes;
import belt.operations.Summaries;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StoredDataTest {
    @Test
    void aVolumeIsNotListedAgainByThePathFromWhichItIsMounted() {
        NodeSummary node = Summaries.node("web1").build();
        var report =
                new NodeVolumes(
                        List.of(new LocalVolume("files", false, null, false)),
                        List.of(),
                        List.of(
                                "/srv/uploads",
                                "/var/lib/docker/belt-adopted/files",
                                "/var/lib/docker/belt-adopted/files-old",
                                "/var/lib/docker/belt-adopted/files/images",
                                "/var/lib/docker/volumes/files/_data/content"));
        assertThat(
                        StoredData.list(
                                List.of(),
                                Map.of(node.id(), report),
                                List.of(node),
                                List.of(),
                                List.of()))
                .extracting(StoredData::name)
                .containsExactly("files", "/srv/uploads", "/var/lib/docker/belt-adopted/files-old");
    }
}
