package belt.operations.applications.relocation;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.json.JsonObject;
import belt.model.placement.LocalMount;
import belt.spec.json.TaskSpecJson;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LocalMountTest {
    private static JsonObject mount(String type, String source) {
        return JsonObject.empty().put(type, "Type").put(source, "Source");
    }

    private static JsonObject volume(String driver, String fileSystem) {
        return mount("volume", "data")
                .put(
                        Map.of("Name", driver, "Options", Map.of("type", fileSystem)),
                        "VolumeOptions",
                        "DriverConfig");
    }

    private static List<LocalMount> local(JsonObject... mounts) {
        return LocalMount.in(
                TaskSpecJson.read(
                        JsonObject.of(
                                JsonObject.empty()
                                        .put(List.of(mounts), "ContainerSpec", "Mounts")
                                        .members())));
    }

    @Test
    void namedVolumesAndWritableFoldersStay() {
        assertThat(
                        local(
                                mount("volume", "data").put(true, "ReadOnly"),
                                volume("local", "ext4"),
                                volume("local-persist", ""),
                                mount("bind", "/srv/db"),
                                mount("bind", "/runtime")))
                .hasSize(5);
    }

    @Test
    void whatIsSharedOrKeepsNothingDoesNot() {
        assertThat(
                        local(
                                mount("volume", ""),
                                mount("tmpfs", ""),
                                volume("local", "nfs"),
                                volume("rexray/ebs", ""),
                                mount("bind", "/var/run/docker.sock"),
                                mount("bind", "/srv/www").put(true, "ReadOnly")))
                .isEmpty();
    }

    @Test
    void aTemplateIsFilled() {
        assertThat(new LocalMount("volume", "db-{{ .Task.Slot }}").with(".Task.Slot", "2").text())
                .isEqualTo("volume db-2");
    }
}
