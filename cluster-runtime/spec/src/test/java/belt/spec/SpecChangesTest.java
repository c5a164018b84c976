package belt.spec;

import static org.assertj.core.api.Assertions.assertThat;

import belt.model.Mount;
import belt.model.Resources;
import belt.model.ServiceSpec;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class SpecChangesTest {
    private static final ServiceSpec WEB = ServiceSpec.ofImage("web", "hello");

    private static List<String> added(ServiceSpec before, ServiceSpec after) {
        return SpecChanges.between(before, after).added().stream()
                .map(each -> each.label() + ": " + String.join(" ", each.words()))
                .toList();
    }

    @Test
    void theFieldsCoverEveryComponentAndEachDifferenceIsShown() {
        for (int seed = 0; seed < 10; seed++) {
            var random = new RandomSpecs(seed);
            ServiceSpec spec = random.next(ServiceSpec.class);
            ServiceSpec other = random.next(ServiceSpec.class);
            for (ServiceField field : ServiceField.values()) {
                ServiceSpec next = field.copy(other, spec);
                boolean same =
                        ServiceDefaults.normalize(spec).equals(ServiceDefaults.normalize(next))
                                && field != ServiceField.FORCE_UPDATE;
                assertThat(SpecChanges.between(spec, next).isEmpty())
                        .as("%s, seed %d", field, seed)
                        .isEqualTo(same);
                spec = next;
            }
            assertThat(spec)
                    .as("each component needs a ServiceField, seed %d", seed)
                    .isEqualTo(other.withPorts(other.ports()));
        }
    }

    @Test
    void labelsAreTheKeysOfAComposeFile() {
        ServiceSpec after =
                WEB.withReplicas(0)
                        .changeTask(task ->
                                task.withLimits(new Resources(500_000_000, 64 << 20, 0, List.of())))
                        .changeContainer(container ->
                                container
                                        .env(List.of("A=1"))
                                        .init(false)
                                        .stopGracePeriod(Duration.ofMillis(90_500))
                                        .mounts(
                                                List.of(
                                                        Mount.of(
                                                                "volume", "data", "/data", true))));
        assertThat(added(WEB, after))
                .containsExactly(
                        "deploy.replicas: 0",
                        "deploy.resources.limits.memory: 64M",
                        "deploy.resources.limits.cpus: 0.5",
                        "environment: A=1",
                        "stop_grace_period: 1m30.5s",
                        "init: false",
                        "volumes: type=volume,source=data,target=/data,read_only=true");
    }

    @Test
    void explicitDefaultsAreNoChange() {
        assertThat(SpecChanges.between(WEB, ServiceDefaults.insert(WEB)).isEmpty()).isTrue();
    }

    @Test
    void theOrderOfACommandMatters() {
        assertThat(added(WEB.withCommand(List.of("a", "b")), WEB.withCommand(List.of("b", "a"))))
                .containsExactly("command: b a");
    }
}
