package belt.spec.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.json.Json;
import belt.core.json.JsonObject;
import belt.core.json.JsonReader;
import belt.model.ClusterSpec;
import belt.model.Mount;
import belt.model.NetworkSpec;
import belt.model.NodeSpec;
import belt.model.PortConfig;
import belt.model.ServiceSpec;
import belt.model.UpdateConfig;
import belt.spec.RandomSpecs;
import belt.spec.ServiceField;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SpecCodecTest {
    private static final int SEEDS = 100;
    private static final SpecCodec<ServiceSpec> CODEC = SpecCodec.SERVICE;

    private static Map<String, @Nullable Object> parse(String text) {
        return JsonReader.of(text.getBytes(StandardCharsets.UTF_8)).object();
    }

    /// Adds a member with a unique value to every object that is not a map of the user's own keys.
    private static Map<String, @Nullable Object> fromNewerManager(ServiceSpec spec) {
        return parse(
                Pattern.compile("\\{(?=\"[A-Z])")
                        .matcher(Json.compact(CODEC.encode(spec)))
                        .replaceAll(at -> "{\"Future\":" + at.start() + ","));
    }

    private static List<Long> futures(Map<?, ?> spec, String parent, String list) {
        JsonObject root = JsonObject.of(spec);
        return (root.has(parent) ? root : root.object("TaskTemplate"))
                .object(parent).objects(list).stream().map(each -> each.number("Future")).toList();
    }

    @Test
    void specsSurviveARoundTrip() {
        roundTrips(CODEC, ServiceSpec.class);
        roundTrips(SpecCodec.NETWORK, NetworkSpec.class);
        roundTrips(SpecCodec.NODE, NodeSpec.class);
        roundTrips(SpecCodec.CLUSTER, ClusterSpec.class);
    }

    private static <T> void roundTrips(SpecCodec<T> codec, Class<T> type) {
        for (int seed = 0; seed < SEEDS; seed++) {
            T spec = new RandomSpecs(seed).next(type);
            assertThat(codec.parse(parse(Json.compact(codec.encode(spec)))))
                    .as("seed %d", seed)
                    .isEqualTo(spec);
        }
    }

    @Test
    void anUpdateYieldsExactlyTheChangedSpec() {
        for (int seed = 0; seed < SEEDS; seed++) {
            var random = new RandomSpecs(seed);
            ServiceSpec before = random.next(ServiceSpec.class);
            var stored = fromNewerManager(before);
            assertThat(CODEC.update(stored, spec -> spec)).as("seed %d", seed).isEqualTo(stored);
            ServiceSpec other = random.next(ServiceSpec.class);
            for (ServiceSpec after :
                    List.of(
                            other,
                            ServiceSpec.ofImage("web", "hello"),
                            random.next(ServiceField.class).copy(other, before))) {
                assertThat(CODEC.parse(CODEC.update(stored, _ -> after)))
                        .as("seed %d", seed)
                        .isEqualTo(after);
            }
        }
    }

    @Test
    void anUpdateKeepsUnknownMembersAtEveryDepth() {
        for (int seed = 0; seed < SEEDS; seed++) {
            ServiceSpec before = new RandomSpecs(seed).next(ServiceSpec.class);
            var stored = fromNewerManager(before);
            var updated =
                    CODEC.update(
                            stored,
                            spec -> spec.changeContainer(container -> container.image("other")));
            assertThat(Json.compact(updated))
                    .as("seed %d", seed)
                    .isEqualTo(
                            Json.compact(stored)
                                    .replace(Json.compact(before.image()), "\"other\""));
        }
    }

    @Test
    void unknownMembersFollowElementsThatAreChangedAndMoved() {
        for (int seed = 0; seed < SEEDS; seed++) {
            ServiceSpec before = new RandomSpecs(seed).next(ServiceSpec.class);
            var stored = fromNewerManager(before);
            List<Mount> mounts =
                    Stream.concat(
                                    Stream.of(Mount.of("tmpfs", "", "/new", false)),
                                    before.container().mounts().stream()
                                            .skip(1)
                                            .map(mount -> mount.withSource("other")))
                            .toList();
            List<PortConfig> ports =
                    before.ports().reversed().stream().map(port -> port.withPublished(0)).toList();
            var updated =
                    CODEC.update(
                            stored,
                            spec ->
                                    spec.withPorts(ports)
                                            .changeContainer(
                                                    container -> container.mounts(mounts)));
            assertThat(futures(updated, "EndpointSpec", "Ports"))
                    .as("seed %d", seed)
                    .hasSameSizeAs(ports)
                    .doesNotContain(0L)
                    .isEqualTo(futures(stored, "EndpointSpec", "Ports").reversed());
            assertThat(futures(updated, "ContainerSpec", "Mounts"))
                    .as("seed %d", seed)
                    .isEqualTo(
                            Stream.concat(
                                            Stream.of(0L),
                                            futures(stored, "ContainerSpec", "Mounts").stream()
                                                    .skip(1))
                                    .toList());
        }
    }

    @Test
    void unknownValuesAreKeptInResponsesAndRejectedInRequests() {
        String text =
                """
                {"Name":"web","Mode":{"Elastic":{}},"UpdateConfig":{"Order":"canary","FailureAction":"page","Parallelism":7},
                 "EndpointSpec":{"Mode":"anycast","Ports":[{"Protocol":"quic","TargetPort":80,"PublishMode":"edge"}]},
                 "TaskTemplate":{"Runtime":"wasm","RestartPolicy":{"Condition":"daily"},
                  "ContainerSpec":{"Mounts":[{"Type":"s3"}],"Privileges":{"Seccomp":{"Mode":"learn"}}}}}
                """;
        assertThat(
                        CODEC.update(
                                parse(text),
                                spec ->
                                        spec.withUpdate(
                                                new UpdateConfig(
                                                        9, Duration.ZERO, null, null, 0, null))))
                .isEqualTo(parse(text.replace('7', '9')));
        assertThatThrownBy(() -> CODEC.parse(parse(text))).hasMessageContaining("unknown runtime");
    }
}
