package belt.spec.check;

import belt.core.json.JsonObject;
import belt.model.ClusterSpec;
import belt.model.ExternalCa;
import belt.net.Cidr;
import belt.spec.ApiError;
import belt.spec.Rpc;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Validates the cluster's spec and related requests.
public final class SwarmCheck {
    private static final Duration MIN_CERT_EXPIRY = Duration.ofHours(1);
    private static final int MIN_DATA_PATH_PORT = 1024;
    private static final int MAX_DATA_PATH_PORT = 49_151;
    private static final int MAX_PORT = 65_535;
    private static final int MAX_SUBNET_SIZE = 29;
    private static final int DEFAULT_SUBNET_SIZE = 24;

    private SwarmCheck() {}

    /// @throws ApiError for what Swarm refuses, and for what belt does not support yet
    public static void check(ClusterSpec spec) {
        if (!spec.name().equals("default")) {
            throw ApiError.badRequest("swarm spec must be named \"default\"");
        }
        if (spec.nodeCertExpiry().compareTo(MIN_CERT_EXPIRY) < 0) {
            throw Rpc.invalidArgument("minimum certificate expiry time is: 1h0m0s");
        }
        if (spec.taskHistoryRetentionLimit() < 0) {
            throw Rpc.invalidArgument("TaskHistoryRetentionLimit cannot be negative");
        }
        spec.externalCas().forEach(SwarmCheck::checkUrl);
    }

    private static void checkUrl(ExternalCa ca) {
        try {
            var url = new URI(ca.url());
            if (url.getUserInfo() != null) {
                throw Rpc.invalidArgument(
                        "the URL of an external CA cannot have a user or a password");
            }
            if ("https".equals(url.getScheme())
                    && url.getHost() != null
                    && url.getPort() <= MAX_PORT) {
                return;
            }
        } catch (URISyntaxException _) {
            // refused below
        }
        throw Rpc.invalidArgument(
                "the URL of an external CA must be like https://ca.example:8888/api/v1/cfssl/sign, not \""
                        + ca.url()
                        + "\"");
    }

    /// Refuses a CA of the operator's own for a new cluster, where it would otherwise be ignored.
    ///
    /// @param ca the requested `CAConfig`
    public static void checkInitialCa(JsonObject ca) {
        if (!ca.text("SigningCACert").isEmpty()
                || !ca.text("SigningCAKey").isEmpty()
                || !ca.objects("ExternalCAs").isEmpty()) {
            throw Rpc.unimplemented(
                    "a new cluster starts with a generated CA: switch to your own afterward with docker swarm"
                            + " ca --rotate --ca-cert FILE and --ca-key or --external-ca");
        }
    }

    /// @param port 0 means the default
    public static void checkDataPathPort(long port) {
        if (port != 0 && (port < MIN_DATA_PATH_PORT || port > MAX_DATA_PATH_PORT)) {
            throw ApiError.badRequest(
                    "Datapath port number is not in valid range (1024-49151) : " + port);
        }
    }

    /// @param pools in CIDR form; empty means the default
    /// @param size prefix length of new networks; 0 means the default
    public static void checkAddressPools(List<String> pools, long size) {
        if (size < 0 || size > MAX_SUBNET_SIZE) {
            throw ApiError.badRequest("subnet size is out of range: " + size);
        }
        long wanted = size == 0 ? DEFAULT_SUBNET_SIZE : size;
        var seen = new ArrayList<Cidr>();
        for (String text : pools) {
            Cidr pool =
                    Cidr.find(text)
                            .filter(each -> text.indexOf('/') > 0 && !each.isIpv6())
                            .orElseThrow(() ->
                                    ApiError.badRequest(
                                            "invalid base pool "
                                                    + text
                                                    + ": it must be an IPv4 range such as"
                                                    + " 10.20.0.0/16"));
            if (pool.prefix() > wanted) {
                throw ApiError.badRequest(
                        "invalid CIDR: \""
                                + text
                                + "\". Subnet size is too small for pool: "
                                + wanted);
            }
            for (Cidr other : seen) {
                if (other.overlaps(pool)) {
                    throw ApiError.badRequest(
                            "invalid base pool " + text + ": it overlaps " + other);
                }
            }
            seen.add(pool);
        }
    }
}
