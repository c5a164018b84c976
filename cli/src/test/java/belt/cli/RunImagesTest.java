package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.model.image.ClusterImage;
import belt.operations.applications.stack.image.TagRecorder;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Which images `compose run` uses after an edit. The cluster cannot build, so an unwanted build fails the command.
@Tag("slow")
class RunImagesTest {
    @AutoClose private HostedCluster cluster;

    @BeforeEach
    void start() throws Exception {
        cluster = HostedCluster.startAlone();
        StoredBuilds.enable(cluster);
    }

    @Test
    void runsEditedSourcesButKeepsRunningDependenciesAndRequestedBuilds() throws Exception {

        Path app = Files.createDirectory(cluster.folder().resolve("app"));
        Files.writeString(app.resolve("Dockerfile"), "FROM scratch\nCOPY . /\n");
        Files.writeString(
                cluster.folder().resolve("compose.yaml"),
                "name: shop\nservices: {api: {build: app}, web: {build: app, depends_on: [api]}}");
        String first = StoredBuilds.store(cluster, 1);
        cluster.belt("compose up -d");
        long version = cluster.api().services().require("shop_api").version();

        Files.writeString(app.resolve("migration"), "new");
        String second = StoredBuilds.store(cluster, 2);
        assertThat(run("web")).endsWith(second);
        assertThat(cluster.api().services().require("shop_api").version()).isEqualTo(version);

        new TagRecorder(cluster.api())
                .built("shop", ClusterImage.find(image("shop_web")).orElseThrow());
        Files.writeString(app.resolve("backup.json"), "{}");
        assertThat(run("web")).endsWith(first);

        String third = StoredBuilds.store(cluster, 3);
        assertThat(run("--build web")).endsWith(third);
        assertThat(image("shop_api")).endsWith(third);
        assertThat(cluster.belt("compose images -q web").out.strip())
                .isEqualTo(image("shop_web"))
                .endsWith(first);
    }

    private String run(String arguments) {
        return image(cluster.belt("compose run -d " + arguments).out.strip());
    }

    private String image(String service) {
        return cluster.api().services().require(service).spec().image();
    }
}
