package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.client.JsonObject;
import belt.client.ServiceDocument;
import belt.client.ServiceField;
import belt.http.json.JsonBodies;
import belt.model.ServiceSpec;
import belt.spec.json.ServiceSpecJson;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// A field of a service's spec is known to the model, the API's reader and writer, and the operator's side alike.
class ServiceFieldsTest {
    /// A value for every field, none of them the default.
    private static final String EVERYTHING =
            """
            {"Name": "web", "Labels": {"a": "b"}, "Mode": {"Global": {}}, "UpdateConfig": {"Parallelism": 2, "FailureAction": "pause", "Order": "stop-first"},
             "RollbackConfig": {"Parallelism": 3, "FailureAction": "pause", "Order": "stop-first"},
             "EndpointSpec": {"Mode": "dnsrr", "Ports": [{"TargetPort": 80}]},
             "TaskTemplate": {"Runtime": "belt/exec", "ForceUpdate": 1, "LogDriver": {"Name": "local"}, "Networks": [{"Target": "n"}],
              "Resources": {"Limits": {"MemoryBytes": 1, "NanoCPUs": 2, "Pids": 3}, "Reservations": {"NanoCPUs": 1}},
              "RestartPolicy": {"Condition": "none"},
              "Placement": {"Constraints": ["node.role==worker"], "Preferences": [{"Spread": {"SpreadDescriptor": "node.id"}}],
               "MaxReplicas": 1, "Platforms": [{"OS": "linux"}]},
              "ContainerSpec": {"Image": "i", "Labels": {"c": "d"}, "Command": ["c"], "Args": ["a"], "Hostname": "h", "Env": ["A=1"],
               "Dir": "/d", "User": "u", "Groups": ["g"], "TTY": true, "OpenStdin": true, "ReadOnly": true, "StopSignal": "SIGINT",
               "StopGracePeriod": 1, "Init": true, "Hosts": ["10.0.0.1 h"], "Mounts": [{"Type": "tmpfs", "Target": "/t"}],
               "Secrets": [{"SecretName": "s"}], "Configs": [{"ConfigName": "c"}], "Healthcheck": {"Test": ["NONE"]},
               "DNSConfig": {"Search": ["s"]}, "Sysctls": {"a": "1"}, "CapabilityAdd": ["CAP_KILL"], "CapabilityDrop": ["ALL"],
               "Ulimits": [{"Name": "nofile", "Soft": 1, "Hard": 2}], "Isolation": "process", "OomScoreAdj": 1,
               "Privileges": {"NoNewPrivileges": true}}}}
            """;

    private static ServiceDocument document(byte[] json) throws IOException {
        return new ServiceDocument(JsonObject.parse(json));
    }

    /// As a client that knows nothing but {@link ServiceField} would send it.
    private static ServiceSpec sent() throws IOException {
        ServiceDocument sample = document(EVERYTHING.getBytes(StandardCharsets.UTF_8));
        var copy = new ServiceDocument(JsonObject.empty());
        for (ServiceField field : ServiceField.values()) {
            assertThat(sample.find(field)).as("the sample's " + field).isPresent();
            copy = copy.withFrom(sample, field);
        }
        return ServiceSpecJson.read(JsonBodies.parse(copy.json().bytes()));
    }

    @Test
    void everyComponentOfTheModelCanBeSet() throws Exception {
        ServiceSpec full = sent();
        ServiceSpec blank =
                ServiceSpecJson.read(
                        JsonBodies.parse(
                                JsonObject.empty()
                                        .put(Map.of(), ServiceField.container())
                                        .bytes()));
        differEverywhere(full, blank);
        differEverywhere(full.task(), blank.task());
        differEverywhere(full.task().placement(), blank.task().placement());
        differEverywhere(full.task().container(), blank.task().container());
    }

    private static void differEverywhere(Record full, Record blank)
            throws ReflectiveOperationException {
        for (RecordComponent component : full.getClass().getRecordComponents()) {
            if (component.getName().equals("registryAuth")) {
                continue; // it comes in a header
            }
            assertThat(component.getAccessor().invoke(full))
                    .as(
                            "%s.%s: is it in ServiceField, the sample and the reader?",
                            full.getClass().getSimpleName(), component.getName())
                    .isNotEqualTo(component.getAccessor().invoke(blank));
        }
    }

    @Test
    void everyFieldComesBack() throws Exception {
        ServiceSpec spec = sent();
        byte[] written =
                JsonBodies.bytes(json -> json.object(o -> ServiceSpecJson.members(o, spec)));
        assertThat(ServiceSpecJson.read(JsonBodies.parse(written))).isEqualTo(spec);
        ServiceDocument answer = document(written);
        assertThat(ServiceField.values())
                .allSatisfy(field -> assertThat(answer.find(field)).isPresent());
    }
}
