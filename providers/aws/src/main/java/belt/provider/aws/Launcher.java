package belt.provider.aws;

import belt.core.BeltException;
import belt.core.ProblemCode;
import belt.provider.Batch;
import belt.provider.ProviderProblem;
import belt.provider.aws.api.AwsProblem;
import belt.provider.aws.api.Ec2Region;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.services.ec2.model.Instance;

/// Launches a batch in the first of its zones that has capacity. Thread-safe.
final class Launcher {
    private static final Logger LOG = LoggerFactory.getLogger(Launcher.class);
    private static final String NO_CAPACITY = "Server.InsufficientInstanceCapacity";

    /// A launch that EC2 aborts this often is not repeated.
    private static final int MAX_ABORTS = 3;

    private final String cluster;
    private final AwsSettings settings;
    private final Instances instances;
    private final Types types;

    /// The subnets of the instances that this command launched, by id. Older failures do not count: their cause may be fixed.
    private final Map<String, String> launched = new ConcurrentHashMap<>();

    Launcher(String cluster, AwsSettings settings, Instances instances, Types types) {
        this.cluster = cluster;
        this.settings = settings;
        this.instances = instances;
        this.types = types;
    }

    List<Instance> launch(Ec2Region region, Batch batch) throws InterruptedException {
        List<Instance> earlier = instances.ofBatch(region, batch.id());
        var attempts = new ArrayList<>(ZoneChoice.attempts(batch));
        // A repeated call must go to the zone that accepted it, even if the first zone has capacity
        // again.
        for (Batch attempt : attempts) {
            if (earlier.stream().anyMatch(each -> attempt.token().equals(each.clientToken()))) {
                return run(region, attempt);
            }
        }
        List<Instance> aborted =
                earlier.stream()
                        .filter(each -> launched.containsKey(each.instanceId()) && isAborted(each))
                        .toList();
        refuseLastingFailure(region, aborted);
        attempts.sort(
                Comparator.comparing(attempt ->
                        aborted.stream()
                                .anyMatch(each ->
                                        NO_CAPACITY.equals(each.stateReason().code())
                                                && subnet(attempt)
                                                        .equals(launched.get(each.instanceId())))));
        while (true) {
            Batch attempt = attempts.removeFirst();
            try {
                List<Instance> made = run(region, attempt);
                if (!attempt.equals(batch)
                        && batch.spec().resolved().containsKey(ZoneChoice.SPREAD)) {
                    LOG.warn(
                            "zone {} has no capacity: manager {} is in {}, possibly with another manager",
                            batch.spec().resolved().get("zone"),
                            batch.names().getFirst(),
                            subnet(attempt));
                }
                return made;
            } catch (BeltException.Unreachable e) {
                if (e.code() != AwsProblem.NO_CAPACITY) {
                    throw e;
                }
                if (attempts.isEmpty()) {
                    throw e.withDetail(
                            e.detail().orElse("")
                                    + types.alternatives(
                                                    region,
                                                    types.require(region, batch.spec().size()))
                                            .map(others -> "; " + others)
                                            .orElse(""));
                }
            }
        }
    }

    private List<Instance> run(Ec2Region region, Batch attempt) throws InterruptedException {
        List<Instance> made =
                region.callOnceKnown(
                                "RunInstances",
                                attempt.names().size(),
                                ec2 ->
                                        ec2.runInstances(
                                                Launch.of(cluster, attempt, settings).build()))
                        .instances();
        made.forEach(each -> launched.put(each.instanceId(), subnet(attempt)));
        return made;
    }

    private static String subnet(Batch batch) {
        return batch.spec().resolved().getOrDefault("subnet", "");
    }

    private static boolean isAborted(Instance instance) {
        return Instances.isGone(instance)
                && instance.stateReason() != null
                && instance.stateReason().code() != null
                && !instance.stateReason().code().equals("Client.UserInitiatedShutdown");
    }

    /// EC2 checks volume quotas and encryption keys only after it has accepted a launch.
    private static void refuseLastingFailure(Ec2Region region, List<Instance> aborted) {
        boolean repeated =
                aborted.stream().map(Instance::clientToken).distinct().count() >= MAX_ABORTS;
        for (Instance each : aborted) {
            String code = each.stateReason().code();
            if (repeated || code.startsWith("Client.")) {
                ProblemCode problem =
                        code.endsWith("LimitExceeded")
                                ? ProviderProblem.QUOTA
                                : code.startsWith("Client.")
                                        ? AwsProblem.REFUSED
                                        : AwsProblem.NO_CAPACITY;
                throw new BeltException.Refused(
                                problem,
                                "EC2 in "
                                        + region.name()
                                        + " terminated instance "
                                        + each.instanceId()
                                        + " during its launch: "
                                        + code)
                        .withDetail(String.valueOf(each.stateReason().message()));
            }
        }
    }
}
