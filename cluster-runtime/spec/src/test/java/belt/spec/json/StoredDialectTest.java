package belt.spec.json;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.codec.RecordCodec;
import belt.model.Dialect;
import belt.model.ServiceMode;
import belt.model.ServiceSpec;
import belt.model.TaskOption;
import belt.model.TaskSpec;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StoredDialectTest {
    /// The components that version 0.3.0 stores.
    record ReleasedSpec(String name, Map<String, String> labels, TaskSpec task, ServiceMode mode) {}

    private static final RecordCodec<ServiceSpec> STORE = RecordCodec.of(ServiceSpec.class);
    private static final ServiceSpec PLAIN = ServiceSpec.ofImage("web", "hello").withEndpoint(null);
    private static final ServiceSpec PROJECT =
            TaskOption.KEEP_UNHEALTHY.addTo(PLAIN).withDialect(Dialect.COMPOSE);

    @Test
    void releasedSpecsEqualThoseOfANewDeployment() {
        for (ServiceSpec spec : List.of(PLAIN, PROJECT)) {
            var released = new ReleasedSpec(spec.name(), spec.labels(), spec.task(), spec.mode());
            assertThat(STORE.decode(RecordCodec.of(ReleasedSpec.class).encode(released)))
                    .isEqualTo(spec);
            var json = new HashMap<>(SpecCodec.SERVICE.encode(spec));
            json.remove("Dialect");
            assertThat(SpecCodec.SERVICE.decode(json)).isEqualTo(spec);
            assertThat(SpecCodec.planInput(spec))
                    .isEqualTo(
                            SpecCodec.SERVICE.toJson(spec).replace(",\"Dialect\":\"compose\"", ""));
        }
    }

    @Test
    void theDialectIsIndependentOfTheHealthOption() {
        for (Dialect dialect : Dialect.values()) {
            for (TaskSpec task : List.of(PLAIN.task(), PROJECT.task())) {
                ServiceSpec spec = PLAIN.withDialect(dialect).withTask(task);
                assertThat(STORE.decode(STORE.encode(spec)).dialect()).isEqualTo(dialect);
                assertThat(SpecCodec.SERVICE.parse(SpecCodec.SERVICE.encode(spec)).dialect())
                        .isEqualTo(dialect);
            }
        }
    }
}
