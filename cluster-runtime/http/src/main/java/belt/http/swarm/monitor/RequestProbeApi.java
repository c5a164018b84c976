package belt.http.swarm.monitor;

import static belt.http.swarm.monitor.DiagnosisApi.number;

import belt.core.probe.Header;
import belt.core.probe.RequestProbe;
import belt.core.probe.Sighting;
import belt.core.probe.TestRequest;
import belt.http.server.Exchange;
import belt.http.server.Query;
import belt.http.server.Router;
import belt.http.swarm.node.Diagnosis;
import belt.net.Cidr;
import belt.spec.ApiError;
import belt.spec.json.JsonWriter;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// `/belt/v1/diagnosis/requests`: the steps of a {@link RequestProbe}.
record RequestProbeApi(Diagnosis diagnosis) {
    private static final Pattern REQUEST = Pattern.compile("(\\d+),([\\d.]*),([\\d.]+),(\\d+)");

    void addTo(Router router) {
        router.on("GET", "/belt/v1/diagnosis/requests/open", (exchange, _) -> open(exchange))
                .on("GET", "/belt/v1/diagnosis/requests/send", (exchange, _) -> send(exchange))
                .on("GET", "/belt/v1/diagnosis/requests/close", (exchange, _) -> close(exchange))
                .on("GET", "/belt/v1/diagnosis/requests/route", (exchange, _) -> route(exchange));
    }

    private static int run(Query query) {
        return number(query, "run", 0, Integer.MAX_VALUE);
    }

    private static int id(String text) {
        return number("a request's id", text, TestRequest.FIRST_ID, TestRequest.LAST_ID);
    }

    private void open(Exchange exchange) throws InterruptedException {
        Query query = exchange.query();
        var round =
                new RequestProbe.Round(
                        run(query),
                        number(query, "self", 1, DiagnosisApi.MAX_NUMBER),
                        number(query, "port", 1, DiagnosisApi.MAX_PORT),
                        number(query, "mtu", DiagnosisApi.MIN_MTU, DiagnosisApi.MAX_MTU),
                        DiagnosisApi.peers(query),
                        query.all("trace").stream().map(RequestProbeApi::id).toList());
        RequestProbe.Endpoints endpoints = diagnosis.requests().open(round);
        exchange.json(
                200,
                json ->
                        json.object(o -> {
                            o.array("Listeners", endpoints.listeners(), RequestProbeApi::endpoint);
                            o.array("Services", endpoints.services(), RequestProbeApi::endpoint);
                            o.array(
                                    "Ports",
                                    endpoints.ports(),
                                    (w, port) -> w.object(p -> p.number("Port", port)));
                        }));
    }

    private static void endpoint(JsonWriter json, RequestProbe.Endpoint endpoint) {
        json.object(o -> {
            o.text("Kind", endpoint.kind().name());
            o.text("Network", endpoint.network());
            o.text("Address", endpoint.address());
            o.flag("External", endpoint.external());
        });
    }

    private void send(Exchange exchange) throws InterruptedException {
        Query query = exchange.query();
        List<TestRequest> requests = query.all("r").stream().map(RequestProbeApi::request).toList();
        List<TestRequest.Result> results =
                diagnosis.requests().send(run(query), requests, DiagnosisApi.window(query));
        exchange.json(
                200,
                json ->
                        json.object(o ->
                                o.array("Results", results, (w, each) -> w.value(each.name()))));
    }

    private static TestRequest request(String text) {
        Matcher parts = REQUEST.matcher(text);
        if (!parts.matches() || Cidr.find(parts.group(3)).isEmpty()) {
            throw ApiError.badRequest("r must be ID,SOURCE,ADDRESS,PORT, not '" + text + "'");
        }
        return new TestRequest(
                id(parts.group(1)),
                parts.group(2),
                parts.group(3),
                number("a request's port", parts.group(4), 1, DiagnosisApi.MAX_PORT));
    }

    private void close(Exchange exchange) throws InterruptedException {
        RequestProbe.Evidence evidence = diagnosis.requests().close(run(exchange.query()));
        exchange.json(
                200,
                json ->
                        json.object(o -> {
                            o.array("Sightings", evidence.sightings(), RequestProbeApi::sighting);
                            o.text("Trace", evidence.trace());
                            o.text("Before", evidence.before());
                            o.text("After", evidence.after());
                        }));
    }

    private static void sighting(JsonWriter json, Sighting sighting) {
        json.object(o -> {
            o.number("ID", sighting.id());
            o.flagIfTrue("Reply", sighting.reply());
            o.text("Layer", sighting.layer().name());
            o.text("Place", sighting.place());
            o.text("Device", sighting.device());
            o.flagIfTrue("Outgoing", sighting.outgoing());
            o.text("Header", sighting.header().text());
            o.flagIfTrue("Marked", sighting.marked());
            o.number("Progress", sighting.progress());
            o.numberIfAny("Repeats", sighting.repeats());
            o.flagIfTrue("Reset", sighting.reset());
        });
    }

    private void route(Exchange exchange) throws InterruptedException {
        Query query = exchange.query();
        Header header =
                Header.find(query.text("header"))
                        .orElseThrow(() ->
                                ApiError.badRequest(
                                        "header must be 'tcp ADDRESS:PORT > ADDRESS:PORT', not '"
                                                + query.text("header")
                                                + "'"));
        String mark = query.text("mark");
        if (!mark.matches("\\d{1,10}")) {
            throw ApiError.badRequest("mark must be a number, not '" + mark + "'");
        }
        String output =
                diagnosis
                        .requests()
                        .lookUp(
                                new RequestProbe.RouteQuery(
                                        header, query.text("device"), Long.parseLong(mark)));
        exchange.json(200, json -> json.object(o -> o.text("Output", output)));
    }
}
