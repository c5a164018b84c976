package belt.gateway;

import belt.core.json.JsonObject;
import belt.http.server.Exchange;
import belt.spec.ApiError;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// `docker pull`, `import` and `load` on all nodes at once.
final class ImageBroadcast {
    private static final String REGISTRY_LOGIN = "X-Registry-Auth";

    private final Fleet fleet;

    ImageBroadcast(Fleet fleet) {
        this.fleet = fleet;
    }

    void pull(Exchange exchange) throws IOException, InterruptedException {
        String image = exchange.query().text("fromImage");
        if (image.isEmpty()) {
            load(exchange);
            return;
        }
        String tag = exchange.query().text("tag");
        String name = tag.isEmpty() ? image : image + (tag.contains(":") ? "@" : ":") + tag;
        var headers = new HashMap<String, String>();
        String login = exchange.header(REGISTRY_LOGIN);
        if (login != null) {
            headers.put(REGISTRY_LOGIN, login);
        }
        run(exchange, present(), headers, "Pulling " + name + "...", "downloaded", null);
    }

    void load(Exchange exchange) throws IOException, InterruptedException {
        var headers = new HashMap<String, String>();
        String type = exchange.header("Content-Type");
        if (type != null) {
            headers.put("Content-Type", type);
        }
        List<Member> members = present();
        run(
                exchange,
                members,
                headers,
                "Loading the image...",
                "loaded",
                new Spread(members.size()));
    }

    private List<Member> present() {
        List<Member> members =
                fleet.members().stream().filter(each -> each.trouble().isEmpty()).toList();
        if (members.isEmpty()) {
            throw ApiError.unavailable("no node is responding");
        }
        return members;
    }

    private void run(
            Exchange exchange,
            List<Member> members,
            Map<String, String> headers,
            String doing,
            String done,
            @Nullable Spread body)
            throws IOException, InterruptedException {
        String path = exchange.path() + Target.raw(exchange.rawQuery());
        Thread request = Thread.currentThread();
        Thread copying = null;
        if (body == null) {
            exchange.whenClientGone(request::interrupt);
        } else {
            InputStream from = exchange.bodyStream();
            copying = Thread.ofVirtual().name("gateway-load").start(() -> copy(body, from));
        }
        var lines = new ProgressLines(exchange.stream(200, "application/json"));
        try {
            Fleet.Replies<Boolean> replies =
                    fleet.all(
                            members,
                            member -> {
                                lines.status(member.name(), doing);
                                try (InputStream own =
                                        body == null
                                                ? null
                                                : body.branch(members.indexOf(member))) {
                                    one(
                                            member,
                                            member.target(exchange.version(), path),
                                            headers,
                                            own);
                                    lines.status(member.name(), doing + " : " + done);
                                    return true;
                                } catch (IOException e) {
                                    lines.status(member.name(), doing + " : " + e.getMessage());
                                    throw e;
                                }
                            });
            if (!replies.failed().isEmpty()) {
                lines.error(String.join("\n", replies.refusals()));
            }
        } finally {
            if (copying != null) {
                copying.interrupt();
                copying.join();
            }
        }
    }

    private static void copy(Spread body, InputStream from) {
        try {
            body.copy(from);
        } catch (IOException _) {
            // the nodes' streams have broken off too
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static void one(
            Member member, String target, Map<String, String> headers, @Nullable InputStream body)
            throws IOException {
        var error = new AtomicReference<>("");
        int status =
                member.engine()
                        .lines(
                                "POST",
                                target,
                                headers,
                                body,
                                line -> {
                                    JsonObject progress = JsonObject.parse(line);
                                    error.compareAndSet(
                                            "", progress.text("errorDetail", "message"));
                                    error.compareAndSet("", progress.text("error"));
                                    error.compareAndSet("", progress.text("message"));
                                });
        if (status >= 400 || !error.get().isEmpty()) {
            throw new Member.Refusal(Math.max(status, 400), error.get());
        }
    }
}
