package belt.cli.command.resource;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.Spec;
import belt.cli.command.service.Inspection;
import belt.client.ServiceResource;
import belt.core.json.JsonObject;
import belt.operations.applications.service.ResourceKind;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;

/// `belt secret inspect`, `belt config inspect` and `belt network inspect`.

final class ResourceInspect implements Command {
    private final Inspection inspection = new Inspection();
    private final ResourceKind kind;

    ResourceInspect(ResourceKind kind) {
        this.kind = kind;
    }

    @Override
    public Spec spec() {
        String name = kind.word() + " inspect";
        String summary =
                "Show detailed information about "
                        + kind.word()
                        + "s"
                        + (kind == ResourceKind.SECRET ? ", excluding their content" : "");
        return inspection.addTo(
                Spec.of(Spec.Group.SERVICES, name, summary)
                        .arguments("NAME…")
                        .example("belt " + name + " shop", "print JSON")
                        .example(
                                "belt " + name + " --pretty shop", "print a human-readable summary")
                        .unrecorded());
    }

    @Override
    public int run(Call call) throws InterruptedException {
        List<ServiceResource> all = kind.list(call.apis().manager().client());
        var named = new LinkedHashMap<JsonObject, ServiceResource>();
        call.arguments().stream()
                .map(word -> kind.require(all, word))
                .forEach(each -> named.put(each.document(), each));
        inspection.print(
                call,
                kind.word(),
                List.copyOf(named.keySet()),
                document -> pretty(Objects.requireNonNull(named.get(document))));
        return Exit.DONE;
    }

    private static List<String> pretty(ServiceResource resource) {
        var lines =
                new ArrayList<>(List.of("ID:\t\t" + resource.id(), "Name:\t\t" + resource.name()));
        if (!resource.labels().isEmpty()) {
            lines.add("Labels:");
            new TreeMap<>(resource.labels())
                    .forEach((key, value) -> lines.add(" " + key + "=" + value));
        }
        resource.document()
                .objects("IPAM", "Config")
                .forEach(pool -> lines.add("Subnet:\t\t" + pool.text("Subnet")));
        String data = resource.document().text("Spec", "Data");
        if (!data.isEmpty()) {
            lines.add("Data:");
            new String(Base64.getDecoder().decode(data), StandardCharsets.UTF_8)
                    .lines()
                    .forEach(lines::add);
        }
        return lines;
    }
}
