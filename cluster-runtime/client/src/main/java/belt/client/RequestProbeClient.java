package belt.client;

import static belt.client.ApiRequests.word;

import belt.core.json.JsonObject;
import belt.core.probe.Header;
import belt.core.probe.RequestProbe;
import belt.core.probe.Sighting;
import belt.core.probe.TestRequest;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/// A node's {@link RequestProbe}, through its API.
record RequestProbeClient(ApiRequests api) implements RequestProbe {
    private static final String PATH = "/belt/v1/diagnosis/requests/";

    @Override
    public Endpoints open(Round round) {
        var query =
                new StringBuilder(
                        "open?run="
                                + round.run()
                                + "&self="
                                + round.self()
                                + "&port="
                                + round.port()
                                + "&mtu="
                                + round.mtu());
        round.peers()
                .forEach((number, address) ->
                        query.append("&peer=").append(number).append('@').append(address));
        round.traced().forEach(id -> query.append("&trace=").append(id));
        JsonObject answer = api.getObject(PATH + query);
        return new Endpoints(
                endpoints(answer.objects("Listeners")),
                endpoints(answer.objects("Services")),
                answer.objects("Ports").stream().map(each -> (int) each.number("Port")).toList());
    }

    private static List<Endpoint> endpoints(List<JsonObject> all) {
        return all.stream()
                .map(each ->
                        new Endpoint(
                                TestRequest.Kind.valueOf(each.text("Kind")),
                                each.text("Network"),
                                each.text("Address"),
                                each.flag("External")))
                .toList();
    }

    @Override
    public List<TestRequest.Result> send(int run, List<TestRequest> requests, Duration timeout) {
        String query =
                requests.stream()
                        .map(each ->
                                "&r="
                                        + each.id()
                                        + ","
                                        + each.source()
                                        + ","
                                        + each.address()
                                        + ","
                                        + each.port())
                        .collect(Collectors.joining());
        return api
                .getObject(PATH + "send?run=" + run + "&seconds=" + timeout.toSeconds() + query)
                .texts("Results")
                .stream()
                .map(TestRequest.Result::valueOf)
                .toList();
    }

    @Override
    public Evidence close(int run) {
        JsonObject answer = api.getObject(PATH + "close?run=" + run);
        return new Evidence(
                answer.objects("Sightings").stream().map(RequestProbeClient::sighting).toList(),
                answer.text("Trace"),
                answer.text("Before"),
                answer.text("After"));
    }

    private static Sighting sighting(JsonObject json) {
        return new Sighting(
                (int) json.number("ID"),
                json.flag("Reply"),
                Sighting.Layer.valueOf(json.text("Layer")),
                json.text("Place"),
                json.text("Device"),
                json.flag("Outgoing"),
                Header.find(json.text("Header")).orElseThrow(),
                json.flag("Marked"),
                (int) json.number("Progress"),
                (int) json.number("Repeats"),
                json.flag("Reset"));
    }

    @Override
    public String lookUp(RouteQuery query) {
        return api.getObject(
                        PATH
                                + "route?header="
                                + word(query.header().text())
                                + "&mark="
                                + query.mark()
                                + (query.device().isEmpty()
                                        ? ""
                                        : "&device=" + word(query.device())))
                .text("Output");
    }
}
