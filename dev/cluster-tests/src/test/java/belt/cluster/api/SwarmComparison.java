package belt.cluster.api;

import belt.cluster.api.SwarmSide.Answer;
import belt.core.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Sends a seeded sequence of calls to belt and to Docker Swarm, and collects the fields in which their answers differ.
public final class SwarmComparison {
    private static final List<String> SERVICES = List.of("web", "web2", "db");

    /// Request and field → an example.
    private final Map<String, String> differences = new TreeMap<>();

    private final SwarmSide belt;
    private final SwarmSide swarm;
    private final Random random;
    private final DrawnSpecs specs;
    private final Waiting waiting;
    private int answers;

    /// Waits until a condition holds, or fails.
    @FunctionalInterface
    public interface Waiting {
        void until(String what, BooleanSupplier condition) throws InterruptedException;
    }

    public SwarmComparison(SwarmSide belt, SwarmSide swarm, long seed, Waiting waiting) {
        this.waiting = waiting;
        this.belt = belt;
        this.swarm = swarm;
        this.random = new Random(seed);
        this.specs = new DrawnSpecs(random);
    }

    /// How many pairs of answers were compared.
    public int answers() {
        return answers;
    }

    /// Begins and ends with clusters that have no services.
    ///
    /// @return `REQUEST FIELD` → the values on both sides
    public Map<String, String> run(int steps) throws InterruptedException {
        long began = Instant.now().getEpochSecond();
        post(
                "/networks/create",
                JsonObject.empty()
                        .put("shop", "Name")
                        .put("overlay", "Driver")
                        .put(Map.of("tier", "t0"), "Labels"));
        for (String kind : List.of("secrets", "configs")) {
            JsonObject file =
                    JsonObject.empty()
                            .put(kind + "1", "Name")
                            .put("eA==", "Data")
                            .put(Map.of("tier", "t0"), "Labels");
            post("/" + kind + "/create", file);
            post("/" + kind + "/create", file);
        }
        for (int i = 0; i < steps; i++) {
            change(SERVICES.get(random.nextInt(SERVICES.size())));
            settle();
            read(SERVICES.get(random.nextInt(SERVICES.size())));
        }
        fail();
        post(
                "/services/create",
                specs.service("web2", 8081)
                        .put(Map.of("Replicated", Map.of("Replicas", 0)), "Mode")
                        .put(
                                List.of(
                                        Map.of(
                                                "NamedResourceSpec",
                                                Map.of("Kind", "gpu", "Value", "one"))),
                                "TaskTemplate",
                                "Resources",
                                "Reservations",
                                "GenericResources"));
        settle();
        compare("GET /services/ID", side -> side.get("/services/web2"));
        remove("web2");
        readTheRest();
        SERVICES.forEach(this::remove);
        settle();
        List.of("/secrets/secrets1", "/configs/configs1", "/networks/shop", "/networks/shop")
                .forEach(path -> call("node1", "DELETE", path, null));
        events(began);
        return differences;
    }

    private void change(String name) {
        JsonObject spec = specs.service(name, 8080 + SERVICES.indexOf(name));
        switch (swarm.get("/services/" + name).status() != 200 ? 0 : random.nextInt(9)) {
            case 0 -> post("/services/create", spec);
            case 1 -> update(name, "", live -> live);
            case 2, 3 -> update(name, "", live -> spec.put(live.object("Mode"), "Mode"));
            case 4 -> update(name, "&rollback=previous", live -> live);
            case 5 -> update(name, "", live -> live.put(Map.of("n", "v"), "Labels"));
            case 6 ->
                    compare(
                            "POST /services/ID/update",
                            side ->
                                    side.call(
                                            "node1",
                                            "POST",
                                            "/services/" + name + "/update?version=1",
                                            side.get("/services/" + name).object().object("Spec")));
            case 7 -> post("/services/create", specs.wrong());
            default -> {
                remove(name);
                post("/services/create", spec);
            }
        }
    }

    private void update(String name, String query, Function<JsonObject, JsonObject> change) {
        compare(
                "POST /services/ID/update",
                side -> {
                    JsonObject live = side.get("/services/" + name).object();
                    return side.call(
                            "node1",
                            "POST",
                            "/services/"
                                    + name
                                    + "/update?version="
                                    + live.number("Version", "Index")
                                    + query,
                            change.apply(live.object("Spec")));
                });
    }

    private void remove(String name) {
        compare(
                "DELETE /services/ID",
                side -> side.call("node1", "DELETE", "/services/" + name, null));
    }

    private void read(String name) {
        String defaults = random.nextBoolean() ? "?insertDefaults=true" : "";
        compare("GET /services/ID", side -> side.get("/services/" + name + defaults));
        list(
                "/services",
                "status=true&",
                "name=web",
                "label=tier=t0",
                "label=tier",
                "mode=global",
                "mode=replicated",
                "id=none",
                "colour=red");
        compare(
                "GET /tasks",
                side -> side.get("/tasks?" + SwarmSide.filters("desired-state", "running")));
        for (String node : List.of("node1", "node2")) {
            String filter =
                    List.of("is-task=true", "is-task=false", "network=shop", "label=tier")
                            .get(random.nextInt(4));
            compare(
                    "GET /containers/json",
                    side -> side.call(node, "GET", "/containers/json?" + filters(filter), null));
        }
    }

    /// A task's history depends on timing, so its filters and the logs are tried on a service that has none.
    private void fail() throws InterruptedException {
        SERVICES.forEach(this::remove);
        post("/services/create", specs.failing("db"));
        post(
                "/services/create",
                specs.service("web", 8080)
                        .put(Map.of("Replicated", Map.of("Replicas", 2)), "Mode")
                        .put(List.of(Map.of("Target", "shop")), "TaskTemplate", "Networks"));
        await(
                "a failed task",
                side ->
                        side.get("/tasks?" + filters("service=db")).objects().stream()
                                .anyMatch(task -> task.text("DesiredState").equals("shutdown")));
        settle();
        await("no other tasks", side -> side.get("/tasks").objects().size() == 3);
        for (String filter :
                List.of(
                        "service=db",
                        "service=none",
                        "node=node1",
                        "node=node2",
                        "name=web",
                        "name=web.1",
                        "desired-state=shutdown",
                        "desired-state=none",
                        "label=tier",
                        "id=none")) {
            compare("GET /tasks", side -> side.get("/tasks?" + filters(filter)));
        }
        compare(
                "GET /tasks/ID",
                side ->
                        side.get(
                                "/tasks/"
                                        + side.get("/tasks?" + filters("service=db"))
                                                .objects()
                                                .getFirst()
                                                .text("ID")));
        for (String query :
                List.of(
                        "stdout=1",
                        "stderr=1&timestamps=1",
                        "stdout=1&stderr=1&details=1&tail=1",
                        "")) {
            compare(
                    "GET /services/ID/logs",
                    side -> {
                        Answer logs = side.get("/services/web/logs?" + query);
                        return logs.status() != 200
                                ? logs
                                : new Answer(
                                        200,
                                        logs.body().replaceAll("(?s)[\\x01\\x02]\\x00{5}..", ""));
                    });
        }
    }

    private void readTheRest() {
        for (String filter :
                List.of(
                        "role=manager",
                        "role=worker",
                        "name=node2",
                        "membership=accepted",
                        "node.label=a",
                        "label=a",
                        "role=none")) {
            compare("GET /nodes", side -> side.get("/nodes?" + filters(filter)));
        }
        for (String filter :
                List.of("scope=swarm", "driver=overlay", "name=shop", "label=tier=t0")) {
            compare("GET /networks", side -> side.get("/networks?" + filters(filter)));
        }
        for (String kind : List.of("secrets", "configs")) {
            List.of("name=" + kind, "names=" + kind, "label=tier", "id=none")
                    .forEach(filter ->
                            compare(
                                    "GET /" + kind,
                                    side -> side.get("/" + kind + "?" + filters(filter))));
        }
        compare("GET /swarm", side -> side.get("/swarm"));
        for (String node : List.of("node1", "node2")) {
            compare(
                    "GET /info",
                    side ->
                            new Answer(
                                    200,
                                    side.call(node, "GET", "/info", null)
                                            .object()
                                            .object("Swarm")
                                            .toString()));
            for (String path :
                    List.of(
                            "/networks/shop",
                            "/networks/none-such",
                            "/services/none-such",
                            "/nodes/none-such",
                            "/tasks/none-such",
                            "/secrets/none-such")) {
                call(node, "GET", path, null);
            }
        }
        List.of("/services", "/tasks", "/nodes", "/swarm", "/secrets")
                .forEach(path -> call("node2", "GET", path, null));
        call("node1", "DELETE", "/networks/shop", null);
    }

    /// How often the same event comes depends on timing too, as does whether a node reports anew.
    private void events(long since) {
        long until = Instant.now().getEpochSecond() + 1;
        compare(
                "GET /events",
                side -> {
                    var kinds = new TreeSet<String>();
                    for (JsonObject event :
                            side.get(
                                            "/events?since="
                                                    + since
                                                    + "&until="
                                                    + until
                                                    + "&"
                                                    + filters("scope=swarm"))
                                    .objects()) {
                        String kind = event.text("Type") + " " + event.text("Action");
                        event.object("Actor", "Attributes")
                                .members()
                                .keySet()
                                .forEach(name -> kinds.add("{\"" + kind + " " + name + "\":true}"));
                    }
                    kinds.removeIf(kind -> kind.startsWith("{\"node "));
                    return new Answer(200, String.join("\n", kinds));
                });
    }

    private void list(String path, String query, String... filters) {
        String filter = filters[random.nextInt(filters.length)];
        compare("GET " + path, side -> side.get(path + "?" + query + filters(filter)));
    }

    private static String filters(String pair) {
        String[] parts = pair.split("=", 2);
        return SwarmSide.filters(parts[0], parts[1]);
    }

    private void post(String path, JsonObject body) {
        call("node1", "POST", path, body);
    }

    private void call(String node, String method, String path, @Nullable JsonObject body) {
        compare(
                method + " " + path.replaceFirst("^(/\\w+)/(?!create).+", "$1/ID"),
                side -> side.call(node, method, path, body));
    }

    private void compare(String request, Function<SwarmSide, Answer> call) {
        answers++;
        Map<String, List<String>> ours = belt.fields(call.apply(belt));
        Map<String, List<String>> theirs = swarm.fields(call.apply(swarm));
        var fields = new TreeSet<>(ours.keySet());
        fields.addAll(theirs.keySet());
        for (String field : fields) {
            if (!Objects.equals(ours.get(field), theirs.get(field))) {
                differences.putIfAbsent(
                        request + " " + field,
                        "answer "
                                + answers
                                + ": belt "
                                + ours.get(field)
                                + ", Docker "
                                + theirs.get(field));
            }
        }
    }

    /// Waits until nothing is under way on either side.
    private void settle() throws InterruptedException {
        await("a cluster at rest", SwarmComparison::rests);
        List.of(belt, swarm).forEach(SwarmSide::learnIds);
    }

    private static boolean rests(SwarmSide side) {
        List<JsonObject> services = side.get("/services?status=true").objects();
        List<JsonObject> tasks = side.get("/tasks").objects();
        List<JsonObject> live =
                tasks.stream()
                        .filter(task ->
                                !task.text("Status", "State")
                                        .matches("shutdown|failed|complete|rejected"))
                        .toList();
        long containers = 0;
        for (String node : List.of("node1", "node2")) {
            containers += side.call(node, "GET", "/containers/json", null).objects().size();
        }
        return containers == live.size()
                && live.stream()
                        .allMatch(task ->
                                task.text("Status", "State").equals("running")
                                        && task.text("DesiredState").equals("running"))
                && services.stream().allMatch(service -> isComplete(service, live));
    }

    private static boolean isComplete(JsonObject service, List<JsonObject> live) {
        JsonObject template = service.object("Spec", "TaskTemplate");
        long wanted =
                template.text("RestartPolicy", "Condition").equals("none")
                        ? 0
                        : service.has("Spec", "Mode", "Global")
                                ? 1
                                : service.number("Spec", "Mode", "Replicated", "Replicas");
        List<JsonObject> own =
                live.stream()
                        .filter(task -> task.text("ServiceID").equals(service.text("ID")))
                        .toList();
        return own.size() == wanted
                && own.stream()
                        .allMatch(task ->
                                task.object("Spec", "ContainerSpec")
                                        .equals(template.object("ContainerSpec")))
                && !service.text("UpdateStatus", "State").matches("updating|rollback_started");
    }

    private void await(String what, Function<SwarmSide, Boolean> condition)
            throws InterruptedException {
        for (SwarmSide side : List.of(belt, swarm)) {
            waiting.until(
                    what + (side == belt ? " at belt" : " at Docker") + " after answer " + answers,
                    () -> condition.apply(side));
        }
    }
}
