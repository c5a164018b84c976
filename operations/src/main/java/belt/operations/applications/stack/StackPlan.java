package belt.operations.applications.stack;

import belt.client.ClusterClient;
import belt.client.JsonObject;
import belt.client.NetworkSummary;
import belt.client.ServiceDocument;
import belt.client.ServiceField;
import belt.client.ServiceSummary;
import belt.client.SharedFile;
import belt.client.SharedFile.Kind;
import belt.model.schedule.Schedule;
import belt.operations.applications.relocation.Forecast;
import belt.operations.applications.relocation.Relocation;
import belt.operations.applications.relocation.ServiceVolumes;
import belt.operations.applications.service.Dependency;
import belt.operations.data.volume.BackupJob;
import belt.operations.workspace.plan.PlannedChange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The steps that bring a cluster to what a stack's files say. Changes nothing.
///
/// @param stack its name
/// @param steps in the order to do them
public record StackPlan(String stack, List<StackStep> steps) {
    /// What becomes of a stack's objects that the files no longer name.
    public enum Leftovers {
        /// They stay and are shown.
        KEEP,
        /// Services are removed, as with `docker stack deploy --prune`.
        PRUNE,
        /// Objects of every kind that `belt up` made are removed.
        REMOVE_OWN
    }

    /// The label of what `belt up` made for a compose file.
    public static final String MARK = "belt.yaml.stack";

    public StackPlan {
        steps = List.copyOf(steps);
    }

    /// The steps in a cluster that does not exist yet. What is external can only be made there, so it is looked for when the steps are
    /// done.
    public static StackPlan ofNew(StackSpec wanted) {
        StackChecks.published(wanted, LiveStack.NOTHING, Leftovers.REMOVE_OWN);
        return compared(wanted, LiveStack.NOTHING, Leftovers.REMOVE_OWN);
    }

    /// @param wanted with images resolved
    public static StackPlan of(StackSpec wanted, LiveStack live, Leftovers leftovers) {
        StackChecks.check(wanted, live, leftovers);
        return compared(wanted, live, leftovers);
    }

    private static StackPlan compared(StackSpec wanted, LiveStack live, Leftovers leftovers) {
        var steps = new ArrayList<StackStep>();
        LiveStack own = live.of(wanted.name());
        for (ServiceSummary service : own.services()) {
            if (!wanted.services().containsKey(service.name())) {
                steps.add(
                        goes(leftovers, service.labels(), true)
                                ? new StackStep.RemoveService(service.id(), service.name())
                                : stays(service.name(), leftovers));
            }
        }
        wanted.networks().forEach((name, body) -> steps.add(network(name, body, live, leftovers)));
        for (Kind kind : Kind.values()) {
            wanted.files()
                    .getOrDefault(kind, Map.of())
                    .forEach((name, spec) -> steps.add(file(kind, name, spec, live, leftovers)));
        }
        steps.addAll(services(wanted, live, leftovers));
        steps.addAll(FileVersions.removals(wanted, live, steps));
        if (leftovers == Leftovers.REMOVE_OWN) {
            removals(live, own, wanted, steps);
        }
        return new StackPlan(wanted.name(), steps);
    }

    private static StackStep network(
            String name, JsonObject body, LiveStack live, Leftovers leftovers) {
        Optional<NetworkSummary> there = live.network(name).filter(NetworkSummary::swarm);
        if (there.isEmpty()) {
            return new StackStep.CreateNetwork(name, marked(body, leftovers));
        }
        JsonObject is = there.get().document();
        var differences = new ArrayList<String>();
        for (String key : List.of("Internal", "Attachable")) {
            if (body.flag(key) != is.flag(key)) {
                differences.add(key.toLowerCase(Locale.ROOT) + ": " + body.flag(key));
            }
        }
        if (body.flag("EnableIPv6") && !is.flag("EnableIPv6")) {
            differences.add("enable_ipv6: true");
        }
        return differences.isEmpty()
                ? new StackStep.Keep("network", name, "")
                : new StackStep.UnlikeNetwork(name, differences);
    }

    /// The steps that remove a whole stack.
    ///
    /// @param own its objects
    public static StackPlan removal(String stack, LiveStack own) {
        var steps = new ArrayList<StackStep>();
        own.services()
                .forEach(each -> steps.add(new StackStep.RemoveService(each.id(), each.name())));
        for (Kind kind : Kind.values()) {
            own.files()
                    .getOrDefault(kind, List.of())
                    .forEach(each ->
                            steps.add(new StackStep.RemoveFile(kind, each.id(), each.name())));
        }
        own.networks()
                .forEach(each -> steps.add(new StackStep.RemoveNetwork(each.id(), each.name())));
        return new StackPlan(stack, steps);
    }

    /// The steps that remove what `belt up` made for compose files that its own file no longer names.
    ///
    /// @param stack the name of the stack that it does name; empty if there is none
    public static List<StackPlan> abandoned(LiveStack live, String stack) {
        return live.services().stream()
                .map(ServiceSummary::labels)
                .filter(labels -> labels.containsKey(MARK))
                .map(labels -> labels.getOrDefault(StackSpec.LABEL, ""))
                .filter(name -> !name.isEmpty() && !name.equals(stack))
                .distinct()
                .sorted()
                .map(name ->
                        removal(name, marked(live.of(name)).without(used(live, name, Set.of()))))
                .toList();
    }

    private static LiveStack marked(LiveStack own) {
        var files = new HashMap<Kind, List<SharedFile>>();
        own.files()
                .forEach((kind, all) ->
                        files.put(
                                kind, all.stream().filter(each -> isOurs(each.labels())).toList()));
        return new LiveStack(
                own.networks().stream().filter(each -> isOurs(each.labels())).toList(),
                files,
                own.services().stream().filter(each -> isOurs(each.labels())).toList());
    }

    private static boolean isOurs(Map<String, String> labels) {
        return labels.containsKey(MARK);
    }

    static boolean goes(Leftovers leftovers, Map<String, String> labels, boolean service) {
        return switch (leftovers) {
            case KEEP -> false;
            case PRUNE -> service;
            case REMOVE_OWN -> isOurs(labels);
        };
    }

    private static StackStep stays(String service, Leftovers leftovers) {
        return new StackStep.Keep(
                "service",
                service,
                "stays: not in the file"
                        + (leftovers == Leftovers.KEEP ? ", and --prune would remove it" : ""));
    }

    private static JsonObject marked(JsonObject spec, Leftovers leftovers) {
        return leftovers == Leftovers.REMOVE_OWN
                ? JsonObject.of(spec.members()).put("compose", "Labels", MARK)
                : spec;
    }

    private static StackStep file(
            Kind kind, String name, JsonObject spec, LiveStack live, Leftovers leftovers) {
        return live.file(kind, name)
                .map(file -> repeated(file, spec))
                .orElseGet(() -> new StackStep.CreateFile(kind, name, marked(spec, leftovers)));
    }

    private static StackStep repeated(SharedFile file, JsonObject spec) {
        var labels = new LinkedHashMap<>(file.labels());
        labels.keySet().removeIf(label -> label.startsWith(Reconciler.MARKS));
        boolean relabelled = !labels.equals(spec.textMap("Labels"));
        if (file.kind() == Kind.CONFIG && !relabelled) {
            return new StackStep.Keep("config", file.name(), ""); // its content was compared
        }
        return new StackStep.RepeatFile(file, Reconciler.marked(spec, file.labels()), relabelled);
    }

    /// A port or a route moves in two steps: the service that releases it is changed before the one that gets it.
    private static List<StackStep> services(StackSpec wanted, LiveStack live, Leftovers leftovers) {
        Map<String, String> networks =
                live.networks().stream()
                        .collect(
                                Collectors.toMap(
                                        NetworkSummary::id, NetworkSummary::name, (a, _) -> a));
        var steps = new LinkedHashMap<String, StackStep>();
        var first = new ArrayList<String>();
        var all = new ArrayList<StackStep>();
        wanted.services()
                .forEach((name, spec) -> {
                    ServiceSummary before = live.service(name).orElse(null);
                    if (before != null && becomesJob(wanted, before, spec)) {
                        all.add(new StackStep.RemoveService(before.id(), name));
                        before = null;
                    }
                    if (before == null) {
                        steps.put(name, new StackStep.CreateService(name, marked(spec, leftovers)));
                        return;
                    }
                    List<String> differences =
                            Reconciler.owned(
                                            new ServiceDocument(before.spec()),
                                            new ServiceDocument(spec),
                                            networks)
                                    .changes();
                    steps.put(
                            name,
                            differences.isEmpty()
                                    ? new StackStep.Keep("service", name, "")
                                    : new StackStep.UpdateService(
                                            before.id(),
                                            name,
                                            marked(spec, leftovers),
                                            differences));
                    List<String> had = StackRoutes.places(before.spec());
                    List<String> has = StackRoutes.places(spec);
                    if (!has.containsAll(had)) {
                        first.add(had.containsAll(has) ? 0 : first.size(), name);
                    } else if (!StackChecks.ports(spec)
                            .containsAll(StackChecks.ports(before.spec()))) {
                        first.add(name);
                    }
                });
        all.addAll(DeployOrder.of(wanted, steps, first));
        return all;
    }

    /// A service cannot change its mode, and these become jobs although the file names none.
    private static boolean becomesJob(StackSpec wanted, ServiceSummary before, JsonObject spec) {
        return !before.isJob()
                && (spec.has("Labels", Schedule.CRON) || wanted.isAwaitedJob(before.name()));
    }

    /// Objects that another service still uses stay, even if `up` made them.
    private static void removals(
            LiveStack live, LiveStack own, StackSpec wanted, List<StackStep> steps) {
        LiveStack ours = marked(own).without(used(live, wanted.name(), wanted.services().keySet()));
        for (Kind kind : Kind.values()) {
            for (SharedFile file : ours.files().getOrDefault(kind, List.of())) {
                if (!FileVersions.isOf(wanted, file)) {
                    steps.add(new StackStep.RemoveFile(kind, file.id(), file.name()));
                }
            }
        }
        for (NetworkSummary network : ours.networks()) {
            if (!wanted.networks().containsKey(network.name())) {
                steps.add(new StackStep.RemoveNetwork(network.id(), network.name()));
            }
        }
    }

    /// Names of the services that some steps create or change.
    static List<String> deployed(List<StackStep> steps) {
        return steps.stream()
                .filter(step ->
                        step instanceof StackStep.CreateService
                                || step instanceof StackStep.UpdateService)
                .map(step -> step.planned().name())
                .toList();
    }

    /// For a caller that does not want to wait: the order stays, and so do the waits for health and completion.
    public StackPlan detached() {
        return new StackPlan(
                stack,
                steps.stream()
                        .filter(step ->
                                !(step instanceof StackStep.Await wait
                                        && wait.dependency().condition()
                                                == Dependency.Condition.SERVICE_STARTED))
                        .toList());
    }

    /// Names of services to remove.
    public Set<String> removed() {
        return steps.stream()
                .filter(StackStep.RemoveService.class::isInstance)
                .map(step -> ((StackStep.RemoveService) step).name())
                .collect(Collectors.toSet());
    }

    /// Ids of networks, secrets and configs of services that neither the files name nor `up` removes.
    ///
    /// @param named names of the stack's services in the files
    private static Set<String> used(LiveStack live, String stack, Set<String> named) {
        var used = new HashSet<String>();
        for (ServiceSummary service : live.services()) {
            boolean goes = LiveStack.belongs(service.labels(), stack) && isOurs(service.labels());
            if (!named.contains(service.name()) && !goes) {
                JsonObject task = service.spec().object(ServiceField.task());
                task.objects("Networks").forEach(each -> used.add(each.text("Target")));
                task.objects("ContainerSpec", "Secrets")
                        .forEach(each -> used.add(each.text("SecretID")));
                task.objects("ContainerSpec", "Configs")
                        .forEach(each -> used.add(each.text("ConfigID")));
            }
        }
        return used;
    }

    /// All that the steps send, with the content of secrets.
    public List<JsonObject> specs() {
        return steps.stream().flatMap(StackPlan::spec).toList();
    }

    private static Stream<JsonObject> spec(StackStep step) {
        return switch (step) {
            case StackStep.CreateNetwork(_, var body) -> Stream.of(body);
            case StackStep.CreateFile(_, _, var spec) -> Stream.of(spec);
            case StackStep.RepeatFile(_, var spec, _) -> Stream.of(spec);
            case StackStep.CreateService(_, var spec) -> Stream.of(spec);
            case StackStep.UpdateService(_, _, var spec, _) -> Stream.of(spec);
            case StackStep.RemoveService _,
                    StackStep.RemoveFile _,
                    StackStep.RemoveNetwork _,
                    StackStep.BuildImage _,
                    StackStep.Await _,
                    StackStep.UnlikeNetwork _,
                    StackStep.Claim _,
                    StackStep.ReleaseClaim _,
                    StackStep.StopFirst _,
                    StackStep.Keep _ ->
                    Stream.empty();
        };
    }

    /// Whether an image has to be built first.
    public boolean builds() {
        return steps.stream().anyMatch(StackStep.BuildImage.class::isInstance);
    }

    /// Whether anything visible changes.
    public boolean changes() {
        return steps.stream().anyMatch(StackStep::changes);
    }

    public List<PlannedChange> planned() {
        return steps.stream().map(StackStep::planned).toList();
    }

    /// The services that it changes: id → new spec.
    public Map<String, JsonObject> updates() {
        var specs = new LinkedHashMap<String, JsonObject>();
        for (StackStep step : steps) {
            if (step instanceof StackStep.UpdateService update) {
                specs.put(update.id(), update.spec());
            }
        }
        return specs;
    }

    /// What the steps do to tasks and their data. Reads nothing unless a service keeps data on its nodes.
    public Relocation relocation(ClusterClient manager) {
        return specs().stream().anyMatch(Forecast::keepsData)
                ? applyTo(Forecast.of(manager)).result()
                : Relocation.NONE;
    }

    /// Adds the steps to a forecast.
    public Forecast applyTo(Forecast forecast) {
        for (StackStep step : steps) {
            switch (step) {
                case StackStep.RemoveService(var id, _) -> forecast.removeService(id);
                case StackStep.ReleaseClaim(var claim) -> forecast.releaseClaim(claim.volume());
                case StackStep.CreateService(_, var spec) -> forecast.addService(spec);
                case StackStep.UpdateService(var id, _, var spec, _) ->
                        forecast.changeService(id, _ -> spec);
                default -> {}
            }
        }
        return forecast;
    }

    /// The steps that the backup jobs need, so that volumes can be restored before the application starts.
    public StackPlan backupsOnly() {
        return new StackPlan(
                stack,
                steps.stream()
                        .filter(step ->
                                step instanceof StackStep.CreateFile
                                        || spec(step)
                                                .anyMatch(spec ->
                                                        spec.has("Labels", BackupJob.LABEL)))
                        .toList());
    }

    /// The step after which claims go to their new node: the last one that deploys a service with their volumes, or an earlier one if the plan
    /// waits for such a service in between.
    ///
    /// @return empty if the claims need not wait for any step
    public Optional<StackStep> findStepBefore(Relocation.Reassignment reassignment) {
        StackStep last = null;
        var users = new HashSet<>(reassignment.services());
        for (StackStep step : steps) {
            if (step instanceof StackStep.Await wait
                    && users.contains(wait.dependency().service())) {
                break;
            }
            if (spec(step)
                    .map(ServiceVolumes::new)
                    .anyMatch(service -> reassignment.volumes().stream().anyMatch(service::uses))) {
                last = step;
                users.add(step.planned().name());
            }
        }
        return Optional.ofNullable(last);
    }
}
