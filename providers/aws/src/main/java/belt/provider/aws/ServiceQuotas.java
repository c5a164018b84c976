package belt.provider.aws;

import belt.core.json.JsonReader;
import belt.provider.aws.api.Ec2Region;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;

/// Reads EC2's quotas from the Service Quotas API. This single call uses the SDK's signer, which avoids another client library.
record ServiceQuotas(SdkHttpClient http, AwsSettings settings, AwsCredentials credentials) {
    private static final Logger LOG = LoggerFactory.getLogger(ServiceQuotas.class);
    private static final int MAX_RESPONSE_BYTES = 1 << 16;

    /// Empty if the quota cannot be read, for example without the permission or at a compatible cloud.
    OptionalLong find(Ec2Region region, String code) {
        try {
            HttpExecuteResponse response = http.prepareRequest(request(region.name(), code)).call();
            try (InputStream body =
                    response.responseBody()
                            .map(InputStream.class::cast)
                            .orElseGet(InputStream::nullInputStream)) {
                String text =
                        new String(body.readNBytes(MAX_RESPONSE_BYTES), StandardCharsets.UTF_8);
                if (response.httpResponse().isSuccessful()
                        && JsonReader.parse(text) instanceof Map<?, ?> json
                        && json.get("Quota") instanceof Map<?, ?> quota
                        && quota.get("Value") instanceof Number value) {
                    return OptionalLong.of(value.longValue());
                }
                LOG.debug(
                        "reading quota {} failed: status {}",
                        code,
                        response.httpResponse().statusCode());
            }
        } catch (IOException | UncheckedIOException | SdkException | JsonReader.Malformed e) {
            LOG.debug("reading quota {} failed: {}", code, e.getMessage());
        }
        return OptionalLong.empty();
    }

    /// A custom endpoint gets this call too, so that another cloud's credentials never reach AWS.
    private HttpExecuteRequest request(String region, String code) {
        URI endpoint =
                settings.endpoint()
                        .orElseGet(() ->
                                URI.create(
                                        "https://servicequotas."
                                                + region
                                                + (region.startsWith("cn-")
                                                        ? ".amazonaws.com.cn"
                                                        : ".amazonaws.com")));
        String json = "{\"ServiceCode\":\"ec2\",\"QuotaCode\":\"" + code + "\"}";
        var body = ContentStreamProvider.fromUtf8String(json);
        SdkHttpRequest unsigned =
                SdkHttpRequest.builder()
                        .method(SdkHttpMethod.POST)
                        .uri(endpoint)
                        .putHeader("Content-Type", "application/x-amz-json-1.1")
                        .putHeader("Content-Length", Integer.toString(json.length()))
                        .putHeader("X-Amz-Target", "ServiceQuotasV20190624.GetServiceQuota")
                        .build();
        SdkHttpRequest signed =
                AwsV4HttpSigner.create()
                        .sign(each ->
                                each.identity(credentials.provider().resolveCredentials())
                                        .request(unsigned)
                                        .payload(body)
                                        .putProperty(
                                                AwsV4HttpSigner.SERVICE_SIGNING_NAME,
                                                "servicequotas")
                                        .putProperty(AwsV4HttpSigner.REGION_NAME, region))
                        .request();
        return HttpExecuteRequest.builder().request(signed).contentStreamProvider(body).build();
    }
}
