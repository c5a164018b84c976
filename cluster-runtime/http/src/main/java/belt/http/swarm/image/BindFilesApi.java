package belt.http.swarm.image;

import belt.core.codec.MalformedException;
import belt.core.codec.RecordCodec;
import belt.http.server.Exchange;
import belt.http.server.Permission;
import belt.http.server.Router;
import belt.http.swarm.node.BindFiles;
import belt.http.swarm.node.LocalNode;
import belt.model.BindStatus;
import belt.model.WrittenFiles;
import belt.model.image.ClusterImage;
import belt.spec.ApiError;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/// `/belt/v1/binds`. Lists of files can be long, so they are encoded with {@link RecordCodec}.
public record BindFilesApi(LocalNode local) {
    private static final String PATH = "/belt/v1/binds";
    private static final String BINARY = "application/x-protobuf";
    private static final int MAX_BODY_BYTES = 8 << 20;

    public void addTo(Router router) {
        router.on(Permission.DEPLOY, "GET", PATH + "/index", (exchange, _) -> index(exchange))
                .on(
                        Permission.DEPLOY,
                        "POST",
                        PATH + "/missing",
                        (exchange, _) -> missing(exchange))
                .on(Permission.DEPLOY, "GET", PATH + "/written", (exchange, _) -> written(exchange))
                .on(Permission.DEPLOY, "POST", PATH + "/copies", (exchange, _) -> copies(exchange));
    }

    private BindFiles files() {
        return local.images()
                .orElseThrow(() ->
                        ApiError.notFound("this node has no engine, so it has no bind mounts"))
                .bindFiles();
    }

    private void index(Exchange exchange) throws IOException, InterruptedException {
        String image = exchange.query().text("image");
        if (ClusterImage.find(image).filter(each -> !each.digest().isEmpty()).isEmpty()) {
            throw ApiError.badRequest("'" + image + "' is not a pinned cluster image");
        }
        exchange.mayBeSilent();
        exchange.send(200, BINARY, files().index(image).encode());
    }

    /// The request and the response have one digest on each line.
    private void missing(Exchange exchange) throws IOException, InterruptedException {
        List<String> layers =
                new String(exchange.body(MAX_BODY_BYTES), StandardCharsets.UTF_8).lines().toList();
        exchange.send(
                200,
                "text/plain",
                String.join("\n", files().missingLayers(layers)).getBytes(StandardCharsets.UTF_8));
    }

    private void written(Exchange exchange) throws IOException, InterruptedException {
        String seconds = exchange.query().text("seconds");
        if (!seconds.matches("[0-9]{1,9}")) {
            throw ApiError.badRequest("'" + seconds + "' is not a number of seconds");
        }
        exchange.mayBeSilent();
        WrittenFiles written =
                files().written(
                                exchange.query().text("volume"),
                                exchange.query().text("subpath"),
                                exchange.query().text("container"),
                                Duration.ofSeconds(Long.parseLong(seconds)));
        exchange.send(200, BINARY, RecordCodec.of(WrittenFiles.class).encode(written));
    }

    private void copies(Exchange exchange) throws IOException, InterruptedException {
        try {
            files().recordCopies(
                            exchange.query().text("volume"),
                            RecordCodec.of(BindStatus.Copies.class)
                                    .decode(exchange.body(MAX_BODY_BYTES))
                                    .files());
        } catch (MalformedException e) {
            throw ApiError.badRequest("invalid list of copies: " + e.getMessage());
        }
        exchange.empty(200);
    }
}
