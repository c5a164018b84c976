package belt.http.swarm.cluster;

import belt.core.Bytes;
import belt.core.json.JsonObject;
import belt.http.server.Exchange;
import belt.http.server.Permission;
import belt.http.server.Router;
import belt.http.swarm.node.LeaderGate;
import belt.http.swarm.node.LocalNode;
import belt.http.swarm.node.Requests;
import belt.model.AccessEvent;
import belt.model.MirrorLease;
import belt.model.StoredResource;
import belt.model.state.MirrorPart;
import belt.spec.ApiError;
import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// The mirror of the operators' folder: named parts that only `belt` understands, and the lease under which they change. A part's name
/// begins with its class, by which it is asked for; readers get the class `open`.
public final class MirrorApi {
    private static final String PATH = "/belt/v1/mirror";
    private static final Pattern PART = Pattern.compile("(open|admin|keys)-[a-z0-9-]{1,48}");
    private static final long MAX_SECONDS = 600;
    private static final int MAX_TEXT = 200;
    private static final int MAX_WRITE_BYTES = 1_000_000;
    private static final long MAX_TOTAL_BYTES = 32 << 20;

    private final LeaderGate gate;

    public MirrorApi(LeaderGate gate) {
        this.gate = gate;
    }

    public void addTo(Router router) {
        router.on(
                        Permission.READ,
                        "GET",
                        PATH + "/open",
                        gate.onLeader(
                                (exchange, _, leading) -> read(exchange, leading, List.of("open"))))
                .on(
                        "GET",
                        PATH,
                        gate.onLeader((exchange, _, leading) ->
                                read(exchange, leading, exchange.query().all("class"))))
                .on("POST", PATH, gate.onLeader((exchange, _, leading) -> write(exchange, leading)))
                .on(
                        "POST",
                        PATH + "/lease",
                        gate.onLeader((exchange, _, leading) -> lease(exchange, leading)));
    }

    /// Names all parts of the classes; only those written after the version `since` come with their content.
    private void read(Exchange exchange, LocalNode.Standing.Leading leading, List<String> classes)
            throws IOException {
        String given = exchange.query().text("since");
        if (!given.matches("[0-9]{0,18}")) {
            throw ApiError.badRequest("invalid since: '" + given + "'");
        }
        long since = given.isEmpty() ? 0 : Long.parseLong(given);
        List<StoredResource> parts =
                parts(leading).stream()
                        .filter(stored ->
                                classes.stream()
                                        .anyMatch(each -> stored.name().startsWith(each + "-")))
                        .toList();
        if (parts.stream()
                .anyMatch(
                        each -> each.name().startsWith("keys-") && each.meta().version() > since)) {
            gate.recordDownload(exchange, leading, AccessEvent.KEY_LOAN);
        }
        List<String> managers =
                leading.store()
                        .read(view ->
                                view.managers().stream()
                                        .map(each -> each.description().hostname())
                                        .sorted()
                                        .toList());
        exchange.longJson(
                200,
                json ->
                        json.object(o -> {
                            o.textsIfAny("Managers", managers);
                            o.array(
                                    "Parts",
                                    parts,
                                    (w, stored) ->
                                            w.object(part -> {
                                                part.text("Name", stored.name());
                                                part.number("Version", stored.meta().version());
                                                if (stored.meta().version() > since) {
                                                    part.text(
                                                            "Data",
                                                            Base64.getEncoder()
                                                                    .encodeToString(
                                                                            leading.control()
                                                                                    .resourceSecret(
                                                                                            stored)
                                                                                    .toArray()));
                                                }
                                            }));
                        }));
    }

    private static List<StoredResource> parts(LocalNode.Standing.Leading leading) {
        return leading.store().read(view -> List.copyOf(view.resources(MirrorPart.KIND)));
    }

    private static void lease(Exchange exchange, LocalNode.Standing.Leading leading)
            throws IOException, InterruptedException {
        JsonObject body = Requests.body(exchange);
        var wanted =
                new MirrorLease(
                        holder(body), cut(body.text("Who")), cut(body.text("Command")), time(body));
        MirrorLease now = leading.control().leaseMirror(wanted, body.text("Former"));
        exchange.json(
                200,
                json ->
                        json.object(o -> {
                            o.flag("Granted", now.holder().equals(wanted.holder()));
                            o.text("Who", now.who());
                            o.text("Command", now.command());
                        }));
    }

    private static void write(Exchange exchange, LocalNode.Standing.Leading leading)
            throws IOException, InterruptedException {
        JsonObject body = Requests.body(exchange);
        var written = new TreeMap<String, Bytes>();
        body.textMap("Parts").forEach((name, data) -> written.put(name, content(name, data)));
        long bytes = written.values().stream().mapToLong(Bytes::length).sum();
        long kept =
                parts(leading).stream()
                        .filter(stored -> !written.containsKey(stored.name()))
                        .mapToLong(stored -> stored.sealed().length())
                        .sum();
        if (bytes > MAX_WRITE_BYTES || bytes > 0 && kept + bytes > MAX_TOTAL_BYTES) {
            throw ApiError.badRequest(
                    "the state mirror is limited to "
                            + MAX_WRITE_BYTES
                            + " bytes per write and "
                            + MAX_TOTAL_BYTES
                            + " in total: cannot add "
                            + bytes
                            + " to the existing "
                            + kept);
        }
        long version = leading.control().writeMirror(holder(body), time(body), written);
        exchange.json(200, json -> json.object(o -> o.number("Version", version)));
    }

    private static Bytes content(String name, String data) {
        if (!PART.matcher(name).matches()) {
            throw ApiError.badRequest(
                    "'" + cut(name) + "' is not a valid name for a part of the state mirror");
        }
        try {
            return Bytes.of(Base64.getDecoder().decode(data));
        } catch (IllegalArgumentException _) {
            throw ApiError.badRequest("the part " + name + " is not valid Base64");
        }
    }

    private static String holder(JsonObject body) {
        String holder = body.text("Holder");
        if (holder.isEmpty() || holder.length() > MAX_TEXT) {
            throw ApiError.badRequest(
                    "a lease's holder must have 1 to " + MAX_TEXT + " characters");
        }
        return holder;
    }

    private static Duration time(JsonObject body) {
        long seconds = body.number("Seconds");
        if (seconds < 0 || seconds > MAX_SECONDS) {
            throw ApiError.badRequest(
                    "a lease must last 0 to " + MAX_SECONDS + " seconds, not " + seconds);
        }
        return Duration.ofSeconds(seconds);
    }

    private static String cut(String text) {
        return text.length() <= MAX_TEXT ? text : text.substring(0, MAX_TEXT);
    }
}
