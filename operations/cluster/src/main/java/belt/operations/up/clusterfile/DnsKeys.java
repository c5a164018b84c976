package belt.operations.up.clusterfile;

import belt.operations.workspace.file.Key;
import belt.operations.workspace.file.ValueType.Basic;
import belt.operations.workspace.file.ValueType.Choice;
import belt.operations.workspace.file.ValueType.ListOf;
import belt.operations.workspace.file.ValueType.OneOf;
import belt.operations.workspace.file.ValueType.Range;
import belt.operations.workspace.file.ValueType.Section;

/// Defines the keys under `dns` in `belt.yaml`, which depend on the DNS provider.
final class DnsKeys {
    static final int DEFAULT_NODES = 3;
    static final int DEFAULT_PORT = 53;

    static final Range NODES = new Range(1, 8);
    static final Choice ALGORITHMS = Choice.of("hmac-sha256", "hmac-sha384", "hmac-sha512");
    private static final OneOf SECONDS = new OneOf(Basic.DURATION, Basic.COUNT);

    static final Key TTL =
            Key.optional("ttl", SECONDS, "TTL of the records, up to `1h`").withDefault("60s");
    static final Key CHALLENGE_DELAY =
            Key.optional(
                            "challenge_delay",
                            SECONDS,
                            "Time for a new record to reach all name servers of the zone")
                    .withDefault("30s");
    static final Key KEY_ALGORITHM =
            Key.optional("key_algorithm", ALGORITHMS, "Algorithm of the TSIG key")
                    .withDefault("hmac-sha256");
    static final Key API_URL =
            Key.optional("api_url", Basic.STRING, "Address of the API")
                    .withDefault("https://api.cloudflare.com/client/v4");

    private static final Section COMMON =
            Section.of(
                    Key.required(
                            "zones",
                            new ListOf(Basic.STRING),
                            "Zones to manage; routes outside them are ignored"),
                    TTL,
                    Key.optional(
                                    "nodes",
                                    NODES,
                                    "Number of addresses to publish for each of IPv4 and IPv6")
                            .withDefault(DEFAULT_NODES),
                    Key.optional(
                            "take_over",
                            new ListOf(Basic.STRING),
                            "Hostnames whose [existing records](dns.md#record-ownership) belt may replace"),
                    CHALLENGE_DELAY);

    static final Section RFC_2136 =
            provider(
                    "rfc2136",
                    Key.required(
                            "server", Basic.STRING, "Hostname or IP address of the primary server"),
                    Key.optional("port", new Range(1, 65_535), "TCP port of the server")
                            .withDefault(DEFAULT_PORT),
                    Key.required("key_name", Basic.STRING, "Name of the TSIG key"),
                    KEY_ALGORITHM,
                    Key.required(
                            "secret",
                            Basic.STRING,
                            "`${VARIABLE}` that contains the TSIG secret in Base64"));

    static final Section CLOUDFLARE =
            provider(
                    "cloudflare",
                    Key.required(
                            "token",
                            Basic.STRING,
                            "`${VARIABLE}` that contains an API token with permission to read the zones and edit their DNS records"),
                    API_URL);

    private DnsKeys() {}

    private static Section provider(String name, Key... own) {
        return Section.of(Key.required("provider", Choice.of(name), "DNS provider"))
                .plus(COMMON)
                .plus(Section.of(own));
    }
}
