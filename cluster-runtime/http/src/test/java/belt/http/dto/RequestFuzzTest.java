package belt.http.dto;

import belt.core.testkit.Fuzz;
import belt.http.json.JsonBodies;
import belt.spec.ApiError;
import belt.spec.check.ServiceCheck;
import belt.spec.json.ServiceSpecJson;
import java.util.List;
import org.junit.jupiter.api.Test;

class RequestFuzzTest {
    private static final String SERVICE =
            """
            {"Name": "web", "Labels": {"a": "b"}, "Mode": {"Replicated": {"Replicas": 3}},
             "TaskTemplate": {"ContainerSpec": {"Image": "nginx", "Args": ["x"], "Mounts":
               [{"Type": "volume", "Source": "v", "Target": "/v"}], "StopGracePeriod": 1000000000},
               "Resources": {"Limits": {"NanoCPUs": 1000000000, "MemoryBytes": 104857600}},
               "RestartPolicy": {"Condition": "any", "Delay": 5000000000, "MaxAttempts": 2},
               "Placement": {"Constraints": ["node.role==worker"]}, "Networks": [{"Target": "n"}]},
             "UpdateConfig": {"Parallelism": 1, "FailureAction": "pause", "Order": "stop-first"},
             "EndpointSpec": {"Mode": "vip", "Ports": [{"TargetPort": 80, "PublishedPort": 8080}]}}
            """;

    @Test
    void services() throws Exception {
        Fuzz.texts(
                        List.of(SERVICE),
                        List.of("null", "{}", "[]", "-1", "9223372036854775807", "\"\"", "1e400"),
                        ApiError.class)
                .decode(body -> ServiceCheck.check(ServiceSpecJson.read(JsonBodies.parse(body))));
    }
}
