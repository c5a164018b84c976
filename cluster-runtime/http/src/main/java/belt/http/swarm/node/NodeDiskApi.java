package belt.http.swarm.node;

import belt.core.ClaimLabel;
import belt.core.codec.RecordCodec;
import belt.core.json.JsonObject;
import belt.http.dto.VolumeJson;
import belt.http.server.Exchange;
import belt.http.server.Permission;
import belt.http.server.Router;
import belt.model.CopyMetadata;
import belt.model.InactiveCopy;
import belt.model.NodeVolumes;
import belt.model.SnapshotCost;
import belt.model.StagedCopy;
import belt.model.TaskId;
import belt.model.VolumeIdentity;
import belt.spec.ApiError;
import belt.spec.json.JsonWriter;
import belt.spec.json.Words;
import java.io.IOException;
import java.util.Base64;
import java.util.List;

/// `/belt/v1/volumes`: the volumes on this node's own disk, and the node's part of moves and restores.
public final class NodeDiskApi {
    private static final String PATH = "/belt/v1/volumes";

    private final NodeDisk disk;

    public NodeDiskApi(NodeDisk disk) {
        this.disk = disk;
    }

    public void addTo(Router router) {
        router.on(Permission.READ, "GET", PATH, (exchange, _) -> list(exchange))
                .on(
                        Permission.READ,
                        "GET",
                        "/belt/v1/volume-copies",
                        (exchange, _) -> copies(exchange))
                .on(Permission.READ, "GET", SnapshotCost.target("{volume}"), this::snapshotCost)
                .on(Permission.DEPLOY, "GET", "/belt/v1/snapshot-exports/{task}", this::export)
                .on("POST", PATH + "/{volume}/{action}", this::change);
    }

    private void export(Exchange exchange, List<String> parts) throws IOException {
        String task = parts.getFirst();
        disk.takeExport(new TaskId(task))
                .orElseThrow(() -> ApiError.notFound("task " + task + " offers no snapshot"))
                .writeTo(exchange.stream(200, "application/x-tar"));
    }

    private void list(Exchange exchange) throws InterruptedException {
        NodeVolumes volumes = disk.list();
        exchange.json(200, json -> json.object(o -> VolumeJson.writeVolumes(o, volumes)));
    }

    private void copies(Exchange exchange) throws InterruptedException {
        List<InactiveCopy> copies = disk.copies();
        exchange.json(
                200, json -> json.object(o -> o.array("Copies", copies, NodeDiskApi::writeCopy)));
    }

    private void snapshotCost(Exchange exchange, List<String> parts) throws InterruptedException {
        byte[] cost = RecordCodec.of(SnapshotCost.class).encode(disk.snapshotCost(volumeIn(parts)));
        exchange.json(
                200,
                json ->
                        json.object(
                                o -> o.text("Payload", Base64.getEncoder().encodeToString(cost))));
    }

    private static String volumeIn(List<String> parts) {
        String volume = parts.getFirst();
        if (volume.contains("{") || !ClaimLabel.isClaimable(volume)) {
            throw ApiError.badRequest("'" + volume + "' is not a valid volume name");
        }
        return volume;
    }

    private static void writeCopy(JsonWriter json, InactiveCopy copy) {
        CopyMetadata metadata = copy.metadata();
        json.object(o -> {
            o.text("ID", copy.id());
            o.text("Volume", metadata.volume());
            o.text("State", Words.of(metadata.state()));
            o.text("CreatedAt", metadata.created().toString());
            o.number("AgeSeconds", metadata.age().toSeconds());
            o.text("Directory", copy.directory());
            o.number("Size", copy.sizeBytes());
            o.object("Former", former -> VolumeJson.writeIdentity(former, metadata.former()));
            o.object("Staged", staged -> VolumeJson.writeIdentity(staged, metadata.staged()));
            CopyMetadata.Snapshot snapshot = metadata.snapshot();
            if (snapshot != null) {
                o.object("Snapshot", source -> VolumeJson.writeIdentity(source, snapshot.source()));
            }
        });
    }

    private void change(Exchange exchange, List<String> parts)
            throws IOException, InterruptedException {
        String volume = volumeIn(parts);
        JsonObject body = Requests.body(exchange);
        switch (parts.getLast()) {
            case "stage" -> {
                StagedCopy staged = disk.stage(volume, identity(body), body.textMap("Labels"));
                exchange.json(
                        200,
                        json ->
                                json.object(o -> {
                                    o.text("Directory", staged.directory());
                                    o.number("FreeBytes", staged.freeBytes());
                                }));
                return;
            }
            case "seal" -> disk.seal(volume, identity(body));

            case "discard" -> disk.discard(volume, identity(body));
            case "activate" -> {
                if (!disk.activate(volume, identity(body))) {
                    throw ApiError.notFound(
                            "volume " + volume + " has no staged copy with this identity");
                }
            }

            case "remove-copy" -> disk.remove(volume, body.text("ID"));
            default -> throw ApiError.notFound("page not found");
        }
        exchange.empty(200);
    }

    private static VolumeIdentity identity(JsonObject body) {
        VolumeIdentity identity = VolumeJson.readIdentity(body);
        if (identity == null || identity.generation() < 1) {
            throw ApiError.badRequest("an Identity with a positive Generation is required");
        }
        return identity;
    }
}
