package belt.agent.backup;

import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.codec.RecordCodec;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.URLDecoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Document;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;
import software.amazon.awssdk.identity.spi.AwsSessionCredentialsIdentity;
import software.amazon.awssdk.utils.http.SdkHttpUtils;

/// Creates a repository in S3 with a conditional write, which restic does not offer. The first job to write the object `belt-seed` decides the
/// key and the configuration; every job that finds that object completes the repository from it. Not thread-safe.
final class S3Repository {
    private static final Pattern LOCATION =
            Pattern.compile(
                    "s3:(?:(https?)://|//)?([\\w.:-]+|\\[[\\w:.]+](?::\\d+)?)/([\\w.-]+)((?:/(?!\\.\\.?(?:/|$))[^/]+)*)/?");
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final String DEFAULT_REGION = "us-east-1";
    private static final String SEED = "belt-seed";
    private static final int ATTEMPTS = 5;

    private final String bucket;
    private final String prefix;
    private final Map<String, String> environment;
    private final InstantSource clock;
    private String region;

    /// @param prefix begins and ends with a slash, and is not encoded
    private S3Repository(
            String bucket, String prefix, Map<String, String> environment, InstantSource clock) {
        this.bucket = bucket;
        this.prefix = prefix;
        this.environment = environment;
        this.clock = clock;
        String configured = environment.getOrDefault("AWS_DEFAULT_REGION", "");
        this.region = configured.isBlank() ? DEFAULT_REGION : configured;
    }

    /// @return empty unless the location is in S3 and the environment has an access key
    static Optional<S3Repository> find(
            String location, Map<String, String> environment, InstantSource clock) {
        Matcher parts = LOCATION.matcher(decode(location));
        if (!parts.matches()
                || environment.getOrDefault("AWS_ACCESS_KEY_ID", "").isBlank()
                || environment.getOrDefault("AWS_SECRET_ACCESS_KEY", "").isBlank()) {
            return Optional.empty();
        }
        String bucket =
                "%s://%s/%s"
                        .formatted(
                                Objects.requireNonNullElse(parts.group(1), "https"),
                                parts.group(2),
                                parts.group(3));
        return Optional.of(new S3Repository(bucket, parts.group(4) + "/", environment, clock));
    }

    /// restic reads a location with a scheme as a URL, and any other literally.
    private static String decode(String location) {
        if (!location.matches("s3:https?://.*")) {
            return location;
        }
        try {
            return URLDecoder.decode(
                    location.replaceFirst("[?#].*", "").replace("+", "%2B"),
                    StandardCharsets.UTF_8);
        } catch (IllegalArgumentException _) {
            return ""; // restic reports the malformed URL
        }
    }

    /// @return false if the server cannot be used this way, so that restic has to create the repository
    boolean createIfMissing(RepositoryOpener.Seed own) throws IOException, InterruptedException {
        RecordCodec<RepositoryOpener.Seed> codec = RecordCodec.of(RepositoryOpener.Seed.class);
        try (HttpClient http =
                HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .connectTimeout(TIMEOUT)
                        .build()) {
            Optional<Document> keys = findKeys(http);
            if (keys.isEmpty()) {
                return false;
            }
            if (findText(keys.get(), "Key").isEmpty()) {
                HttpResponse<byte[]> put = send(http, "PUT", object(SEED), codec.encode(own));
                if (put.statusCode() == 400 || put.statusCode() == 501) {
                    return false;
                }
                require(put, 200, 412);
            }
            // The seed is read first: one that was written after the configuration must be ignored.
            HttpResponse<byte[]> seed = require(send(http, "GET", object(SEED)), 200, 404);
            if (require(send(http, "GET", object("config")), 200, 404).statusCode() == 404) {
                if (seed.statusCode() == 404) {
                    throw RepositoryOpener.configLost(bucket + prefix);
                }
                RepositoryOpener.Seed winner = codec.decode(seed.body());
                require(
                        send(
                                http,
                                "PUT",
                                object("keys/" + winner.keyName()),
                                winner.key().toArray()),
                        200,
                        412);
                require(send(http, "PUT", object("config"), winner.config().toArray()), 200, 412);
            }
            if (seed.statusCode() == 200) {
                send(http, "DELETE", object(SEED));
            }
            return true;
        }
    }

    /// Lists the repository's keys, and creates the bucket if it is missing.
    private Optional<Document> findKeys(HttpClient http) throws InterruptedException {
        String query =
                "?list-type=2&prefix=" + SdkHttpUtils.urlEncode(prefix.substring(1) + "keys/");
        try {
            HttpResponse<byte[]> list = send(http, "GET", query);
            Optional<String> expected = parse(list).flatMap(error -> findText(error, "Region"));
            if (list.statusCode() != 200 && expected.isPresent()) {
                region = expected.get();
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
            return list.statusCode() == 200 ? parse(list) : Optional.empty();
        } catch (IOException | IllegalArgumentException _) {
            return Optional.empty(); // restic may have a proxy or a CA that this client lacks
        }
    }

    /// @return empty if the body is not XML, such as the error page of a proxy
    private static Optional<Document> parse(HttpResponse<byte[]> response) throws IOException {
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultNSInstance();
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            DocumentBuilder parser = factory.newDocumentBuilder();
            parser.setErrorHandler(new DefaultHandler());
            return Optional.of(parser.parse(new ByteArrayInputStream(response.body())));
        } catch (SAXException _) {
            return Optional.empty();
        } catch (ParserConfigurationException e) {
            throw new BeltException.Bug("the JDK's XML parser lacks a feature", e);
        }
    }

    private static Optional<String> findText(Document document, String element) {
        return Optional.ofNullable(document.getElementsByTagNameNS("*", element).item(0))
                .map(Node::getTextContent)
                .filter(text -> !text.isBlank());
    }

    /// The encoded path of a file of the repository, relative to the bucket.
    private String object(String name) {
        return SdkHttpUtils.urlEncodeIgnoreSlashes(prefix + name);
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

    private HttpRequest.Builder signed(String method, URI uri, byte[] body) {
        // This comes first, because it rejects a host that the signer would take for null.
        HttpRequest.Builder request =
                HttpRequest.newBuilder(uri)
                        .timeout(TIMEOUT)
                        .method(method, HttpRequest.BodyPublishers.ofByteArray(body));
        SdkHttpRequest unsigned =
                SdkHttpRequest.builder().uri(uri).method(SdkHttpMethod.fromValue(method)).build();
        SdkHttpRequest signed =
                AwsV4HttpSigner.create()
                        .sign(signing ->
                                signing.identity(identity())
                                        .request(unsigned)
                                        .payload(ContentStreamProvider.fromByteArray(body))
                                        .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, "s3")
                                        .putProperty(AwsV4HttpSigner.REGION_NAME, region)
                                        .putProperty(AwsV4HttpSigner.DOUBLE_URL_ENCODE, false)
                                        .putProperty(AwsV4HttpSigner.NORMALIZE_PATH, false)
                                        .putProperty(
                                                AwsV4HttpSigner.SIGNING_CLOCK,
                                                clock.withZone(ZoneOffset.UTC)))
                        .request();
        signed.forEachHeader((name, values) -> {
            // The client sets the host itself.
            if (!name.equalsIgnoreCase("Host")) {
                values.forEach(value -> request.header(name, value));
            }
        });
        return request;
    }

    private AwsCredentialsIdentity identity() {
        String id = environment.getOrDefault("AWS_ACCESS_KEY_ID", "");
        String secret = environment.getOrDefault("AWS_SECRET_ACCESS_KEY", "");
        String token = environment.getOrDefault("AWS_SESSION_TOKEN", "");
        return token.isBlank()
                ? AwsCredentialsIdentity.create(id, secret)
                : AwsSessionCredentialsIdentity.create(id, secret, token);
    }
}
