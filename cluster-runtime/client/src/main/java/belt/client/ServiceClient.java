package belt.client;

import static belt.client.ApiRequests.registryAuth;
import static belt.client.ApiRequests.retried;
import static belt.client.ApiRequests.word;

import belt.client.balance.BalanceSummary;
import belt.client.usage.ScalingSummary;
import belt.client.usage.UsageSummary;
import belt.core.BeltException;
import belt.core.Secret;
import belt.core.codec.RecordCodec;
import belt.core.json.JsonObject;
import belt.model.ContainerFeatures;
import belt.model.ServiceSpec;
import belt.model.image.LoginMatch;
import belt.model.preview.Preview;
import belt.model.preview.Proposal;
import belt.spec.json.SpecCodec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/// The cluster's services.
public final class ServiceClient {
    private static final Secret NO_LOGIN = Secret.of("");

    private final ApiRequests api;

    ServiceClient(ApiRequests api) {
        this.api = api;
    }

    /// All services, with their task counts.
    public List<ServiceSummary> list() {
        return api.getList(Read.SERVICES.target()).stream().map(ServiceSummary::of).toList();
    }

    /// @param name id, name, or id prefix
    public ServiceSummary require(String name) {
        return ServiceSummary.of(api.getObject(Read.service(name).target()));
    }

    /// Like {@link #require} for several services, in the same order. Those given by name are read together, with their task counts.
    public List<ServiceSummary> requireAll(Collection<String> names) {
        var byName = new HashMap<String, ServiceSummary>();
        names.stream()
                .gather(Gatherers.windowFixed(ApiRequests.MAX_FILTER_VALUES))
                .flatMap(some ->
                        api
                                .getList(
                                        "/services"
                                                + ApiRequests.filters(Map.of("name", some))
                                                + "&status=true")
                                .stream())
                .map(ServiceSummary::of)
                .forEach(service -> byName.put(service.name(), service));
        return names.stream().map(name -> byName.computeIfAbsent(name, this::require)).toList();
    }

    /// Like {@link #require}; empty if there is none.
    public Optional<ServiceSummary> find(String name) {
        try {
            return Optional.of(require(name));
        } catch (BeltException.NotFound _) {
            return Optional.empty();
        }
    }

    /// Which nodes may run another task of a service, the best first.
    public List<NodeVerdict> placement(ServiceSummary service) {
        return api.getList("/belt/v1/services/" + service.id() + "/placement").stream()
                .map(NodeVerdict::of)
                .toList();
    }

    /// The ports that the routing mesh cannot publish, such as `22/tcp`.
    public List<String> reservedPorts() {
        return api.getObject(Read.RESERVED_PORTS.target()).texts("Ports");
    }

    /// A service's document with every default filled in.
    public JsonObject document(String name) {
        return api.getObject("/services/" + word(name) + "?insertDefaults=true");
    }

    /// @return the new service's id
    public String create(ServiceSpec spec) {
        return create(spec, NO_LOGIN);
    }

    /// @param login the nodes' credentials for the image's registry, as in the API's `X-Registry-Auth`; empty for none
    public String create(ServiceSpec spec, Secret login) {
        requireSupport(spec);
        byte[] body = Specs.encode(SpecCodec.SERVICE, spec).bytes();
        return api.object(api.send("POST", "/services/create", body, registryAuth(login)).body())
                .text("ID");
    }

    /// Reads a service's spec, changes it and writes it back, and retries on a version conflict. Settings that this
    /// version does not know are preserved.
    ///
    /// @param name id, name, or id prefix
    /// @return the service before the change
    public ServiceSummary change(String name, UnaryOperator<ServiceSpec> change) {
        return change(name, change, NO_LOGIN);
    }

    /// @param login as in {@link #create(ServiceSpec, Secret)}; if empty, the service keeps its credentials
    public ServiceSummary change(String name, UnaryOperator<ServiceSpec> change, Secret login) {
        return retried(() -> {
            ServiceSummary seen = require(name);
            ServiceSpec changed = change.apply(seen.spec());
            requireSupport(changed);
            JsonObject body = Specs.update(SpecCodec.SERVICE, seen.storedSpec(), _ -> changed);
            api.send("POST", servicePath(seen), Specs.complete(body).bytes(), registryAuth(login));
            return seen;
        });
    }

    private List<String> leaderFeatures() {
        return api.getObject(Read.LEADER_FEATURES.target()).texts("Features");
    }

    /// Compares a login with the one that a service has, without sending it.
    ///
    /// @return empty if the service is gone
    public Optional<LoginMatch> compareLogin(ServiceSummary service, Secret login) {
        var header = registryAuth(Secret.of(LoginMatch.fingerprint(login)));
        try {
            String match =
                    api.object(
                                    api.send("GET", loginPath(service), ApiRequests.NOTHING, header)
                                            .body())
                            .text("Match");
            return Stream.of(LoginMatch.values())
                    .filter(each -> each.name().equals(match))
                    .findFirst();
        } catch (BeltException.NotFound _) {
            return Optional.empty();
        }
    }

    /// Replaces a service's registry login without updating the service.
    public void storeLogin(ServiceSummary service, Secret login) {
        retried(() ->
                api.send(
                        "POST",
                        loginPath(service) + "?version=" + require(service.id()).version(),
                        ApiRequests.NOTHING,
                        registryAuth(login)));
    }

    private static String loginPath(ServiceSummary service) {
        return "/belt/v1/services/" + word(service.id()) + "/login";
    }

    /// Undoes a recorded change of a service, including settings that this version does not know.
    ///
    /// @return false, without a change, if an updated service was changed again
    public boolean revert(HistoryEntry entry) {
        JsonObject before = entry.document().object("Before");
        if (entry.isCreation()) {
            remove(entry.name());
            return true;
        }
        if (entry.isRemoval()) {
            api.post("/services/create", before);
            return true;
        }
        return retried(() -> {
            ServiceSummary seen = require(entry.name());
            if (!entry.isCurrent(seen)) {
                return false;
            }
            boolean scaledSince = !seen.storedSpec().equals(entry.document().object("After"));
            JsonObject body =
                    Specs.update(
                            SpecCodec.SERVICE,
                            before,
                            spec ->
                                    scaledSince
                                            ? spec.keepingScaled(seen.spec().replicas())
                                            : spec);
            api.post(servicePath(seen), Specs.complete(body));
            return true;
        });
    }

    /// Rejects a spec with settings that the leader would ignore. Sends no request unless it has recent settings.
    public void requireSupport(ServiceSpec spec) {
        requireFeatures(spec.name(), ContainerFeatures.CURRENT.requiredBy(spec.container()));
    }

    /// The same for several specs. Each feature is checked once.
    public void requireSupport(Collection<ServiceSpec> specs) {
        var checked = new HashSet<String>();
        for (ServiceSpec spec : specs) {
            if (checked.addAll(ContainerFeatures.CURRENT.requiredBy(spec.container()))) {
                requireSupport(spec);
            }
        }
    }

    void requireFeatures(String service, List<String> required) {
        if (required.isEmpty()) {
            return;
        }
        var missing = new ArrayList<>(required);
        missing.removeAll(leaderFeatures());
        if (!missing.isEmpty()) {
            throw new BeltException.InvalidInput(
                            ClientProblem.REFUSED,
                            "service %s uses %s, which the leader's version of beltd does not support"
                                    .formatted(service, String.join(", ", missing)))
                    .withRemedy("belt upgrade");
        }
    }

    /// Reverts a service to its spec before the last update.
    public void rollback(ServiceSummary seen) {
        api.post(servicePath(seen) + "&rollback=previous", seen.storedSpec());
    }

    private static String servicePath(ServiceSummary seen) {
        return "/services/"
                + word(seen.id())
                + "/update?registryAuthFrom=spec&version="
                + seen.version();
    }

    public void remove(String name) {
        api.delete("/services/" + word(name));
    }

    /// What each service uses, measured now.
    public List<UsageSummary> usage() {
        return usages("/belt/v1/usage");
    }

    /// The same for each running task of a service.
    public List<UsageSummary> usage(ServiceSummary service) {
        return usages("/belt/v1/services/" + word(service.id()) + "/usage");
    }

    private List<UsageSummary> usages(String path) {
        return api.getList(path).stream()
                .map(each ->
                        new UsageSummary(
                                each.text("Name"),
                                each.text("Node"),
                                each.number("Running"),
                                each.number("Measured"),
                                each.number("NanoCPUs"),
                                each.number("MemoryBytes"),
                                each.number("Min"),
                                each.number("Max")))
                .toList();
    }

    public ScalingSummary scaling(ServiceSummary service) {
        JsonObject scaling = api.getObject("/belt/v1/services/" + word(service.id()) + "/scaling");
        JsonObject last = scaling.object("Last");
        return new ScalingSummary(
                scaling.text("State"),
                scaling.has("Last")
                        ? new ScalingSummary.Step(
                                Instant.parse(last.text("At")),
                                last.number("From"),
                                last.number("To"),
                                last.text("Reason"))
                        : null);
    }

    /// @param services ids; all if empty
    public BalanceSummary balance(List<String> services) {
        JsonObject balance =
                api.getObject("/belt/v1/balance?services=" + word(String.join(",", services)));
        return new BalanceSummary(
                balance.objects("Moves").stream()
                        .map(each ->
                                new BalanceSummary.Move(
                                        each.text("TaskID"),
                                        each.text("Service"),
                                        each.number("Slot"),
                                        each.text("From"),
                                        each.text("To"),
                                        each.text("NodeID")))
                        .toList(),
                new TreeMap<>(balance.textMap("Fixed")));
    }

    /// Has some tasks replaced by the rules of their service's updates.
    ///
    /// @param targets by the id of a task, that of its new node
    public void moveTasks(String service, Map<String, String> targets) {
        api.post(
                "/belt/v1/services/" + word(service) + "/move",
                JsonObject.empty().put(targets, "Targets"));
    }

    /// What a change would do to tasks and their data; empty if the leader is too old to tell.
    ///
    /// @throws BeltException the refusal that a request for one of its services would get
    public Optional<Preview> preview(Proposal proposal) {
        byte[] body = DeploymentClient.withinLimit(RecordCodec.of(Proposal.class).encode(proposal));
        try {
            return Optional.of(api.payload(Preview.class, api.question("/belt/v1/preview", body)));
        } catch (BeltException.NotFound e) {
            if (e.code() != ClientProblem.NOT_UNDERSTOOD) {
                throw e;
            }
            return Optional.empty();
        }
    }
}
