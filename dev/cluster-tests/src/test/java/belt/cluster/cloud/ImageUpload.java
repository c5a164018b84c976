package belt.cluster.cloud;

import belt.core.Sha256;
import com.google.gson.Gson;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.security.DigestInputStream;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;

/// Pushes an image in the OCI format to one repository, without an engine.
///
/// @param repository its URL, which ends in `/v2/NAME/`
/// @param token a bearer token that allows pushing
record ImageUpload(HttpClient client, URI repository, String token) {
    private static final String INDEX = "application/vnd.oci.image.index.v1+json";
    private static final String MANIFEST = "application/vnd.oci.image.manifest.v1+json";
    private static final String CONFIG = "application/vnd.oci.image.config.v1+json";
    private static final String LAYER = "application/vnd.oci.image.layer.v1.tar+gzip";
    private static final String BYTES = "application/octet-stream";
    private static final String CREATED = "2026-01-01T00:00:00Z";

    /// Another architecture comes first in the index. Its image contains no programs, so a client that chooses it fails.
    ///
    /// @return the digest of the index
    String push(String tag, ContainerImage image) throws IOException, InterruptedException {
        boolean arm = "aarch64".equals(System.getProperty("os.arch"));
        var foreign =
                new ContainerImage(List.of(ContainerImage.layer("touch foreign")), image.config());
        var manifests =
                List.of(
                        pushPlatform(arm ? "amd64" : "arm64", foreign),
                        pushPlatform(arm ? "arm64" : "amd64", image));
        byte[] index = json(Map.of("schemaVersion", 2, "mediaType", INDEX, "manifests", manifests));
        send("PUT", "manifests/" + tag, INDEX, index);
        return digest(index);
    }

    private Map<String, Object> pushPlatform(String architecture, ContainerImage image)
            throws IOException, InterruptedException {
        var layers = new ArrayList<Map<String, Object>>();
        var diffIds = new ArrayList<String>();
        for (byte[] layer : image.layers()) {
            layers.add(pushBlob(LAYER, layer));
            diffIds.add(uncompressedDigest(layer));
        }
        Map<String, Object> platform = Map.of("os", "linux", "architecture", architecture);
        var config = new TreeMap<>(platform);
        config.put("created", CREATED);
        config.put("config", image.config());
        config.put("rootfs", Map.of("type", "layers", "diff_ids", diffIds));
        config.put(
                "history",
                diffIds.stream()
                        .map(id -> Map.of("created", CREATED, "created_by", "ADD " + id))
                        .toList());
        byte[] manifest =
                json(
                        Map.of(
                                "schemaVersion",
                                2,
                                "mediaType",
                                MANIFEST,
                                "config",
                                pushBlob(CONFIG, json(config)),
                                "layers",
                                layers));
        send("PUT", "manifests/" + digest(manifest), MANIFEST, manifest);
        var entry = new TreeMap<>(descriptor(MANIFEST, manifest));
        entry.put("platform", platform);
        return entry;
    }

    private Map<String, Object> pushBlob(String type, byte[] blob)
            throws IOException, InterruptedException {
        HttpResponse<String> started = send("POST", "blobs/uploads/", BYTES, new byte[0]);
        URI upload = URI.create(started.headers().firstValue("Location").orElseThrow());
        String target = upload.getRawPath() + "?" + upload.getRawQuery();
        send("PUT", target + "&digest=" + digest(blob), BYTES, blob);
        return descriptor(type, blob);
    }

    private HttpResponse<String> send(String method, String path, String type, byte[] body)
            throws IOException, InterruptedException {
        HttpRequest request =
                HttpRequest.newBuilder(repository.resolve(path))
                        .header("Authorization", "Bearer " + token)
                        .header("Content-Type", type)
                        .method(method, BodyPublishers.ofByteArray(body))
                        .build();
        HttpResponse<String> response = client.send(request, BodyHandlers.ofString());
        if (response.statusCode() >= 300) {
            throw new IOException(response + ": " + response.body());
        }
        return response;
    }

    private static Map<String, Object> descriptor(String type, byte[] content) {
        return Map.of("mediaType", type, "digest", digest(content), "size", content.length);
    }

    private static String digest(byte[] content) {
        return "sha256:" + Sha256.ofBytes(content);
    }

    private static String uncompressedDigest(byte[] layer) throws IOException {
        try (var archive =
                new DigestInputStream(
                        new GZIPInputStream(new ByteArrayInputStream(layer)), Sha256.algorithm())) {
            archive.transferTo(OutputStream.nullOutputStream());
            return "sha256:" + HexFormat.of().formatHex(archive.getMessageDigest().digest());
        }
    }

    private static byte[] json(Map<String, Object> members) {
        return new Gson().toJson(members).getBytes(StandardCharsets.UTF_8);
    }
}
