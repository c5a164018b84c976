package belt.operations.up;

import belt.client.ResourceClient;
import belt.core.BeltException;
import belt.core.Secret;
import belt.core.yaml.YamlProblem;
import belt.model.health.AlertReceiver;
import belt.operations.access.api.Apis;
import belt.operations.up.clusterfile.AlertEntry;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.workspace.invocation.Reporter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/// The part of `belt up` for webhooks and the heartbeat.
record AlertsPart(Apis apis, Reporter out) {
    List<UpStep> steps(ClusterFile file, CurrentState now) throws InterruptedException {
        var stored = new TreeMap<String, AlertReceiver>();
        if (!now.nodes().isEmpty()) {
            ResourceClient resources = apis.recentManager().resources();
            try {
                resources
                        .list(AlertReceiver.KIND)
                        .forEach(each -> stored.put(each.name(), each.value()));
            } catch (BeltException.MissingCredentials _) {
                if (!file.alerts().isEmpty()) {
                    out.warn(
                            "alerts were not compared: that needs the role admin, or belt upgrade");
                }
                return List.of();
            }
        }
        var steps = new ArrayList<UpStep>();
        for (AlertEntry entry : file.alerts()) {
            AlertReceiver current = stored.remove(entry.name());
            Optional<Secret> url =
                    entry.variable().isEmpty()
                            ? Optional.of(entry.url())
                            : entry.variable()
                                    .flatMap(file.source().credentials())
                                    .filter(value -> !value.isEmpty())
                                    .map(String::strip)
                                    .map(Secret::of);
            if (url.isEmpty() && current != null && current.format() == entry.format()) {
                out.detail(
                        entry.variable().orElseThrow()
                                + " is not set: "
                                + entry.name()
                                + " keeps its stored URL");
                continue;
            }
            if (url.flatMap(AlertReceiver::parseUrl).isEmpty()) {
                throw new BeltException.InvalidInput(
                                YamlProblem.BAD_VALUE,
                                entry.where()
                                        + ": the variable "
                                        + entry.variable().orElseThrow()
                                        + (url.isEmpty()
                                                ? " is not set"
                                                : " is not an http:// or https:// URL"))
                        .withDetail("export it with the URL of " + entry.name());
            }
            var wanted = AlertReceiver.of(file.name(), entry.format(), url.orElseThrow());
            if (!wanted.equals(current)) {
                steps.add(
                        new UpStep.SetWebhook(
                                entry.name(), wanted, url.orElseThrow(), current != null));
            }
        }
        stored.keySet().forEach(name -> steps.add(new UpStep.RemoveWebhook(name)));
        return steps;
    }

    void store(String name, AlertReceiver receiver, Secret url) throws InterruptedException {
        apis.manager().client().resources().put(AlertReceiver.KIND, name, receiver, url);
    }

    void remove(String name) throws InterruptedException {
        apis.manager().client().resources().remove(AlertReceiver.KIND, name);
    }
}
