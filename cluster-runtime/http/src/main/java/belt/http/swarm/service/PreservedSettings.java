package belt.http.swarm.service;

import belt.core.StackLabel;
import belt.core.json.JsonObject;
import belt.http.server.ApiVersion;
import belt.http.server.Exchange;
import belt.model.ContainerFeatures;
import belt.model.ContainerSpec;
import belt.model.Dialect;
import belt.model.Privileges;
import belt.model.ServiceMode;
import belt.model.ServiceSettings;
import belt.model.ServiceSpec;
import belt.model.TaskOption;
import belt.model.route.Acme;
import belt.model.route.Route;
import belt.model.scale.Autoscale;
import belt.model.schedule.Schedule;
import belt.spec.json.EchoMarkers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A service update, completed with the settings of belt that its client has not seen; see {@link EchoMarkers}.
///
/// @param warnings tell the client what was kept
record PreservedSettings(ServiceSpec spec, List<String> warnings) {
    /// A setting that consists of several labels. An update that has its defining label replaces all of them.
    private record Compound(Pattern labels, Pattern defining) {
        Compound(String prefix, String definingSuffix) {
            this(Pattern.compile(prefix + ".*"), Pattern.compile(prefix + definingSuffix));
        }
    }

    /// `x-belt` numbers its routes, and the same file may add named ones as labels.
    private static final List<Compound> COMPOUNDS =
            List.of(
                    new Compound(Pattern.quote(Route.PREFIX) + "[0-9]+\\.", "host"),
                    new Compound(Pattern.quote(Route.PREFIX) + "(?![0-9]+\\.)", ".*\\.host"),
                    new Compound(Pattern.quote(Acme.PREFIX), "directory"),
                    new Compound(Pattern.quote(Autoscale.PREFIX), "max"),
                    new Compound(Pattern.quote(Schedule.CRON), ""));

    /// @param body the request from which `sent` was read
    static PreservedSettings of(
            Exchange exchange, JsonObject body, ServiceSpec stored, ServiceSpec sent) {
        JsonObject task = body.object("TaskTemplate");
        JsonObject container = task.object("ContainerSpec");
        ServiceSpec spec =
                body.flag(EchoMarkers.MEMBER) || container.flag(EchoMarkers.MEMBER)
                        ? sent
                        : sent.withTask(
                                sent.task()
                                        .withContainer(
                                                container(
                                                        exchange.version(),
                                                        container,
                                                        stored.container(),
                                                        sent.container())));
        if (!body.has("Dialect")
                && !spec.container().taskOptions().equals(sent.container().taskOptions())) {
            // The dialect is preserved together with the task options that implement it.
            spec = spec.withDialect(stored.dialect());
        } else if (TaskOption.KEEP_UNHEALTHY.isSet(stored.container())
                && !TaskOption.KEEP_UNHEALTHY.isSet(spec.container())) {
            // A client that edits the inspected spec sends the old dialect back.
            spec = spec.withDialect(Dialect.STACK);
        }
        if (EchoMarkers.hasCompleteLabels(body)) {
            return new PreservedSettings(spec, List.of());
        }
        spec = spec.withSettings(settings(body, stored, sent));
        var warnings = new ArrayList<>(warnings(spec, sent));
        if (stored.schedule().isPresent()
                && !sent.settings().schedule().isGiven()
                && sent.replicated()) {
            spec = asImpliedJob(spec, stored, task.has("RestartPolicy"));
        }
        if (resetsAutoscaledReplicas(stored, sent)) {
            spec = spec.withMode(stored.mode());
            warnings.add(
                    "kept the autoscaled replica count %d; to change it, run docker service scale %s=%d"
                            .formatted(stored.replicas(), spec.name(), sent.replicas()));
        }
        return new PreservedSettings(spec, warnings);
    }

    private static ServiceSettings settings(JsonObject body, ServiceSpec stored, ServiceSpec sent) {
        var kept = new HashMap<>(stored.labels());
        for (Compound compound : COMPOUNDS) {
            if (sent.labels().keySet().stream().anyMatch(compound.defining().asMatchPredicate())) {
                kept.keySet().removeIf(compound.labels().asMatchPredicate());
            }
        }
        var merged = new ServiceSettings(EchoMarkers.afterUpdate(body, kept, sent.labels()));
        // A file that lists some claims as a label does not list those that belt added.
        var volumes = new LinkedHashSet<>(stored.claims().volumes());
        volumes.addAll(sent.claims().volumes());
        return merged.claims().volumes().containsAll(volumes)
                ? merged
                : merged.withClaims(merged.claims().withVolumes(volumes));
    }

    /// The count in a stack file is only the initial one, and so is that of a client that is unaware of the scaling.
    private static boolean resetsAutoscaledReplicas(ServiceSpec stored, ServiceSpec sent) {
        return stored.autoscale().isPresent()
                && (sent.autoscale().isEmpty() || sent.labels().containsKey(StackLabel.NAME))
                && stored.replicas() > 0
                && sent.replicas() > 0
                && stored.replicas() != sent.replicas();
    }

    /// Keeps the members that Docker's API lacks, unless the request names them.
    private static ContainerSpec container(
            ApiVersion version, JsonObject body, ContainerSpec stored, ContainerSpec sent) {
        ContainerSpec spec =
                ContainerFeatures.CURRENT.restore(
                        stored,
                        sent,
                        name ->
                                !body.has(
                                        Character.toUpperCase(name.charAt(0)) + name.substring(1)));
        // Before API 1.44, the SELinux context was the only security option.
        if (!version.before(44)
                || Stream.of("NoNewPrivileges", "Seccomp", "AppArmor")
                        .anyMatch(body.object("Privileges")::has)) {
            return spec;
        }
        Privileges kept = stored.privileges();
        return spec.change()
                .privileges(
                        new Privileges(
                                kept.noNewPrivileges(),
                                kept.seccomp(),
                                kept.seccompProfile(),
                                kept.appArmor(),
                                sent.privileges().selinux()))
                .build();
    }

    /// `x-belt.schedule` turns a service without a mode into a job that is not restarted and has no rolling updates.
    private static ServiceSpec asImpliedJob(
            ServiceSpec spec, ServiceSpec stored, boolean hasRestartPolicy) {
        ServiceMode mode =
                stored.mode().isPerNode()
                        ? stored.mode()
                        : new ServiceMode.ReplicatedJob(spec.replicas(), spec.replicas());
        ServiceSpec job =
                spec.withMode(spec.labels().containsKey(StackLabel.NAME) ? mode : stored.mode())
                        .withUpdate(stored.update())
                        .withRollback(stored.rollback());
        return hasRestartPolicy
                ? job
                : job.withTask(job.task().withRestart(stored.task().restart()));
    }

    private static List<String> warnings(ServiceSpec spec, ServiceSpec sent) {
        String kept =
                spec.labels().entrySet().stream()
                        .filter(label ->
                                !label.getValue().equals(sent.labels().get(label.getKey())))
                        .map(Map.Entry::getKey)
                        .sorted()
                        .collect(Collectors.joining(", "));
        return kept.isEmpty()
                ? List.of()
                : List.of(
                        "kept belt's labels "
                                + kept
                                + "; to remove one, run docker service update --label-rm LABEL "
                                + spec.name());
    }
}
