package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.agent.usage.CgroupUsage;
import belt.agent.usage.DiskMeter;
import belt.agent.usage.MachineMeter;
import belt.cli.fake.CountingRelay;
import belt.cli.fake.ServedCluster;
import belt.daemon.testkit.Await;
import belt.daemon.testkit.FakeMachine;
import belt.daemon.testkit.FakeTask;
import belt.daemon.testkit.FakeTasks;
import belt.daemon.testkit.TestCluster;
import belt.model.NodeCondition;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `belt dashboard --web` in Chromium, with a cluster in this process. It leaves screenshots in `target/dashboard`.
@Tag("full")
class DashboardBrowserIT {
    private static final String LONG_NAME =
            "a-service-whose-name-is-much-wider-than-its-table-column";
    private static final String STACK =
            """
            services:
              db:
                image: db:1
                environment: [PASSWORD=k7-not-for-readers]
                volumes: [rows:/data]
                deploy: {placement: {constraints: [node.hostname==node2]}}
              web:
                image: web:1
                ports: ["8443:443"]
                deploy: {replicas: 3}
                x-belt: {routes: [{host: shop.test, https: false}]}
            volumes:
              rows: {x-belt: {claim: true}}
            """;

    /// How many elements are drawn in green.
    private static final String GREEN =
            """
            [...document.querySelectorAll('body *')].filter(each => {
              const style = getComputedStyle(each);
              return [style.color, style.backgroundColor].some(color => {
                const [red, green, blue] = color.match(/[\\d.]+/g).map(Number);
                return green > red + 30 && green > blue + 30;
              });
            }).length\
            """;

    @TempDir private Path folder;
    private final List<AutoCloseable> opened = new ArrayList<>();
    private volatile CompletableFuture<Void> overviews = CompletableFuture.completedFuture(null);
    private ServedWorld world;
    private TestCluster cluster;
    private Browser browser;

    @BeforeEach
    void start() throws IOException {
        Browser.assumeAvailable();
        var content = new byte[30 << 20];
        new Random(3).nextBytes(content);
        Files.write(Files.createDirectory(folder.resolve("rows")).resolve("table"), content);
        TestCluster.Builder settings =
                ServedCluster.settings()
                        .heartbeat(Duration.ofSeconds(3))
                        .machines(this::measure)
                        .apis(api ->
                                exchange -> {
                                    if (exchange.path().endsWith("/overview")) {
                                        overviews.join();
                                    }
                                    api.answer(exchange);
                                });
        world = ServedWorld.in(folder, 4, settings);
        opened.add(world);
        world.run().env.put("BELT_YES", "true");
        cluster = world.served().nodes();
        browser = Browser.start(folder);
        opened.add(browser);
        browser.resize(1280, 900, "light");
    }

    /// Each node uses half a CPU and 600 MiB, except for node4, which is too old to say.
    private void measure(FakeMachine machine) {
        long began = System.nanoTime();
        if (!machine.name().equals("node4")) {
            machine.measuredBy(
                    new MachineMeter(
                            () ->
                                    Optional.of(
                                            new CgroupUsage(
                                                    (System.nanoTime() - began) / 2, 600L << 20)),
                            new DiskMeter(
                                    () -> List.of(folder),
                                    _ -> Optional.of(folder.resolve("rows")))));
        }
    }

    @AfterEach
    void stop() throws Exception {
        overviews.complete(null);
        for (AutoCloseable each : opened.reversed()) {
            each.close();
        }
    }

    private void belt(String line) {
        world.run().belt(0, HostedCluster.words(line));
    }

    /// Starts a dashboard with the read role.
    private URI dashboard(String name) throws IOException {
        var run = new BeltRun(Files.createDirectory(folder.resolve(name)));
        belt("operator create " + name + " --role read --print-credential");
        run.env.put("BELT_API_PORT", Integer.toString(cluster.apiPort()));
        run.env.put("BELT_CREDENTIAL", world.run().out.strip());
        Thread command = Thread.ofVirtual().start(() -> run.run("dashboard", "--web=0"));
        opened.add(() -> {
            command.interrupt();
            command.join();
        });
        return URI.create(
                Await.until(
                                "the URL",
                                () -> run.outSoFar() + run.errSoFar(),
                                out -> out.startsWith("http"))
                        .lines()
                        .findFirst()
                        .orElseThrow());
    }

    private static String row(String table, String key) {
        return "#" + table + " tr[data-key='" + key + "']";
    }

    private String tile(String node) {
        return "#map [data-id='" + cluster.node(node).id() + "']";
    }

    private void screenshots(String name) throws IOException {
        for (int width : List.of(375, 1280)) {
            for (String scheme : List.of("dark", "light")) {
                browser.resize(width, 900, scheme);
                assertThat(
                                browser.value(
                                        "[document.documentElement, byId('details')].some(each => each.scrollWidth > each.clientWidth)"))
                        .as("scrolls sideways at %d px", width)
                        .isEqualTo("false");
                browser.resize(
                        width,
                        Integer.parseInt(
                                browser.value(
                                        "byId('details').open ? 900 : document.documentElement.scrollHeight")),
                        scheme);
                browser.screenshot(
                        Path.of("target/dashboard/%s-%d-%s.png".formatted(name, width, scheme)));
            }
        }
    }

    @Test
    void itShowsAddressesUsageAndWhatHappensToNodes() throws IOException {
        Files.writeString(folder.resolve("shop.yaml"), STACK);
        belt("stack deploy --detach --resolve-image never -c shop.yaml shop");
        belt("service create -d --name " + LONG_NAME + " hello");
        cluster.awaitRunning("shop_web", 3);
        cluster.awaitRunning("shop_db", 1);
        cluster.tasks().running().stream()
                .filter(FakeTask.ofService("shop_web"))
                .forEach(task -> task.use(0.5, 100L << 20));
        belt("node update --availability pause --label-add 'note=<img src=x>' node3");
        browser.open(dashboard("reader").toString());

        assertThat(browser.await(row("services", "shop_web"), "300MiB"))
                .contains("127.99.0.1:8443 → 443/tcp", "http://shop.test")
                .containsPattern("\t1\\.[45]\\d\t");
        browser.await(row("services", "shop_db"), "30MiB");
        browser.await(row("volumes", "shop_rows"), "node2\t30MiB\t[\\d.]+[MGT]iB");
        browser.await(
                row("nodes", cluster.node("node2").id()), "0\\.[45]\\d of 2.00.*600MiB of 1GiB");
        browser.await(row("nodes", cluster.node("node4").id()), "unknown");
        browser.await("#usage-note", "leave out 1 node of 4");
        Await.until(
                "three plots",
                () -> browser.value("byId('usage').querySelectorAll('path').length").equals("3"));
        assertThat(browser.text("#trend-title")).contains("no earlier data");

        browser.click(row("services", "shop_db") + " button");
        browser.await("#details", "1 of 1 task running.*Memory.*Disk");
        assertThat(browser.value("document.documentElement.outerHTML"))
                .doesNotContain("k7-not-for-readers");
        screenshots("service");
        browser.click("#details form button");

        browser.type("#find", "<img");
        browser.await("#node", "1 node found");
        browser.await("#services", "No service found");
        assertThat(browser.value("document.images.length")).isEqualTo("0");
        browser.type("#find", "\uE003".repeat(4));

        cluster.node("node4")
                .machine()
                .conditions()
                .report(NodeCondition.Kind.STORAGE, "state", "fsync <b>hangs</b>");
        browser.click(tile("node4"));
        browser.await(
                "#details-facts", "cannot write to its disk: fsync <b>hangs</b>.*belt .*node4");
        browser.click("#details form button");
        browser.await("#problems", "node4.*fsync <b>hangs</b>");
        assertThat(browser.value("document.querySelector(\"" + tile("node4") + "\").className"))
                .isEqualTo("impaired");

        browser.click(row("volumes", "shop_rows") + " button");
        browser.await("#details", "on node2, size 30MiB.*Disk");
        browser.click("#details form button");

        browser.click(tile("node2"));
        browser.await("#details", "shop_db.1");
        cluster.node("node2").powerOff();
        browser.await("#details", "unknown: its node is down");
        browser.click("#details form button");
        browser.await("#node", "node2: down");
        assertThat(browser.text(row("volumes", "shop_rows"))).contains("its node is down");
        screenshots("problems");
        cluster.node("node2").start();
        browser.await("#node", "node2: ready");
    }

    @Test
    void itStaysUsableWhileServicesCrash() throws IOException {
        URI address = dashboard("reader");
        browser.open(address.toString());
        cluster.tasks().exit(FakeTask.ofImage("broken:1"), 3);
        for (int i = 0; i < 9; i++) {
            belt(
                    "service create -d --name stuck"
                            + i
                            + " --constraint node.hostname==nowhere hello");
        }
        belt(
                "service create -d --name loop --restart-delay 200ms --restart-max-attempts 6 broken:1");

        String link = row("services", "loop") + " button";
        browser.await(row("services", "loop"), "loop.1");
        browser.value("document.querySelector(\"" + link + "\").focus()");
        String revision = browser.value("board.revision + 3");
        Await.until("updates", () -> browser.value("board.revision > " + revision).equals("true"));
        browser.pressEnter();
        browser.await("#details", "Service loop.*its last log line");
        browser.click("#details form button");
        assertThat(browser.value("document.activeElement.dataset.service")).isEqualTo("loop");

        browser.await("#trend", "failed tasks\\s*7 total");
        browser.await("#problems-more", "show more");
        browser.click("#problems-more button");
        browser.click("#problems [data-service='stuck8']");
        browser.await("#details", "Service stuck8.*pending");
        browser.click("#details form button");

        browser.await("#events", "service stuck0 created");
        String created =
                "board.events.filter(each => each.text === 'service stuck0 created').map(each => each.at)";
        String before = browser.value(created);
        belt("service rm -y loop");
        cluster.node("node1").restart();
        cluster.awaitReady();
        belt("service rm -y stuck0");
        browser.await("#events", "service stuck0 removed");
        assertThat(browser.value(created)).isEqualTo(before);
        browser.await("#trend", "failed tasks\\s*none");
        assertThat(browser.text("#trend-title")).contains("no earlier data");
    }

    @Test
    void nothingStaysGreenWhenItsSourceIsSuspendedCutOffOrKilled() throws IOException {
        belt("service create -d --name web hello");
        cluster.awaitRunning("web", 1);
        URI address = dashboard("first");
        var tunnel = new CountingRelay("127.0.0.1", address.getPort());
        opened.add(tunnel);
        String forwarded = "http://127.0.0.1:" + tunnel.port() + "/";
        browser.open(forwarded + "?" + address.getQuery());
        browser.open(dashboard("second").toString());
        browser.open(forwarded);
        awaitLive();

        var starts = cluster.tasks().hang(FakeTasks.Step.START, FakeTask.ofImage("hello:2"));
        belt("service update -d --image hello:2 web");
        browser.await(row("services", "web"), "0 of 1.*updating");
        assertThat(browser.value("document.querySelector('#services progress').className"))
                .isEqualTo("notice");
        browser.await("#events", "update started");
        starts.lift();
        browser.await("#events", "update completed");
        awaitLive();

        tunnel.suspend();
        awaitStale("belt dashboard is not responding");
        screenshots("stale");
        tunnel.resume();
        awaitLive();

        overviews = new CompletableFuture<>();
        awaitStale("the managers are slow to respond");
        overviews.complete(null);
        awaitLive();

        tunnel.close();
        awaitStale("belt dashboard is not responding");
    }

    private void awaitLive() {
        browser.await("#age", "live");
        browser.await("#problems", "No problems found");
        Await.until("something is green", () -> !browser.value(GREEN).equals("0"));
    }

    private void awaitStale(String reason) {
        long began = System.nanoTime();
        browser.await(
                "#stale", "Not live: " + reason + ". The last data is from .*\\d\\d:\\d\\d:\\d\\d");
        assertThat(Duration.ofNanos(System.nanoTime() - began)).isLessThan(Duration.ofSeconds(12));
        assertThat(browser.value(GREEN)).isEqualTo("0");
        assertThat(browser.text("body")).doesNotContain("No problems found");
    }
}
