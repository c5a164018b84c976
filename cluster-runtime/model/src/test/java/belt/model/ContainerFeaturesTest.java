package belt.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ContainerFeaturesTest {
    @Test
    void onlyLaterComponentsThatAreSetAreRequired() {
        var features = new ContainerFeatures("ulimits");
        ContainerSpec old =
                ContainerSpec.builder().image("web").ulimits(List.of("nofile=1:2")).build();
        assertThat(features.supported()).startsWith("container.isolation", "container.oomScoreAdj");
        assertThat(features.requiredBy(old)).isEmpty();
        assertThat(features.requiredBy(old.change().oomScoreAdj(5).build()))
                .containsExactly("container.oomScoreAdj");
    }
}
