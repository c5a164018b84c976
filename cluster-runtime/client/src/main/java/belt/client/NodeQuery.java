package belt.client;

import belt.core.codec.MalformedException;
import belt.core.json.JsonObject;
import belt.model.InactiveCopy;
import belt.model.kernel.KernelOrder;
import belt.model.kernel.KernelPolicy;
import belt.model.kernel.KernelStatus;
import belt.model.state.AccessPolicy;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/// A read-only request for one node, which can be sent directly ({@link ClusterClient#ask}) or through the leader ({@link SessionClient#ask}).
public final class NodeQuery<T> {
    private final String target;
    private final BiFunction<ApiRequests, byte[], T> decoder;

    private NodeQuery(String target, BiFunction<ApiRequests, byte[], T> decoder) {
        this.target = target;
        this.decoder = decoder;
    }

    private NodeQuery(String target, Function<JsonObject, T> decoder) {
        this(target, (api, body) -> decoder.apply(api.object(body)));
    }

    String target() {
        return target;
    }

    T decode(ApiRequests api, byte[] body) {
        return decoder.apply(api, body);
    }

    public <R> NodeQuery<R> map(Function<T, R> mapper) {
        return new NodeQuery<>(target, decoder.andThen(mapper));
    }

    public static NodeQuery<NodeInfo> info() {
        return new NodeQuery<>("/belt/v1/node", NodeInfo::of);
    }

    public static NodeQuery<SystemClient.Versions> versions() {
        return new NodeQuery<>(
                "/version",
                json ->
                        new SystemClient.Versions(
                                json.text("Version"), json.text("KernelVersion")));
    }

    /// When a node's certificates expire.
    ///
    /// @param node empty outside a cluster
    /// @param api empty if the node has no API certificate
    public record CertificateExpiry(Optional<Instant> node, Optional<Instant> api) {}

    public static NodeQuery<CertificateExpiry> certificateExpiry() {
        return new NodeQuery<>(
                "/metrics",
                (_, body) ->
                        new CertificateExpiry(findExpiry(body, "node"), findExpiry(body, "api")));
    }

    private static Optional<Instant> findExpiry(byte[] metrics, String kind) {
        String name = "belt_" + kind + "_certificate_expiry_timestamp_seconds ";
        return new String(metrics, StandardCharsets.UTF_8)
                .lines()
                .filter(line -> line.startsWith(name))
                .findFirst()
                .map(line ->
                        Instant.ofEpochSecond(
                                (long) Double.parseDouble(line.substring(name.length()))));
    }

    public static NodeQuery<List<InactiveCopy>> volumeCopies() {
        return new NodeQuery<>(
                "/belt/v1/volume-copies",
                reply -> reply.objects("Copies").stream().map(DiskClient::copy).toList());
    }

    public static NodeQuery<ContainerDetails> container(TaskSummary task) {
        return new NodeQuery<>(
                "/containers/" + ApiRequests.word(task.containerId()) + "/json",
                ContainerDetails::of);
    }

    /// Only available through the leader.
    public static NodeQuery<AccessStatus> access() {
        return new NodeQuery<>(AccessPolicy.STATUS, AccessStatus::of);
    }

    /// The result of the latest kernel settings. Only available through the leader.
    public static NodeQuery<KernelStatus> kernel() {
        return new NodeQuery<>(KernelOrder.STATUS, NodeQuery::kernelStatus);
    }

    /// How the node's kernel compares with these settings. Only available through the leader.
    public static NodeQuery<KernelStatus> kernel(KernelPolicy policy, KernelOrder.Mode mode) {
        return new NodeQuery<>(KernelOrder.previewTarget(policy, mode), NodeQuery::kernelStatus);
    }

    private static KernelStatus kernelStatus(ApiRequests api, byte[] body) {
        try {
            return KernelStatus.decode(body);
        } catch (MalformedException e) {
            throw api.notUnderstood(new IOException(e.getMessage(), e));
        }
    }

    /// The ID of an image; fails with `NotFound` if the node does not have it.
    ///
    /// @param reference a name without slashes, and a tag
    public static NodeQuery<String> imageId(String reference) {
        return new NodeQuery<>("/images/" + reference + "/json", image -> image.text("Id"));
    }

    /// What the node knows about the cluster's networks in its kernel.
    ///
    /// @param brief whether the node may skip the expensive search for differences
    public static NodeQuery<NetworkFacts> networkFacts(boolean brief) {
        return new NodeQuery<>("/belt/v1/diagnosis" + (brief ? "?brief=1" : ""), NetworkFacts::of);
    }

    /// Probes the paths from other nodes until the probe's window ends.
    public static NodeQuery<PathReport> paths(PathProbe probe) {
        return new NodeQuery<>("/belt/v1/diagnosis/probe" + probe.query(), PathReport::of);
    }

    /// Sends packets like those of clients and tasks until the window ends.
    ///
    /// @param peer the address of a node whose published ports are tested; empty for none
    /// @param neighbours addresses whose owners are looked up
    public static NodeQuery<WayReport> ways(Duration window, String peer, List<String> neighbours) {
        var target = new StringBuilder("/belt/v1/diagnosis/ways?seconds=" + window.toSeconds());
        if (!peer.isEmpty()) {
            target.append("&peer=").append(ApiRequests.word(peer));
        }
        neighbours.forEach(each -> target.append("&neighbour=").append(ApiRequests.word(each)));
        return new NodeQuery<>(target.toString(), WayReport::of);
    }

    /// Runs a trial container, and waits for it until the window ends.
    ///
    /// @param run the same number waits for the same container again
    public static NodeQuery<WorkReport> work(int run, Duration window) {
        return new NodeQuery<>(
                "/belt/v1/diagnosis/work?run=" + run + "&seconds=" + window.toSeconds(),
                WorkReport::of);
    }

    /// What the node's packet filter reports about the probes that it drops within a time.
    ///
    /// @param port the UDP port of the networks' packets
    public static NodeQuery<String> drops(Duration time, int port) {
        return new NodeQuery<>(
                "/belt/v1/diagnosis/drops?seconds=" + time.toSeconds() + "&port=" + port,
                response -> response.text("Output"));
    }
}
