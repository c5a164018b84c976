package belt.http.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.BeltException;
import belt.core.Deadline;
import belt.http.testkit.RawClient;
import belt.spec.ApiError;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApiServerTest {
    private static final ApiHandler ECHO =
            exchange ->
                    exchange.send(
                            200,
                            "text/plain",
                            (exchange.method()
                                            + " "
                                            + exchange.path()
                                            + " "
                                            + exchange.version()
                                            + " "
                                            + new String(
                                                    exchange.body(1000), StandardCharsets.UTF_8))
                                    .getBytes(StandardCharsets.UTF_8));

    @TempDir private Path folder;

    private ApiServer start(ApiHandler handler) {
        return ApiServer.start(
                List.of(new Listener.Unix(folder.resolve("s"), "no-such-group")),
                "Docker/0.1.0",
                Duration.ofSeconds(1),
                handler);
    }

    private RawClient client() throws Exception {
        return RawClient.connect(folder.resolve("s"));
    }

    private static String post(String... headers) {
        return "POST / HTTP/1.1\r\nHost: docker\r\n" + String.join("\r\n", headers) + "\r\n\r\n";
    }

    private String answer(String request) throws Exception {
        try (RawClient client = client()) {
            return client.send(request).half().rest();
        }
    }

    @Test
    void everyAnswerHasDockersHeaders() throws Exception {
        try (ApiServer _ = start(ECHO)) {
            assertThat(answer("GET /v1.41/x?a=b HTTP/1.1\r\nHost: docker\r\n\r\n"))
                    .startsWith("HTTP/1.1 200 OK")
                    .contains("Api-Version: 1.51\r\n")
                    .contains("Docker-Experimental: false\r\n")
                    .contains("Ostype: linux\r\n")
                    .contains("Server: Docker/0.1.0 (linux)\r\n")
                    .endsWith("GET /x 1.41 ");
        }
    }

    @Test
    void versionsOutOfRangeAreRefused() throws Exception {
        try (ApiServer _ = start(ECHO)) {
            assertThat(answer("GET /v1.99/x HTTP/1.1\r\nHost: docker\r\n\r\n"))
                    .contains("400 Bad Request")
                    .contains(
                            "{\"message\":\"client version 1.99 is too new. Maximum supported API"
                                    + " version is 1.51\"}");
            assertThat(answer("GET /v1.20/x HTTP/1.1\r\nHost: docker\r\n\r\n"))
                    .contains(
                            "{\"message\":\"client version 1.20 is too old. Minimum supported API"
                                    + " version is 1.24, please upgrade your client to a newer"
                                    + " version\"}");
            assertThat(answer("GET /x HTTP/1.1\r\nHost: docker\r\n\r\n")).endsWith("GET /x 1.51 ");
        }
    }

    @Test
    void malformedHeadsAreAnsweredInJson() throws Exception {
        try (ApiServer _ = start(ECHO)) {
            for (String bad :
                    List.of(
                            "GET / HTTP/1.1" + "\nHost: docker" + "\n\n",
                            "GET / HTTP/1.1\r\nHost: docker\r\nX : y\r\n\r\n",
                            post("Content-Length: 1", "Transfer-Encoding: chunked"),
                            post("Content-Length: 1", "Content-Length: 2"))) {
                assertThat(answer(bad))
                        .startsWith("HTTP/1.1 400 ")
                        .contains("{\"message\":\"")
                        .doesNotContain("<html");
            }
        }
    }

    @Test
    void oldClientsMayNameTheSocketOrNothingAsHost() throws Exception {
        try (ApiServer _ = start(ECHO)) {
            assertThat(answer("GET / HTTP/1.1\r\nHost: /var/run/docker.sock\r\n\r\n"))
                    .startsWith("HTTP/1.1 200 OK");
            // sent by the docker command of Debian 12 when it requests an upgrade
            assertThat(answer("GET / HTTP/1.1\r\nHost: \r\n\r\n")).startsWith("HTTP/1.1 200 OK");
            assertThat(answer("GET /images/a%2Fb/json HTTP/1.0\r\n\r\n"))
                    .contains("/images/a%2Fb/json");
        }
    }

    @Test
    void aBodyIsAskedForWhenItIsRead() throws Exception {
        try (ApiServer _ = start(ECHO);
                RawClient client = client()) {
            client.send(post("Content-Length: 2", "Expect: 100-continue"));
            assertThat(client.until("\r\n\r\n")).startsWith("HTTP/1.1 100 ");
            assertThat(client.send("hi").half().rest()).endsWith("POST / 1.51 hi");
            assertThat(
                            answer(
                                    "POST / HTTP/1.1\r\nHost: docker\r\nContent-Length: 1001\r\n\r\n"
                                            + "x".repeat(1001)))
                    .startsWith("HTTP/1.1 413 ");
        }
    }

    @Test
    void aSlowHeadIsCut() throws Exception {
        try (ApiServer _ = start(ECHO);
                RawClient client = client()) {
            assertThat(client.send("GET / HT").rest()).doesNotContain("200 OK");
        }
    }

    @Test
    void aBodyThatTricklesIsRefused() throws Exception {
        try (ApiServer _ =
                        ApiServer.start(
                                List.of(new Listener.Unix(folder.resolve("s"), "belt")),
                                "Docker/0.1.0",
                                Duration.ofMillis(100),
                                ECHO);
                RawClient client = client()) {
            client.send(post("Content-Length: 1000"));
            var sender =
                    Thread.ofVirtual()
                            .start(() -> {
                                try {
                                    Deadline end = Deadline.in(Duration.ofSeconds(20));
                                    while (end.pause(Duration.ofMillis(20))) {
                                        client.send("x");
                                    }
                                } catch (Exception _) {
                                    // the server has closed the connection
                                }
                            });
            assertThat(client.until("}")).startsWith("HTTP/1.1 408 ").contains("did not arrive");
            sender.interrupt();
            sender.join();
        }
    }

    private ApiServer patient(ApiHandler handler) {
        return ApiServer.start(
                List.of(new Listener.Unix(folder.resolve("s"), "belt")),
                "Docker/0.1.0",
                Duration.ofMinutes(10),
                handler);
    }

    @Test
    void thousandsOfSlowClientsDoNotLockOthersOut() throws Exception {
        var slow = new ArrayList<RawClient>();
        try (ApiServer _ = patient(ECHO)) {
            for (int i = 0; i < 3_000; i++) {
                slow.add(client().send(i % 2 == 0 ? "GET / HT" : post("Content-Length: 1000")));
            }
            assertThat(answer(post("Content-Length: 2") + "hi")).endsWith("POST / 1.51 hi");
            // closed long before its time is over
            assertThat(slow.getFirst().rest()).doesNotContain("200 OK");
        } finally {
            for (RawClient each : slow) {
                each.close();
            }
        }
    }

    @Test
    void onlyAFewConnectionsMayHaveLongHeads() throws Exception {
        String request = headOf(17 << 10);
        var open = new ArrayList<RawClient>();
        try (ApiServer _ = patient(ECHO)) {
            for (int i = 0; i < 16; i++) {
                open.add(client().send(request));
                assertThat(open.getLast().until("1.51 ")).contains("200 OK");
            }
            try (RawClient another = client()) {
                assertThat(another.send(request).rest()).isEmpty();
            }
            assertThat(answer(headOf(15 << 10))).contains("200 OK");
        } finally {
            for (RawClient each : open) {
                each.close();
            }
        }
    }

    @Test
    void aHeadIsLimitedTo256KiB() throws Exception {
        try (ApiServer _ = patient(ECHO)) {
            assertThat(answer(headOf(255 << 10))).startsWith("HTTP/1.1 200 ");
            assertThat(answer(headOf(257 << 10))).startsWith("HTTP/1.1 431 ");
        }
    }

    private static String headOf(int bytes) {
        return "GET / HTTP/1.1\r\nHost: docker\r\nX: " + "y".repeat(bytes) + "\r\n\r\n";
    }

    @ParameterizedTest
    @CsvSource({"-1, 60", "1000, 60", "4194304, 64"})
    void aBodyMayTakeAMinuteAndASecondPerMiB(long bytes, long seconds) {
        assertThat(ApiServer.HEAD_TIME).hasSeconds(20);
        try (BodyLimiter.Share share = new BodyLimiter(ApiServer.HEAD_TIME, 1L << 30).share()) {
            assertThat(share.timeFor(bytes)).hasSeconds(seconds);
        }
    }

    @ParameterizedTest
    @CsvSource({"32, 256", "256, 1024", "4096, 2048"})
    void theLimitOfWaitingConnectionsFollowsTheHeap(long heapMiB, int connections) {
        assertThat(SlowClientLimiter.limitOfHeap(heapMiB << 20)).isEqualTo(connections);
    }

    @ParameterizedTest
    @CsvSource({"64, 8", "1024, 32", "4096, 64"})
    void largeBodiesShareABoundedMemory(long heapMiB, int totalMiB) {
        var bodies = new BodyLimiter(Duration.ZERO, heapMiB << 20);
        int small = 16 << 10;
        try (BodyLimiter.Share first = bodies.share();
                BodyLimiter.Share second = bodies.share();
                BodyLimiter.Share third = bodies.share()) {
            first.growTo(small + (totalMiB << 20) - 1);
            second.growTo(small + 1);
            third.growTo(small);
            assertThatThrownBy(() -> third.growTo(small + 1))
                    .isInstanceOfSatisfying(
                            ApiError.class, e -> assertThat(e.status()).isEqualTo(503));
        }
        try (BodyLimiter.Share later = bodies.share()) {
            later.growTo(totalMiB << 20);
        }
    }

    @Test
    void aSilentStreamEndsWhenItsClientGoes() throws Exception {
        CountDownLatch gone = new CountDownLatch(1);
        ApiHandler silent =
                exchange -> {
                    Thread handler = Thread.currentThread();
                    exchange.whenClientGone(handler::interrupt);
                    try (OutputStream out = exchange.stream(200, "text/plain")) {
                        out.write('x');
                        new CountDownLatch(1).await();
                    } finally {
                        gone.countDown();
                    }
                };
        try (ApiServer _ = start(silent)) {
            try (RawClient client = client()) {
                client.send("GET / HTTP/1.1\r\nHost: docker\r\n\r\n").until("x");
            }
            assertThat(gone.await(20, TimeUnit.SECONDS)).isTrue();
        }
    }

    @Test
    void aRequestSentDuringASlowAnswerIsAnsweredNext() throws Exception {
        ApiHandler slow =
                exchange -> {
                    exchange.whenClientGone(() -> {});
                    boolean never =
                            Deadline.in(Duration.ofMillis(600))
                                    .await(Duration.ofSeconds(1), () -> false);
                    exchange.send(
                            200,
                            "text/plain",
                            (exchange.path() + never).getBytes(StandardCharsets.UTF_8));
                };
        try (ApiServer _ = start(slow);
                RawClient client = client()) {
            client.send("GET /one HTTP/1.1\r\nHost: docker\r\n\r\n");
            boolean never =
                    Deadline.in(Duration.ofMillis(400)).await(Duration.ofSeconds(1), () -> false);
            client.send("GET /two HTTP/1.1\r\nHost: docker\r\n\r\n");
            assertThat(never).isFalse();
            assertThat(client.until("/onefalse")).contains("200 OK");
            assertThat(client.until("/twofalse")).contains("200 OK");
        }
    }

    /// As when a kept connection to the leader turns out to be closed, and the request is sent again on a new one.
    @Test
    void aClientWatchedTwiceKeepsItsConnection() throws Exception {
        ApiHandler twice =
                exchange -> {
                    exchange.whenClientGone(() -> {});
                    exchange.whenClientGone(() -> {});
                    boolean never =
                            Deadline.in(Duration.ofMillis(400))
                                    .await(Duration.ofSeconds(1), () -> false);
                    exchange.send(
                            200,
                            "text/plain",
                            (exchange.path() + never).getBytes(StandardCharsets.UTF_8));
                };
        try (ApiServer _ = start(twice);
                RawClient client = client()) {
            for (String path : List.of("/one", "/two", "/three")) {
                client.send("GET " + path + " HTTP/1.1\r\nHost: docker\r\n\r\n");
                assertThat(client.until(path + "false")).contains("200 OK");
            }
        }
    }

    @Test
    void aStaleSocketIsReplacedAndALivingOneRefused() throws Exception {
        Path socket = folder.resolve("s");
        try (ServerSocketChannel dead = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            dead.bind(UnixDomainSocketAddress.of(socket));
        }
        assertThat(socket).exists();
        try (ApiServer _ = start(ECHO)) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(socket)))
                    .isEqualTo("rw-------");
            assertThatThrownBy(() -> start(ECHO)).isInstanceOf(BeltException.Conflict.class);
            assertThat(answer("GET / HTTP/1.1\r\nHost: docker\r\n\r\n")).contains("200 OK");
        }
        try (var files = Files.list(folder)) {
            assertThat(files).isEmpty();
        }
    }

    @Test
    void failuresBecomeStatusAndMessage() throws Exception {
        ApiHandler failing =
                exchange -> {
                    switch (exchange.path()) {
                        case "/found" ->
                                throw new BeltException.NotFound(
                                        HttpProblem.SOCKET_FILE, "node x not found");
                        case "/bug" -> throw new IllegalStateException("oops");
                        default -> throw ApiError.unavailable("not \"now\"");
                    }
                };
        try (ApiServer _ = start(failing)) {
            assertThat(answer("GET /found HTTP/1.1\r\nHost: docker\r\n\r\n"))
                    .contains("404 ")
                    .contains("{\"message\":\"node x not found\"}");
            assertThat(answer("GET /bug HTTP/1.1\r\nHost: docker\r\n\r\n")).contains("500 ");
            assertThat(answer("GET /x HTTP/1.1\r\nHost: docker\r\n\r\n"))
                    .contains("503 ")
                    .contains("{\"message\":\"not \\\"now\\\"\"}");
        }
    }

    @Test
    void theUserAtTheOtherEndIsKnown() throws Exception {
        ApiHandler who =
                exchange ->
                        exchange.send(
                                200,
                                "text/plain",
                                exchange.peer().toString().getBytes(StandardCharsets.UTF_8));
        try (ApiServer _ = start(who)) {
            assertThat(answer("GET / HTTP/1.1\r\nHost: docker\r\n\r\n"))
                    .contains("LocalUser[user=" + System.getProperty("user.name"));
        }
    }

    @Test
    void aTakenPortIsNamed() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Listener there =
                    new Listener.Tls(
                            new InetSocketAddress(
                                    InetAddress.getLoopbackAddress(), taken.getLocalPort()),
                            SSLContext.getDefault());
            assertThatThrownBy(() ->
                            ApiServer.start(
                                    List.of(there), "Docker/0.1.0", Duration.ofSeconds(1), ECHO))
                    .isInstanceOf(BeltException.Conflict.class)
                    .hasMessage("cannot listen on 127.0.0.1:" + taken.getLocalPort())
                    .hasFieldOrPropertyWithValue("code", HttpProblem.CANNOT_LISTEN);
        }
    }
}
