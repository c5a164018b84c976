package belt.provider.aws.testkit;

import belt.core.json.JsonReader;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;

/// GetServiceQuota of the Service Quotas API, for the vCPUs of standard instances.
final class QuotaActions {
    private static final Set<String> CODES = Set.of("L-1216C47A", "L-34B43A08");

    private QuotaActions() {}

    static void serve(HttpExchange exchange, String body, Map<String, String> keys, Faults faults)
            throws IOException {
        var headers = exchange.getRequestHeaders();
        try {
            Signature.require(headers, "servicequotas", keys, faults.sessionExpired());
        } catch (Ec2Failure _) {
            refuse(exchange, "UnrecognizedClientException");
            return;
        }
        if (!"ServiceQuotasV20190624.GetServiceQuota".equals(headers.getFirst("X-Amz-Target"))
                || !"application/x-amz-json-1.1".equals(headers.getFirst("Content-Type"))) {
            refuse(exchange, "UnknownOperationException");
        } else if (!faults.allows("servicequotas:GetServiceQuota")) {
            refuse(exchange, "AccessDeniedException");
        } else if (JsonReader.parse(body) instanceof Map<?, ?> request
                && "ec2".equals(request.get("ServiceCode"))
                && CODES.contains(String.valueOf(request.get("QuotaCode")))) {
            send(exchange, 200, "{\"Quota\":{\"Value\":" + faults.vcpus() + ".0}}");
        } else {
            refuse(exchange, "NoSuchResourceException");
        }
    }

    private static void refuse(HttpExchange exchange, String type) throws IOException {
        send(exchange, 400, "{\"__type\":\"" + type + "\"}");
    }

    private static void send(HttpExchange exchange, int status, String json) throws IOException {
        byte[] bytes = json.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "application/x-amz-json-1.1");
        exchange.sendResponseHeaders(status, bytes.length);
        exchange.getResponseBody().write(bytes);
    }
}
