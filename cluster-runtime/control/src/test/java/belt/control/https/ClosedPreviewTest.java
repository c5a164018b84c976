package belt.control.https;

import static org.assertj.core.api.Assertions.assertThat;

import belt.control.project.PreviewCluster;
import belt.core.StackLabel;
import belt.model.FileKind;
import belt.model.Network;
import belt.model.NetworkSpec;
import belt.model.project.Confinement;
import belt.model.state.ProjectPreview;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class ClosedPreviewTest {
    @Test
    void theProxyReachesAClosedPreviewButAcceptsNoConnectionFromIt() {
        var world = new RoutedCluster();
        ProjectPreview preview = PreviewCluster.ready("pr", world.cluster.clock.instant());
        world.put(ProjectPreview.KIND, "pr", preview);
        Network network =
                world.networks.create(
                        Objects.requireNonNull(
                                Confinement.of(preview.request())
                                        .confine(NetworkSpec.overlay("pr_default"))
                                        .spec()));
        world.file(FileKind.SECRET, "staff", "ada:$6$salt$" + "a".repeat(86));
        world.services.create(RoutedCluster.routed("web", "front", "route.1.host=shop.test"));
        world.services.create(
                RoutedCluster.routed(
                                "pr_web",
                                "pr_default",
                                "route.1.host=pr.shop.test",
                                "route.1.basic_auth=staff")
                        .withLabel(StackLabel.NAME, "pr")
                        .changeContainer(
                                container -> container.capabilityDrop(List.of("NET_RAW"))));
        world.keepProxy();

        assertThat(world.proxy().spec().task().networks())
                .anyMatch(each -> each.target().equals(network.id()));
        assertThat(world.configuration().lines().filter(line -> line.contains("connection reject")))
                .containsExactly(
                        "    tcp-request connection reject if { src %s }"
                                .formatted(network.subnets().getFirst().range()),
                        "    tcp-request connection reject if { src fe80::/10 }");
    }
}
