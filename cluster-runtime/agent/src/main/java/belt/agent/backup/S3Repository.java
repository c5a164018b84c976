package belt.agent.backup;

import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.Sha256;
import belt.core.codec.RecordCodec;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// Creates a repository in S3 with a conditional write, which restic does not offer. The first job to write the object `belt-seed` decides the
/// key and the configuration; every job that finds that object completes the repository from it. Not thread-safe.
final class S3Repository {
    private static final Pattern LOCATION =
            Pattern.compile("s3:(?:(https?)://|//)?([\\w.:-]+)/([\\w.-]+)((?:/[\\w.-]+)*)/?");
    private static final Pattern REGION = Pattern.compile("<Region>([\\w-]+)</Region>");
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final String DEFAULT_REGION = "us-east-1";
    private static final String SEED = "belt-seed";
    private static final int ATTEMPTS = 5;

    private final String bucket;
    private final String prefix;
    private final Map<String, String> environment;
    private final InstantSource clock;
    private String region;

    private S3Repository(Matcher location, Map<String, String> environment, InstantSource clock) {
        this.bucket =
                Objects.requireNonNullElse(location.group(1), "https")
                        + "://"
                        + location.group(2)
                        + "/"
                        + location.group(3);
        this.prefix = location.group(4) + "/";
        this.environment = environment;
        this.clock = clock;
        this.region = environment.getOrDefault("AWS_DEFAULT_REGION", DEFAULT_REGION);
    }

    /// @return empty unless the location is in S3 and the environment has an access key
    static Optional<S3Repository> find(
            String location, Map<String, String> environment, InstantSource clock) {
        Matcher parts = LOCATION.matcher(location);
        return parts.matches()
                        && environment.containsKey("AWS_ACCESS_KEY_ID")
                        && environment.containsKey("AWS_SECRET_ACCESS_KEY")
                ? Optional.of(new S3Repository(parts, environment, clock))
                : Optional.empty();
    }

    /// @return false if the server cannot be used this way, so that restic has to create the repository
    boolean createIfMissing(RepositoryOpener.Seed own) throws IOException, InterruptedException {
        RecordCodec<RepositoryOpener.Seed> codec = RecordCodec.of(RepositoryOpener.Seed.class);
        try (HttpClient http =
                HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .connectTimeout(TIMEOUT)
                        .build()) {
            Optional<String> keys = findKeys(http);
            if (keys.isEmpty()) {
                return false;
            }
            if (!keys.get().contains("<Key>")) {
                HttpResponse<byte[]> put = send(http, "PUT", prefix + SEED, codec.encode(own));
                if (put.statusCode() == 400 || put.statusCode() == 501) {
                    return false;
                }
                require(put, 200, 412);
            }
            // The seed is read first: one that was written after the configuration must be ignored.
            HttpResponse<byte[]> seed = require(send(http, "GET", prefix + SEED), 200, 404);
            if (require(send(http, "GET", prefix + "config"), 200, 404).statusCode() == 404) {
                if (seed.statusCode() == 404) {
                    throw RepositoryOpener.configLost(bucket + prefix);
                }
                RepositoryOpener.Seed winner = codec.decode(seed.body());
                require(
                        send(
                                http,
                                "PUT",
                                prefix + "keys/" + winner.keyName(),
                                winner.key().toArray()),
                        200,
                        412);
                require(send(http, "PUT", prefix + "config", winner.config().toArray()), 200, 412);
            }
            if (seed.statusCode() == 200) {
                send(http, "DELETE", prefix + SEED);
            }
            return true;
        }
    }

    /// Lists the repository's keys, and creates the bucket if it is missing.
    private Optional<String> findKeys(HttpClient http) throws InterruptedException {
        String query =
                "?list-type=2&prefix="
                        + URLEncoder.encode(prefix.substring(1) + "keys/", StandardCharsets.UTF_8);
        try {
            HttpResponse<byte[]> list = send(http, "GET", query);
            Matcher expected = REGION.matcher(text(list));
            if (list.statusCode() != 200 && expected.find()) {
                region = expected.group(1);
                list = send(http, "GET", query);
            }
            if (list.statusCode() == 404) {
                String body =
                        region.equals(DEFAULT_REGION)
                                ? ""
                                : "<CreateBucketConfiguration><LocationConstraint>"
                                        + region
                                        + "</LocationConstraint></CreateBucketConfiguration>";
                send(http, "PUT", "", body.getBytes(StandardCharsets.UTF_8));
                list = send(http, "GET", query);
            }
            return list.statusCode() == 200 ? Optional.of(text(list)) : Optional.empty();
        } catch (IOException | IllegalArgumentException _) {
            return Optional.empty(); // restic may have a proxy or a CA that this client lacks
        }
    }

    private static String text(HttpResponse<byte[]> response) {
        return new String(response.body(), StandardCharsets.UTF_8);
    }

    private static HttpResponse<byte[]> require(
            HttpResponse<byte[]> response, int status, int alternative) throws BackupFailure {
        if (response.statusCode() != status && response.statusCode() != alternative) {
            throw new BackupFailure(
                    "creating the repository failed: "
                            + response.request().method()
                            + " "
                            + response.uri()
                            + " returned status "
                            + response.statusCode());
        }
        return response;
    }

    /// Never overwrites an object.
    private HttpResponse<byte[]> send(HttpClient http, String method, String path, byte... body)
            throws IOException, InterruptedException {
        boolean conditional = method.equals("PUT") && !path.isEmpty();
        for (int attempt = 1; ; attempt++) {
            HttpRequest.Builder request = signed(method, URI.create(bucket + path), body);
            if (conditional) {
                request.header("If-None-Match", "*");
            }
            HttpResponse<byte[]> response;
            try {
                response = http.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
            } catch (IOException e) {
                throw new BackupFailure(
                        "creating the repository failed: %s %s received no complete response from the storage service: %s"
                                .formatted(
                                        method,
                                        bucket + path,
                                        Objects.requireNonNullElse(
                                                e.getMessage(), e.getClass().getSimpleName())));
            }
            int status = response.statusCode();
            if (attempt == ATTEMPTS
                    || !(status == 500 || status == 503 || (status == 409 && conditional))) {
                return response;
            }
            Deadline.in(TIMEOUT).pause(Duration.ofSeconds(attempt));
        }
    }

    /// Signs with AWS Signature Version 4.
    private HttpRequest.Builder signed(String method, URI uri, byte[] body) {
        String time = TIME.format(clock.instant());
        String hash = Sha256.ofBytes(body);
        var headers = new TreeMap<>(Map.of("x-amz-content-sha256", hash, "x-amz-date", time));
        Optional.ofNullable(environment.get("AWS_SESSION_TOKEN"))
                .ifPresent(token -> headers.put("x-amz-security-token", token));
        HttpRequest.Builder request =
                HttpRequest.newBuilder(uri)
                        .timeout(TIMEOUT)
                        .method(method, HttpRequest.BodyPublishers.ofByteArray(body));
        headers.forEach(request::header);
        headers.put(
                "host",
                uri.getAuthority()
                        .replaceFirst(uri.getScheme().equals("https") ? ":443$" : ":80$", ""));
        String names = String.join(";", headers.keySet());
        String canonical =
                String.join(
                        "\n",
                        method,
                        uri.getRawPath(),
                        Objects.requireNonNullElse(uri.getRawQuery(), ""),
                        headers.entrySet().stream()
                                .map(each -> each.getKey() + ":" + each.getValue() + "\n")
                                .collect(Collectors.joining()),
                        names,
                        hash);
        List<String> scope = List.of(time.substring(0, 8), region, "s3", "aws4_request");
        byte[] key =
                ("AWS4" + environment.get("AWS_SECRET_ACCESS_KEY"))
                        .getBytes(StandardCharsets.UTF_8);
        for (String part : scope) {
            key = hmac(key, part);
        }
        byte[] signature =
                hmac(
                        key,
                        String.join(
                                "\n",
                                "AWS4-HMAC-SHA256",
                                time,
                                String.join("/", scope),
                                Sha256.ofText(canonical)));
        return request.header(
                "Authorization",
                "AWS4-HMAC-SHA256 Credential=%s/%s, SignedHeaders=%s, Signature=%s"
                        .formatted(
                                environment.get("AWS_ACCESS_KEY_ID"),
                                String.join("/", scope),
                                names,
                                HexFormat.of().formatHex(signature)));
    }

    private static byte[] hmac(byte[] key, String text) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, "HmacSHA256"));
            return mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException e) {
            throw new BeltException.Bug("HMAC-SHA256 is not available", e);
        }
    }
}
