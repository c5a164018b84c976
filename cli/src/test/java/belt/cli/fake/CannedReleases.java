package belt.cli.fake;

import belt.core.StackLabel;
import belt.core.json.JsonObject;
import belt.model.ServiceSpec;
import belt.model.state.Release;
import belt.model.state.StackReleases;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The releases of {@link CannedApi}. The stack `old` starts with one.
final class CannedReleases {
    static final String PATH = "/belt/v1/resources/" + StackReleases.KIND.name();

    private final Map<String, String> payloads = new TreeMap<>();

    CannedReleases() {
        ServiceSpec web = ServiceSpec.ofImage("web", "hello:0").withLabel(StackLabel.NAME, "old");
        var release = Release.of(List.of(web)).withReplacedBy("d1");
        var releases =
                new StackReleases(List.of(release), "d1", true, List.of(), List.of(), List.of());
        payloads.put(
                "old",
                Base64.getEncoder()
                        .encodeToString(
                                StackReleases.KIND.encode("old", releases).payload().toArray()));
    }

    synchronized String respond(String method, String path, byte[] body) throws IOException {
        String name = path.substring(path.lastIndexOf('/') + 1);
        if (method.equals("PUT")) {
            payloads.put(name, JsonObject.parse(body).text("Payload"));
        } else if (method.equals("DELETE")) {
            payloads.remove(name);
        }
        return payloads.entrySet().stream()
                .map(each ->
                        """
                        {"Name":"%s","Version":1,"CreatedAt":"2026-05-04T10:00:00Z","UpdatedAt":"2026-05-04T10:00:00Z","Payload":"%s"}
                        """
                                .formatted(each.getKey(), each.getValue()))
                .collect(Collectors.joining(",", "[", "]"));
    }
}
