package belt.provider.exec;

import belt.core.json.JsonObject;
import belt.provider.Batch;
import belt.provider.CreatePlan;
import belt.provider.CreateRequest;
import belt.provider.MachineSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;

/// Parses plans of a provider, and checks them against the request.
final class Plans {
    private Plans() {}

    /// A plan. Ids and tokens of batches are belt's; key, user data and labels are those of the request.
    ///
    /// @throws ProtocolException unless every name is in exactly one batch or exists
    static CreatePlan plan(CreateRequest request, JsonObject from) {
        var existing = new HashSet<>(from.texts("existing"));
        var left = new HashSet<>(request.names());
        for (String name : existing) {
            if (!left.remove(name)) {
                throw new ProtocolException(
                        "reported that " + name + " exists, which was not requested");
            }
        }
        var batches = new ArrayList<Batch>();
        for (JsonObject each : Messages.requireObjects(from, "batches")) {
            List<String> names = each.texts("names");
            for (String name : names) {
                if (!left.remove(name)) {
                    throw new ProtocolException(
                            "planned " + name + ", which was not requested or is already planned");
                }
            }
            if (!names.isEmpty()) {
                batches.add(Batch.of(names, spec(request.spec(), each), Results.price(each)));
            }
        }
        if (!left.isEmpty()) {
            throw new ProtocolException("left " + String.join(", ", left) + " out of its plan");
        }
        return new CreatePlan(
                batches, existing, Messages.count(from, "together", 1), from.texts("notes"));
    }

    private static MachineSpec spec(MachineSpec asked, JsonObject batch) {
        if (!batch.has("spec")) {
            return asked;
        }
        JsonObject from = Messages.requireObject(batch, "spec");
        return asked.withSize(from.textOr(asked.size(), "size"))
                .withRegion(from.textOr(asked.region(), "region"))
                .withImage(from.textOr(asked.image(), "image"))
                .withResolved(from.has("resolved") ? from.textMap("resolved") : asked.resolved());
    }

    /// The plan with the ids of resources created for it.
    static CreatePlan prepared(CreatePlan plan, JsonObject from) {
        var resolved = new HashMap<String, Map<String, String>>();
        for (JsonObject each : Messages.requireObjects(from, "batches")) {
            resolved.put(Messages.requireText(each, "id"), each.textMap("resolved"));
        }
        return plan.map(batch -> {
            var all = new HashMap<>(batch.spec().resolved());
            all.putAll(resolved.getOrDefault(batch.id(), Map.of()));
            return batch.withSpec(batch.spec().withResolved(all));
        });
    }
}
