package belt.operations.applications.stack.merge;

import belt.model.ServiceMode;
import belt.model.ServiceSpec;
import belt.model.schedule.Schedule;
import belt.operations.workspace.plan.Phrase;

/// How plans describe a service.
public final class ServicePhrases {
    private ServicePhrases() {}

    public static Phrase mode(ServiceSpec spec) {
        Schedule schedule = spec.settings().schedule().value();
        if (schedule != null) {
            String cron = schedule.cron().text();
            return spec.mode().isPerNode()
                    ? Phrase.of(
                            "mode.global-cron", "a job on every node with the schedule {0}", cron)
                    : Phrase.of("mode.cron", "a job with the schedule {0}", cron);
        }
        if (spec.mode().isPerNode() && !spec.global()) {
            return Phrase.of("mode.global-job", "a job, once on every node");
        }
        if (spec.mode() instanceof ServiceMode.ReplicatedJob job) {
            return Phrase.of("mode.job", "a job, {0|run}", job.totalCompletions());
        }
        return spec.autoscale()
                .filter(_ -> !spec.global())
                .map(scale -> Phrase.of("mode.autoscaled", "{0} replicas by load", scale.range()))
                .orElseGet(() -> replicas(spec));
    }

    public static Phrase replicas(ServiceSpec spec) {
        return spec.global()
                ? Phrase.of("mode.global", "one on every node")
                : Phrase.of("mode.replicated", "{0|replica}", spec.replicas());
    }

    public static Phrase scaling(long before, long after) {
        return Phrase.of("service.scale", "replicas {0} → {1}", before, after);
    }

    public static Phrase privatePorts(ServiceSpec spec) {
        return Phrase.value(
                spec.privatePorts().stream()
                        .map(port -> Phrase.of("port.private", "{0} on its node only", port))
                        .toList());
    }
}
