package belt.http.swarm.service;

import belt.core.ClaimLabel;
import belt.core.StackLabel;
import belt.http.server.Exchange;
import belt.http.swarm.node.BeltLabels;
import belt.http.swarm.node.ClientKind;
import belt.model.ContainerFeatures;
import belt.model.ContainerSpec;
import belt.model.Privileges;
import belt.model.ServiceMode;
import belt.model.ServiceSpec;
import belt.model.schedule.Schedule;
import belt.model.setting.ServiceSettings;
import belt.spec.json.Fields;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A service update, completed with the settings of belt that its client does not know.
///
/// @param warnings tell the client what was kept
record PreservedSettings(ServiceSpec spec, List<String> warnings) {

    /// @param body the request from which `sent` was read
    static PreservedSettings of(
            Exchange exchange, Fields body, ServiceSpec stored, ServiceSpec sent) {
        Fields task = body.object("TaskTemplate");
        ServiceSpec completed =
                ClientKind.of(exchange).isBelt()
                        ? sent
                        : sent.withTask(
                                sent.task()
                                        .withContainer(
                                                container(
                                                        exchange,
                                                        task.object("ContainerSpec"),
                                                        stored.container(),
                                                        sent.container())));
        if (!body.has("Dialect")
                && !completed.container().taskOptions().equals(sent.container().taskOptions())) {
            // The dialect is preserved together with the task options that implement it.
            completed = completed.withDialect(stored.dialect());
        }
        if (ClientKind.of(exchange) == ClientKind.OLDER_BELT) {
            // It sends a private port of a compose file as a public one, which then fails
            // validation.
            completed = completed.withPrivatePorts(stored.privatePorts());
        }
        return labelsAndMode(exchange, task, stored, completed);
    }

    /// Keeps the members that Docker's API lacks, unless the request names them.
    private static ContainerSpec container(
            Exchange exchange, Fields body, ContainerSpec stored, ContainerSpec sent) {
        ContainerSpec spec =
                ContainerFeatures.CURRENT.restore(
                        stored,
                        sent,
                        name ->
                                !body.has(
                                        Character.toUpperCase(name.charAt(0)) + name.substring(1)));
        // Before API 1.44, the SELinux context was the only security option.
        if (!exchange.version().before(44)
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

    private static PreservedSettings labelsAndMode(
            Exchange exchange, Fields task, ServiceSpec stored, ServiceSpec sent) {
        // An inspected spec has a runtime, and one converted from a compose file has none.
        boolean edited = !task.text("Runtime").isEmpty();
        boolean dropsDefaults =
                stored.labels().containsKey(ClaimLabel.DEFAULT)
                        && !sent.labels().containsKey(ClaimLabel.DEFAULT);
        if (ClientKind.of(exchange) == ClientKind.OLDER_BELT && (!edited || dropsDefaults)) {
            return new PreservedSettings(
                    sent.withLabels(
                            BeltLabels.merge(unknownToOlderBelt(stored.labels()), sent.labels())),
                    List.of());
        }
        boolean authoritative =
                switch (ClientKind.of(exchange)) {
                    case BELT, OLDER_BELT -> true;
                    // `docker service update` sends this parameter unless it sends credentials.
                    case DOCKER_CLI ->
                            edited || !exchange.query().text("registryAuthFrom").isEmpty();
                    case OTHER -> false;
                };
        if (authoritative) {
            return new PreservedSettings(sent, List.of());
        }
        ServiceSpec spec = sent.withLabels(BeltLabels.merge(stored.labels(), sent.labels()));
        if (stored.schedule().isPresent()
                && !sent.labels().containsKey(Schedule.CRON)
                && sent.mode() instanceof ServiceMode.Replicated) {
            spec = asImpliedJob(spec, stored, task.has("RestartPolicy"));
        }
        boolean scalesOnPurpose =
                edited
                        || (sent.autoscale().isPresent()
                                && !sent.labels().containsKey(StackLabel.NAME));
        if (!scalesOnPurpose
                && stored.autoscale().isPresent()
                && stored.replicas() > 0
                && sent.replicas() > 0) {
            spec = spec.withMode(stored.mode());
        }
        return new PreservedSettings(spec, warnings(spec, sent));
    }

    private static Map<String, String> unknownToOlderBelt(Map<String, String> stored) {
        var unknown = new HashMap<>(stored);
        unknown.keySet().retainAll(Set.of(ClaimLabel.DEFAULT, ClaimLabel.OVERLAP));
        List<String> defaults = List.of(stored.getOrDefault(ClaimLabel.DEFAULT, "").split(",", -1));
        List<String> claims =
                new ServiceSettings(stored)
                        .claims().volumes().stream().filter(defaults::contains).toList();
        if (!claims.isEmpty()) {
            unknown.put(ClaimLabel.NAME, String.join(",", claims));
        }
        return unknown;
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
