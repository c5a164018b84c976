package belt.gateway;

import belt.core.json.JsonObject;
import belt.gateway.placement.Candidate;
import belt.gateway.placement.Expression;
import belt.gateway.placement.Need;
import belt.http.server.Exchange;
import belt.spec.ApiError;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Map;
import java.util.stream.Collectors;

/// `POST /containers/create`: chooses a node and has its engine make the container.
final class NewContainers {
    private static final int BODY_LIMIT_BYTES = 16 << 20;

    private final Fleet fleet;
    private final Survey survey;
    private final Scheduler scheduler;
    private final ContainerFinder finder;

    NewContainers(Fleet fleet, Survey survey, Scheduler scheduler, ContainerFinder finder) {
        this.fleet = fleet;
        this.survey = survey;
        this.scheduler = scheduler;
        this.finder = finder;
    }

    void answer(Exchange exchange) throws IOException, InterruptedException {
        ContainerRequest request = read(exchange);
        exchange.mayBeSilent();
        try {
            create(exchange, request, request.need());
        } catch (NoImage e) {
            create(exchange, request, request.need().withAffinity(e.image), e);
        }
    }

    private ContainerRequest read(Exchange exchange) throws IOException, InterruptedException {
        JsonObject body;
        try {
            body = JsonObject.parse(exchange.body(BODY_LIMIT_BYTES));
        } catch (IOException e) {
            throw ApiError.badRequest(
                    "the container's configuration is not valid JSON: " + e.getMessage());
        }
        return ContainerRequest.read(
                body, fleet.members().stream().map(Member::name).collect(Collectors.toSet()));
    }

    /// The chosen node lacks the image; another may have it.
    private static final class NoImage extends Exception {
        private static final long serialVersionUID = 1;
        private final transient Expression image;
        private final String text;

        NoImage(String image, String text) {
            this.image = new Expression("image", true, image, false);
            this.text = text;
        }

        /// The answer upon which a client pulls the image.
        ApiError answer() {
            return ApiError.notFound(text);
        }
    }

    private void create(Exchange exchange, ContainerRequest request, Need need, NoImage before)
            throws IOException, InterruptedException {
        try {
            create(exchange, request, need);
        } catch (NoImage e) {
            throw e.answer();
        } catch (ApiError e) {
            throw e.status() == 500 ? before.answer() : e;
        }
    }

    private void create(Exchange exchange, ContainerRequest request, Need need)
            throws IOException, InterruptedException, NoImage {
        long lookedAtNanos = System.nanoTime();
        Map<Member, Candidate> nodes = survey.candidates(need);
        String name = exchange.query().text("name").replaceFirst("^/", "");
        Scheduler.Reservation reservation = scheduler.reserve(need, name, nodes, lookedAtNanos);
        Member member = reservation.member();
        JsonObject answer;
        try {
            String path = "/containers/create" + Target.raw(exchange.rawQuery());
            answer =
                    JsonObject.parse(
                            member.ask(
                                    "POST",
                                    member.target(exchange.version(), path),
                                    Map.of(),
                                    request.body().bytes()));
        } catch (Member.Refusal e) {
            reservation.cancel();
            String image = request.body().text("Image");
            if (e.status() == 404 && String.valueOf(e.getMessage()).startsWith("No such image")) {
                throw new NoImage(withTag(image), String.valueOf(e.getMessage()));
            }
            throw Forwarding.broken(member, e);
        } catch (IOException e) { // it may have been made all the same
            reservation.made();
            throw Forwarding.broken(member, e);
        }
        reservation.made();
        finder.remember(answer.text("Id"), member);
        var warnings = new ArrayList<>(answer.texts("Warnings"));
        warnings.addAll(request.warnings());
        exchange.send(201, "application/json", answer.put(warnings, "Warnings").bytes());
    }

    private static String withTag(String image) {
        boolean tagged = image.substring(image.lastIndexOf('/') + 1).matches(".*[:@].*");
        return tagged ? image : image + ":latest";
    }
}
