package belt.control.https;

import static belt.control.https.RoutedCluster.routed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import belt.control.ops.RouteChecks;
import belt.control.project.PreviewCluster;
import belt.core.Deadline;
import belt.core.StackLabel;
import belt.core.testkit.Needs;
import belt.model.FileKind;
import belt.model.FileReference;
import belt.model.health.BackendChecks;
import belt.model.health.NodeWarning;
import belt.model.route.BackendProtocol;
import belt.model.route.ProbeRequest;
import belt.model.route.ProxyLabels;
import belt.model.route.RoutePrefix;
import belt.model.state.Maintenance;
import belt.model.state.Maintenance.Response;
import belt.model.state.ProjectPreview;
import belt.model.state.ProxySettings;
import belt.store.Action;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the generated configuration in HAProxy, with loopback addresses. `-Dbelt.haproxy=PROGRAM` selects another version.
class ProxyConfigTest {
    private static final String HAPROXY = System.getProperty("belt.haproxy", "/usr/sbin/haproxy");

    private static final String PREVIEW_SUBNET = "10.9.9.0/24";
    private static final String APPLICATION =
            """

            global
                # Otherwise the kernel would hold a slow visitor's download instead of the proxy.
                tune.sndbuf.client 32768

            frontend application
                bind 127.0.0.1:8001
                bind 127.0.0.1:8002 proto h2
                http-request return status 503 if { path /broken }
                http-request return status 200 hdr set-cookie "%[req.fhdr(cookie)]" content-type text/plain string ok if { path /cookie }
                http-request return status 200 content-type text/plain lf-string "%[req.fhdr(x-forwarded-for)] %[req.fhdr(x-forwarded-proto)] %[fc_http_major]%[req.fhdr(authorization)]%[req.fhdr(x-original-url)]"
            """;

    private final RoutedCluster world = new RoutedCluster();
    private String luaCondition = "feature(LUA)";
    private final Map<Integer, Integer> ports = new HashMap<>();
    @TempDir private Path folder;
    private @Nullable Process haproxy;

    private int port(int configured) {
        while (!ports.containsKey(configured)) {
            try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                if (!ports.containsValue(free.getLocalPort())) {
                    ports.put(configured, free.getLocalPort());
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return Objects.requireNonNull(ports.get(configured));
    }

    /// @param name its part before an underscore is the project
    private void route(String name, String keys) {
        world.services.create(
                routed(
                                name,
                                "front",
                                Stream.of(keys.split(" "))
                                        .map(key -> "route.1." + key)
                                        .toArray(String[]::new))
                        .withLabel(StackLabel.NAME, name.replaceFirst("_.*", "")));
    }

    private void start(ProxySettings settings) throws Exception {
        Needs.program("curl", "curl");
        assumeTrue(
                Files.isExecutable(Path.of(HAPROXY))
                        && "root".equals(System.getProperty("user.name")),
                "needs root and the package haproxy");
        RoutedCluster.certificate(folder, "own", "DNS:*.shop.test");
        String pem = read("own.crt") + read("own.key");
        world.file(FileKind.SECRET, "own", pem);
        route("wild", "host=*.shop.test port=8001 certificate=own");
        route("grpc", "host=grpc.shop.test port=8002 certificate=own protocol=h2c");
        route("plain", "host=plain.test port=8001 https=false");
        route("mismatched", "host=mismatched.test port=8002 https=false");
        route("closed", "host=closed.test port=8003 https=false");
        world.put(ProxySettings.KIND, ProxySettings.NAME, settings);
        world.keepProxy();

        Files.writeString(folder.resolve("own.pem"), pem);
        Files.writeString(
                folder.resolve("certificates.list"),
                world.config(1).replaceAll("/run/secrets/\\S+", "own.pem"));
        Files.writeString(
                folder.resolve("haproxy.cfg"),
                Pattern.compile(" [0-9.]*:(\\d+)")
                        .matcher(
                                world.configuration()
                                                .replace("feature(LUA)", luaCondition)
                                                .replace(PREVIEW_SUBNET, "127.0.9.0/24")
                                        + APPLICATION)
                        .replaceAll(address ->
                                " 127.0.0.1:" + port(Integer.parseInt(address.group(1)))));
        Files.writeString(folder.resolve("admission.lua"), world.config(2));
        List<FileReference> configs = world.proxy().spec().container().configs();
        for (int i = 3; i < configs.size(); i++) {
            Files.writeString(
                    folder.resolve(configs.get(i).target().substring(1)), world.config(i));
        }
        Files.createDirectory(folder.resolve("users"));
        for (FileReference secret : world.proxy().spec().container().secrets()) {
            if (secret.target().startsWith(ProxyConfig.USERS)) {
                Files.writeString(
                        folder.resolve(secret.target().substring(1)),
                        world.cluster.store.<String>read(
                                view -> RouteChecks.text(view, FileKind.SECRET, secret.name())));
            }
        }
        var builder =
                new ProcessBuilder(HAPROXY, "-db", "-f", "haproxy.cfg", "-f", "users")
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(folder.resolve("log").toFile());
        builder.environment()
                .putAll(
                        Map.of(
                                "BELT_FILES",
                                ".",
                                "PROXY_ROOT",
                                folder.toString(),
                                "PROXY_BUFFERS",
                                "200",
                                "PROXY_STREAMS",
                                "24"));
        Process started = builder.start();
        haproxy = started;
        Deadline.in(Duration.ofMinutes(1))
                .await(
                        Duration.ofMillis(20),
                        () -> !started.isAlive() || !send(80, "GET / HTTP/1.0\r\n\r\n").isEmpty());
        assertThat(started.isAlive()).as(read("log")).isTrue();
        assertThat(read("log")).doesNotContain("config :");
    }

    @AfterEach
    void stop() throws InterruptedException {
        if (haproxy != null) {
            haproxy.destroyForcibly().waitFor();
        }
    }

    private String read(String file) {
        try {
            return Files.readString(folder.resolve(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String send(int port, String request) {
        return send("127.0.0.1", port, request);
    }

    /// Empty if the connection fails.
    private String send(String source, int port, String request) {
        try (var socket =
                new Socket(
                        InetAddress.getLoopbackAddress(),
                        port(port),
                        InetAddress.ofLiteral(source),
                        0)) {
            socket.setSoTimeout(30_000);
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException _) {
            return "";
        }
    }

    private String curl(String... words) throws Exception {
        var command =
                new ArrayList<>(
                        List.of(
                                "curl",
                                "-sS",
                                "-m30",
                                "--noproxy",
                                "*",
                                "--cacert",
                                "own.crt",
                                "--connect-to",
                                ":80:127.0.0.1:" + port(80),
                                "--connect-to",
                                ":443:127.0.0.1:" + port(443)));
        command.addAll(List.of(words));
        Process curl =
                new ProcessBuilder(command)
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .start();
        return new String(curl.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    @Test
    void routesWildcardsHttp2BackendsAndLargeHeaders() throws Exception {
        start(ProxySettings.DEFAULT);
        assertThat(curl("https://a.shop.test/")).isEqualTo("127.0.0.1 https 1");
        assertThat(curl("https://grpc.shop.test/")).isEqualTo("127.0.0.1 https 2");
        assertThat(curl("-i", "http://a.shop.test/x")).contains("location: https://a.shop.test/x");
        for (String host : List.of("shop.test", "a.b.shop.test", "ashop.test")) {
            assertThat(curl("http://" + host)).startsWith("no route");
        }
        assertThat(curl("-HHost: Plain.test.:80", "http://plain.test/"))
                .isEqualTo("127.0.0.1 http 1");
        assertThat(curl("-i", "http://any.test" + ProxyConfig.HEALTH)).startsWith("HTTP/1.1 200");

        String cookie = "a=" + "x".repeat(65_536);
        assertThat(
                        curl("--http1.1", "-i", "-HCookie: " + cookie, "https://a.shop.test/cookie")
                                .replace(cookie, "ALL"))
                .contains("set-cookie: ALL");
        // curl sends no more than 64 KB in all by HTTP/2
        String smaller = cookie.substring(0, 64_000);
        assertThat(
                        curl("-i", "-HCookie: " + smaller, "https://a.shop.test/cookie")
                                .replace(smaller, "ALL"))
                .contains("HTTP/2 200", "set-cookie: ALL");
        assertThat(read("log")).doesNotContain("shop.test");
    }

    @Test
    void believesForwardedHeadersOnlyFromTrustedProxies() throws Exception {
        start(
                new ProxySettings(
                        List.of("127.0.0.2", "198.51.100.0/24", "2001:db8:1::/48"),
                        List.of("127.0.0.3"),
                        true));
        String request =
                "GET /a?token HTTP/1.0\r\nHost: a.shop.test\r\nX-Forwarded-Proto: https\r\nX-Forwarded-For: ";
        Map.of(
                        "192.0.2.9, 192.0.2.1",
                        "192.0.2.1",
                        "192.0.2.9, 2001:db8::1, 2001:db8:1::1, 198.51.100.7",
                        "2001:db8::1",
                        "192.0.2.9\r\nX-Forwarded-For: 192.0.2.2",
                        "192.0.2.2",
                        "192.0.2.9, unknown",
                        "127.0.0.2")
                .forEach((chain, client) ->
                        assertThat(send("127.0.0.2", 80, request + chain + "\r\n\r\n"))
                                .endsWith("\n" + client + " https 1"));
        String forged = request + "192.0.2.9\r\n\r\n";
        String plain = forged.replace("a.shop.test", "plain.test");
        assertThat(send(80, forged)).contains(" 308 ");
        assertThat(send(80, plain)).endsWith("\n127.0.0.1 http 1");

        String header = "PROXY TCP4 192.0.2.5 192.0.2.6 5000 80\r\n";
        assertThat(send("127.0.0.3", 80, header + plain)).endsWith("\n192.0.2.5 http 1");
        assertThat(send("127.0.0.3", 80, plain)).isEmpty();
        assertThat(send(80, header + plain)).contains(" 400 ");
        assertThat(
                        curl(
                                "--interface",
                                "127.0.0.3",
                                "--haproxy-protocol",
                                "https://a.shop.test/\"last"))
                .isEqualTo("127.0.0.3 https 1");

        Deadline.in(Duration.ofSeconds(30))
                .await(Duration.ofMillis(20), () -> read("log").contains("last"));
        assertThat(read("log"))
                .doesNotContain("token")
                .contains(
                        "/\\\"last",
                        """
                        {"client":"192.0.2.1","peer":"127.0.0.2","host":"a.shop.test","method":"GET","path":"\\/a","status":200,\
                        """);
    }

    @Test
    void servesAClosedPreviewButRejectsItsConnections() throws Exception {
        world.network("pr_default", PREVIEW_SUBNET);
        world.services.create(
                routed(
                                "pr_web",
                                "pr_default",
                                "route.1.host=pr.test",
                                "route.1.port=8001",
                                "route.1.https=false")
                        .withLabel(StackLabel.NAME, "pr"));
        world.put(
                ProjectPreview.KIND,
                "pr",
                PreviewCluster.ready("pr", world.cluster.clock.instant()));
        start(new ProxySettings(List.of(), List.of("127.0.0.3"), false));

        String request = "GET / HTTP/1.0\r\nHost: plain.test\r\n\r\n";
        assertThat(curl("http://pr.test/")).isEqualTo("127.0.0.1 http 1");
        assertThat(curl("https://a.shop.test/")).isEqualTo("127.0.0.1 https 1");
        assertThat(send("127.0.8.7", 80, request)).endsWith("\n127.0.8.7 http 1");
        assertThat(send("127.0.0.3", 80, "PROXY TCP4 127.0.9.7 127.0.9.8 5000 80\r\n" + request))
                .endsWith("\n127.0.9.7 http 1");
        assertThat(send("127.0.9.7", 80, request)).isEmpty();
        assertThat(curl("--interface", "127.0.9.7", "https://a.shop.test/")).startsWith("curl: ");
    }

    @Test
    void aProbeSucceedsOnlyIfTheBackendResponds() throws Exception {
        start(ProxySettings.DEFAULT);
        Map.of(
                        new ProbeRequest("*.shop.test", "/", BackendProtocol.HTTP),
                        204,
                        new ProbeRequest("plain.test", "/broken", BackendProtocol.HTTP),
                        204,
                        new ProbeRequest("grpc.shop.test", "/", BackendProtocol.H2C),
                        204,
                        new ProbeRequest("mismatched.test", "/", BackendProtocol.HTTP),
                        502,
                        new ProbeRequest("closed.test", "/", BackendProtocol.HTTP),
                        503)
                .forEach((probe, status) ->
                        assertThat(send(ProxyLabels.PROBE_PORT, probe.text()))
                                .as(probe.host())
                                .startsWith("HTTP/1.1 " + status));
    }

    @Test
    void reportsTheBackendsThatAcceptNoConnections() throws Exception {
        start(ProxySettings.DEFAULT);
        Supplier<String> checks = () -> send(ProxyLabels.PROBE_PORT, BackendChecks.REQUEST);
        Deadline.in(Duration.ofSeconds(30))
                .await(Duration.ofMillis(100), () -> !checks.get().contains("INI,"));
        String response = checks.get();
        List<NodeWarning.Backend> failures = BackendChecks.failures(response, List.of());
        assertThat(failures)
                .as(response)
                .singleElement()
                .matches(each -> each.port() == 8003 && !each.timedOut());
        String unchecked = response.replace("DOWN", "UP").replace("L4CON", "INI");
        assertThat(BackendChecks.failures(unchecked, failures)).isEqualTo(failures);
    }

    @Test
    void protectsEverySpellingOfAPath() throws Exception {
        world.file(
                FileKind.SECRET,
                "users",
                "# staff\r\nada:$2y$05$abcdefghijklmnopqrstuupx2xBUC4954936wVIjyyPHmUBFu0wCW\r\nbob:$6$salt$EKAzVF.D6h/HjyB3m.bchRrU8x4BmDjdVW.Mar1CP.PWMfkTUFpdVl3Hqj8DLdTLt08675by/tnwtv3Cu7Q4m/\n");
        route("admin", "host=plain.test path=/admin port=8001 https=false basic_auth=users");
        String longPath = "/v".repeat(100);
        route(
                "long",
                "host=plain.test path=" + longPath + " port=8001 https=false allow=192.0.2.1");
        route("whole", "host=whole.test port=8001 https=false allow=127.0.0.1");
        route("private", "host=*.split.test port=8001 https=false allow=192.0.2.1");
        route("public", "host=a.split.test path=/public port=8001 https=false");
        route("keys", "host=plain.test path=/Admin/keys port=8001 https=false allow=192.0.2.1");
        start(ProxySettings.DEFAULT);
        assertThat(world.configuration()).doesNotContain("$2y$");
        for (String user : List.of("ada:open sesame", "bob:other")) {
            assertThat(curl("-u", user, "http://plain.test/admin")).isEqualTo("127.0.0.1 http 1");
        }
        assertThat(curl("-HX-Original-URL: /admin", "http://plain.test/"))
                .isEqualTo("127.0.0.1 http 1");
        assertThat(curl("-i", "-HHost: plain.test:80/admin?", "http://plain.test/"))
                .startsWith("HTTP/1.1 400");
        assertThat(send(80, "GET /dav/.../a%2525 HTTP/1.0\r\nHost: whole.test\r\n\r\n"))
                .contains(" 200 ");
        assertThat(send(80, "GET /public/../x HTTP/1.0\r\nHost: a.split.test\r\n\r\n"))
                .contains(" 400 ");
        assertThat(curl("https://a.shop.test//x/admin")).isEqualTo("127.0.0.1 https 1");
        assertThat(curl("-i", "-uada:other", "http://plain.test/admin")).startsWith("HTTP/1.1 401");
        Map.of(
                        401,
                        "/admin /admin/x /admin?a /ADMIN /admin.json /admin. /index.php/admin /admin/x//a%2fb;c http://plain.test/admin",
                        400,
                        String.join(
                                " ",
                                "//admin //x/admin ///x/admin /\\x/admin /%2fx/admin /%09/x/admin http://plain.test//x/admin x/admin",
                                "/%61dmin /%2561dmin /%25%36%31dmin /%u0061dmin /%61dmin/%zz /adm%C4%B1n /%ef%bd%81dmin /%c1%a1dmin",
                                "/admin;a/x /;/admin /;%2Fx/admin /;a;%5cx/admin /;\\x/admin /admin%2fx /\\admin /index.ph%70/admin",
                                "/admin%00 /admin#a /admin%3f /admin%20 /%20admin /ad%0amin /admin\u00a0 /admin::$DATA",
                                "/x/../admin /./admin /x/%2e%2e/admin /x/..;/admin /x/%252e%252e/admin /x%252f..%252fadmin /x/.%09./admin /x\\..\\admin",
                                "//x/%61dmin //x/ADMIN /;x/adm%C4%B1n /admin//keys /admin./keys /admin/%e2%84%aaeys",
                                "/x".repeat(20_000) + "/../admin",
                                longPath + "%20"),
                        403,
                        "/Admin/keys /admin/keys " + longPath,
                        200,
                        "//static/app.css /;jsessionid=0AD1 /%7Eada /+login /i%E2%80%99m-here /_next/%5B...slug%5D.js /@scope%2fname /compare/a...b "
                                + "/ /administrator /admin-help /x/admin /a..b /x;b/c%2fd /%c3%a4 /a%c3%b1o /a%20b /@ada /100%25 /x/http://y /.well-known/x /index.php/x /?a=%zz/../")
                .forEach((status, paths) ->
                        assertThat(paths.split(" "))
                                .allSatisfy(path ->
                                        assertThat(
                                                        send(
                                                                80,
                                                                "GET "
                                                                        + path
                                                                        + " HTTP/1.0\r\nHost: plain.test\r\n\r\n"))
                                                .contains(" " + status + " ")));
        assertThat(
                        send(
                                ProxyLabels.PROBE_PORT,
                                new ProbeRequest("plain.test", "/admin", BackendProtocol.HTTP)
                                        .text()))
                .startsWith("HTTP/1.1 204");
    }

    @Test
    void slowVisitorsWaitWhenTheyOutnumberTheBuffers() throws Exception {
        int visitors = 250;
        byte[] file = new byte[384 << 10];
        route("files", "host=files.test port=8004 https=false");
        try (var threads = Executors.newVirtualThreadPerTaskExecutor();
                var backend =
                        new ServerSocket(port(8004), visitors, InetAddress.getLoopbackAddress())) {
            var _ =
                    threads.submit(() -> {
                        while (true) {
                            Socket connection = backend.accept();
                            var _ = threads.submit(() -> respond(connection, file));
                        }
                    });
            start(ProxySettings.DEFAULT);
            Callable<Integer> visitor = this::downloadSlowly;
            for (Future<Integer> received :
                    threads.invokeAll(Collections.nCopies(visitors, visitor))) {
                assertThat(received.get()).isGreaterThan(file.length);
            }
        }
    }

    private static boolean respond(Socket connection, byte[] file) throws IOException {
        try (connection) {
            boolean requested = connection.getInputStream().read(new byte[4096]) > 0;
            if (requested) {
                connection
                        .getOutputStream()
                        .write("HTTP/1.0 200 OK\r\n\r\n".getBytes(StandardCharsets.UTF_8));
                connection.getOutputStream().write(file);
            }
            return requested;
        }
    }

    /// @return the size of the response
    private int downloadSlowly() throws IOException, InterruptedException {
        try (var socket = new Socket()) {
            socket.setReceiveBufferSize(32_768);
            socket.setSoTimeout(60_000);
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port(80)));
            socket.getOutputStream()
                    .write(
                            "GET / HTTP/1.0\r\nHost: files.test\r\n\r\n"
                                    .getBytes(StandardCharsets.UTF_8));
            Thread.sleep(Duration.ofSeconds(1)); // the visitor's slowness
            return socket.getInputStream().readAllBytes().length;
        }
    }

    @Test
    void servesMaintenancePagesBehindTheProtectionOfRoutes() throws Exception {
        String text = "\ufeff<p>100% später %[src] %ci $HOME \\n \"'# 😀\r\n";
        String page =
                text
                        + "x"
                                .repeat(
                                        Response.MAX_PAGE_BYTES
                                                - text.getBytes(StandardCharsets.UTF_8).length);
        world.file(
                FileKind.SECRET,
                "users",
                "bob:$6$salt$EKAzVF.D6h/HjyB3m.bchRrU8x4BmDjdVW.Mar1CP.PWMfkTUFpdVl3Hqj8DLdTLt08675by/tnwtv3Cu7Q4m/\n");
        route("wild_plain", "host=w.test port=8001 https=false");
        route("wild_admin", "host=w.test path=/admin port=8001 https=false basic_auth=users");
        route("wild_office", "host=w.test path=/office port=8001 https=false allow=192.0.2.1");
        route("wild_divided", "host=v.test port=8001 https=false");
        route("wild_stopped", "host=stopped.test port=8003 https=false");
        route("wild_certified", "host=shop.org port=8001");
        route("plain_status", "host=plain.test path=/status port=8001 https=false");
        route("other", "host=w.test path=/other port=8001 https=false");
        world.put(
                Maintenance.KIND,
                "wild",
                Maintenance.OFF
                        .switched(true, List.of())
                        .switched(
                                false,
                                List.of(
                                        RoutePrefix.parse("open.shop.test"),
                                        RoutePrefix.parse("v.test/open")))
                        .withResponse(
                                new Response(
                                        page,
                                        Duration.ofMinutes(10),
                                        List.of("2001:db8::/32", "127.0.0.4/31"))));
        // The route /api has been removed, and grpc.shop.test belongs to another project.
        world.put(
                Maintenance.KIND,
                "plain",
                Maintenance.OFF.switched(
                        true,
                        List.of(
                                RoutePrefix.parse("plain.test/api"),
                                RoutePrefix.parse("grpc.shop.test"))));
        start(new ProxySettings(List.of("127.0.0.2"), List.of(), false));

        for (String protocol : List.of("--http1.1", "--http2")) {
            assertThat(curl(protocol, "-i", "https://a.shop.test/x").replace(page, "PAGE"))
                    .contains(
                            " 503",
                            "retry-after: 600\r",
                            "cache-control: no-store\r",
                            "text/html; charset=utf-8\r")
                    .endsWith("\r\n\r\nPAGE");
        }
        assertThat(curl("http://stopped.test/").replace(page, "PAGE")).isEqualTo("PAGE");
        assertThat(curl("-ubob:other", "http://w.test/admin").replace(page, "PAGE"))
                .isEqualTo("PAGE");
        assertThat(curl("-i", "http://plain.test/api/x"))
                .contains("retry-after: 300", "Down for maintenance");
        assertThat(curl("https://open.shop.test/")).isEqualTo("127.0.0.1 https 1");
        assertThat(curl("https://grpc.shop.test/")).isEqualTo("127.0.0.1 https 2");
        assertThat(curl("http://shop.org" + ProxyConfig.CHALLENGES + "token")).startsWith("token.");
        """
        127.0.0.1 w.test / 503
        127.0.0.5 w.test / 200
        127.0.0.2 w.test / 200
        127.0.0.1 w.test /admin 401
        127.0.0.5 w.test /admin 401
        127.0.0.5 w.test /office 403
        127.0.0.1 w.test /other 200
        127.0.0.1 w.test /.well-known/belt/health 200
        127.0.0.1 plain.test /api 503
        127.0.0.1 plain.test /apis 200
        127.0.0.1 plain.test /API/x 503
        127.0.0.1 plain.test //api 503
        127.0.0.1 plain.test /%61pi 503
        127.0.0.1 plain.test /api;x 503
        127.0.0.1 plain.test /;x/api.json 503
        127.0.0.1 plain.test /%5capi 503
        127.0.0.1 plain.test /index.php/api 503
        127.0.0.1 plain.test /%61pi/%zz 503
        127.0.0.1 plain.test /status/../api 503
        127.0.0.1 plain.test /status/api 200
        127.0.0.1 plain.test /files/a%2Fb 200
        127.0.0.1 v.test /open/x 200
        127.0.0.1 v.test /opener 503
        127.0.0.1 v.test /open/%2e%2e/x 503
        127.0.0.5 v.test /open/../x 200
        """
                .lines()
                .map(line -> line.split(" ", -1))
                .forEach(words ->
                        assertThat(
                                        send(
                                                words[0],
                                                80,
                                                "GET %s HTTP/1.0\r\nHost: %s\r\nX-Forwarded-For: 127.0.0.4\r\n\r\n"
                                                        .formatted(words[2], words[1])))
                                .as(String.join(" ", words))
                                .startsWith("HTTP/1.1 " + words[3]));
        assertThat(
                        send(
                                ProxyLabels.PROBE_PORT,
                                new ProbeRequest("w.test", "/", BackendProtocol.HTTP).text()))
                .startsWith("HTTP/1.1 204");
    }

    @Test
    void anHaproxyWithoutLuaServesAndReportsIt() throws Exception {
        luaCondition = "feature(ABSENT)";
        start(ProxySettings.DEFAULT);
        assertThat(curl("http://plain.test/")).isEqualTo("127.0.0.1 http 1");
        Supplier<String> checks = () -> send(ProxyLabels.PROBE_PORT, BackendChecks.REQUEST);
        Deadline.in(Duration.ofSeconds(30))
                .await(Duration.ofMillis(100), () -> !checks.get().contains("INI,"));
        assertThat(BackendChecks.failures(checks.get(), List.of())).contains(BackendChecks.NO_LUA);
    }

    @Test
    void admitsOnlyAllowedAddressesAndNobodyWithoutTheSecret() throws Exception {
        route("office", "host=office.test port=8001 https=false allow=127.0.0.4/31,2001:db8::/32");
        String secret = world.file(FileKind.SECRET, "users", "ada:$5$a$" + "a".repeat(43));
        route("lost", "host=plain.test path=/lost port=8001 https=false basic_auth=users");
        world.cluster.propose(new Action.RemoveFile(secret)); // an older leader would allow this
        start(new ProxySettings(List.of("127.0.0.2"), List.of(), false));
        String request =
                "GET / HTTP/1.0\r\nHost: office.test\r\nX-Forwarded-For: 2001:db8::1\r\n\r\n";
        assertThat(send("127.0.0.5", 80, request)).contains(" 200 ");
        assertThat(send("127.0.0.6", 80, request)).contains(" 403 ");
        assertThat(send("127.0.0.2", 80, request)).contains(" 200 ");
        assertThat(send("127.0.0.2", 80, request.replace("db8", "db9"))).contains(" 403 ");
        assertThat(curl("-i", "http://plain.test/lost")).startsWith("HTTP/1.1 503");
    }
}
