package belt.provider.aws;

import belt.core.BeltException;
import belt.provider.Batch;
import belt.provider.CreatePlan;
import belt.provider.MachineSpec;
import belt.provider.ProviderContext;
import belt.provider.aws.api.AwsProblem;
import belt.provider.aws.api.Ec2Failures;
import belt.provider.aws.api.Ec2Region;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.services.ec2.model.Instance;

/// Creates what a plan's machines need, once per region and VPC: the default VPC if requested, the security groups, the
/// key. Existing resources are reused, so all of it can be repeated.
final class Preparation {
    private final ProviderContext context;
    private final AwsSettings settings;
    private final Ec2Regions regions;
    private final SecurityGroups groups;
    private final Map<String, ZoneChoice> made = new HashMap<>();
    private final Map<String, Map<String, String>> ids = new HashMap<>();

    Preparation(
            ProviderContext context,
            AwsSettings settings,
            Ec2Regions regions,
            SecurityGroups groups) {
        this.context = context;
        this.settings = settings;
        this.regions = regions;
        this.groups = groups;
    }

    CreatePlan run(CreatePlan plan) throws InterruptedException {
        var checked = new HashSet<String>();
        for (Batch batch : plan.batches()) {
            MachineSpec spec = batch.spec();
            if (!spec.resolved().getOrDefault("vpc", "").isEmpty() && checked.add(spec.region())) {
                tryDry(regions.of(spec.region()), spec);
            }
        }
        var batches = new ArrayList<Batch>();

        for (Batch batch : plan.batches()) {
            MachineSpec spec = batch.spec();
            Ec2Region region = regions.of(spec.region());
            var resolved = new LinkedHashMap<>(spec.resolved());
            if (resolved.getOrDefault("vpc", "").isEmpty()) {
                resolved.putAll(zones(region, spec.size()).assign(batch).spec().resolved());
            }
            resolved.putAll(ids(region, resolved.getOrDefault("vpc", ""), spec.sshPublicKey()));
            batches.add(batch.withSpec(spec.withResolved(resolved)));
        }
        return new CreatePlan(batches, plan.existing(), plan.together(), plan.notes());
    }

    private ZoneChoice zones(Ec2Region region, String type) throws InterruptedException {
        ZoneChoice zones = made.get(region.name() + " " + type);
        if (zones == null) {
            zones =
                    new ZoneChoice(
                            new Network(settings, Offerings.of(region, type)).make(region),
                            settings,
                            List.of());
            made.put(region.name() + " " + type, zones);
        }
        return zones;
    }

    private Map<String, String> ids(Ec2Region region, String vpc, String publicKey)
            throws InterruptedException {
        String where = region.name() + " " + vpc;
        Map<String, String> found = ids.get(where);
        if (found == null) {
            found = new HashMap<>();
            found.put("groups", String.join(" ", groups.ensure(region, vpc)));
            var key = new Keys(context.cluster(), settings).ensure(region, publicKey);
            if (key.isPresent()) {
                found.put("key", key.get());
            }
            ids.put(where, found);
        }
        return found;
    }

    /// Checks by a dry run whether EC2 would accept the call: permissions and parameters are checked before anything is
    /// created. A compatible cloud without dry runs creates a machine, which is removed at once, so a plan must not do this.
    private void tryDry(Ec2Region region, MachineSpec spec) throws InterruptedException {
        Batch one = Batch.of(List.of("dry-run"), spec, null);
        try {
            List<String> made =
                    region
                            .call(
                                    "RunInstances",
                                    ec2 ->
                                            ec2.runInstances(
                                                    Launch.of(context.cluster(), one, settings)
                                                            .dryRun(true)
                                                            .build()))
                            .instances()
                            .stream()
                            .map(Instance::instanceId)
                            .toList();
            if (!made.isEmpty()) {
                region.callOnceKnown(
                        "TerminateInstances",
                        made.size(),
                        ec2 -> ec2.terminateInstances(each -> each.instanceIds(made)));
            }
        } catch (BeltException.InvalidInput e) {
            if (!Ec2Failures.isDryRunPassed(e)) {
                throw e;
            }
        } catch (BeltException.Unreachable e) {
            // The launch tries the other zones.
            if (e.code() != AwsProblem.NO_CAPACITY) {
                throw e;
            }
        }
    }
}
