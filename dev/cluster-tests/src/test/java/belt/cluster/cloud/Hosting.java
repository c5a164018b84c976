package belt.cluster.cloud;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// What a site rents in addition to machines: a DNS zone on {@link ZoneServers}, and S3 storage on SeaweedFS.
public final class Hosting {
    public static final String ZONE = "shop.test";
    public static final String ADDRESS = "198.51.100.8";
    public static final String ADDRESS_V6 = "2001:db8::8";

    /// Installed by `dev/judges`.
    public static final Path SEAWEEDFS = Path.of("/var/cache/belt-judges/bin/weed");

    private static final int S3_PORT = 8333;
    private static final String S3_KEY = "shop";
    private static final String S3_SECRET = "an-example-secret";

    static final Map<String, String> ENVIRONMENT =
            Map.of(
                    "TSIG_SECRET",
                    ZoneServers.TSIG_SECRET,
                    "S3_URL",
                    "http://" + ADDRESS + ":" + S3_PORT,
                    "S3_CREDENTIALS",
                    "AWS_ACCESS_KEY_ID=" + S3_KEY + "\nAWS_SECRET_ACCESS_KEY=" + S3_SECRET);

    private final Namespace namespace;
    private final ZoneServers zone;
    private final Daemon storage;

    private Hosting(Namespace namespace, ZoneServers zone, Daemon storage) {
        this.namespace = namespace;
        this.zone = zone;
        this.storage = storage;
    }

    static Hosting start(Internet internet, Path directory)
            throws IOException, InterruptedException {
        Namespace namespace = Namespace.create("hosting");
        internet.plug(namespace, "wan", Internet.PUBLIC, ADDRESS, Internet.MTU);
        namespace.ip(
                """
                addr add %s/32 dev wan
                addr add %s/64 dev wan nodad
                route add ::/0 via %s
                %s
                """
                        .formatted(ADDRESS, ADDRESS_V6, Services.ADDRESS_V6, Internet.ROUTES));
        return new Hosting(
                namespace,
                ZoneServers.start(namespace.kernel(), directory),
                startStorage(namespace, directory));
    }

    /// SeaweedFS keeps sockets with fixed names in `/tmp`, so each bed gives it a private one.
    private static Daemon startStorage(Namespace namespace, Path directory)
            throws IOException, InterruptedException {
        Path data = Files.createDirectory(directory.resolve("s3"));
        Files.writeString(
                data.resolve("s3.json"),
                """
                {"identities": [{"name": "shop", "actions": ["Admin"], "credentials": [{"accessKey": "%s", "secretKey": "%s"}]}]}
                """
                        .formatted(S3_KEY, S3_SECRET));
        return Daemon.start(
                namespace.kernel(),
                S3_PORT,
                directory.resolve("s3.log"),
                List.of(
                        "nice", // after a race at its start, it can spin for as long as it runs
                        "unshare",
                        "--mount",
                        "sh",
                        "-c",
                        "mount --bind \"$0\" /tmp && cd /tmp && exec \"$@\"",
                        data.toString(),
                        SEAWEEDFS.toString(),
                        "server",
                        "-s3",
                        "-ip=" + ADDRESS,
                        "-master.telemetry=false",
                        "-master.volumeSizeLimitMB=64",
                        "-master.peers=none",
                        "-volume.max=200",
                        "-s3.port=" + S3_PORT,
                        "-s3.port.iceberg=0",
                        "-s3.config=s3.json",
                        "-dir=/tmp"));
    }

    void close() throws InterruptedException {
        zone.close();
        storage.close();
        namespace.remove();
    }
}
