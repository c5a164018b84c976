package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cluster.data.Ledger;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/// The load on the project of {@link LifeCycleIT}. One thread requests a page and another commits rows to PostgreSQL, both over
/// HTTPS and through each node in turn.
final class ShopUsers implements AutoCloseable {
    private static final String PAGE = "/cgi-bin/release";
    private static final String ROWS = "/cgi-bin/rows";

    private interface Request {
        void send(String address) throws IOException;
    }

    final Ledger ledger = new Ledger();

    private final HttpsClient https;
    private final ScheduledExecutorService reader = Executors.newSingleThreadScheduledExecutor();
    private final ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor();
    private final BlockingQueue<String> failures = new LinkedBlockingQueue<>();
    private final AtomicInteger pages = new AtomicInteger();
    private final AtomicInteger lastRow = new AtomicInteger();
    private volatile List<String> addresses;

    ShopUsers(HttpsClient https, List<String> addresses) {
        this.https = https;
        this.addresses = addresses;
        repeat(reader, 200, this::readPage);
        repeat(writer, 500, this::commitRow);
    }

    private void repeat(ScheduledExecutorService thread, long pauseMillis, Request request) {
        var turn = new AtomicInteger();
        Runnable once =
                () -> {
                    List<String> all = addresses;
                    String address = all.get(turn.getAndIncrement() % all.size());
                    Instant sent = Instant.now();
                    try {
                        request.send(address);
                    } catch (IOException | RuntimeException e) {
                        failures.add(sent + " " + address + " " + e);
                    }
                };
        var _ = thread.scheduleWithFixedDelay(once, 0, pauseMillis, TimeUnit.MILLISECONDS);
    }

    private void readPage(String address) throws IOException {
        String page = https.get(address, "shop.test", PAGE);
        if (!page.matches("image (\\d+), files \\1, environment \\1")) {
            throw new IOException("the page mixes releases: " + page);
        }
        pages.incrementAndGet();
    }

    private void commitRow(String address) throws IOException {
        int row = lastRow.incrementAndGet();
        String reply = https.get(address, "api.test", ROWS + "?" + row);
        if (!reply.equals(Integer.toString(row))) {
            throw new IOException("row " + row + " was answered with " + reply);
        }
        ledger.acknowledge(row);
    }

    /// Sends further requests only to these nodes, as a load balancer would.
    void use(List<String> nodeAddresses) throws InterruptedException, ExecutionException {
        addresses = nodeAddresses;
        finishRequests();
    }

    private void finishRequests() throws InterruptedException, ExecutionException {
        reader.submit(() -> {}).get();
        writer.submit(() -> {}).get();
    }

    /// The distinct answers of the nodes, or their errors. Each node is asked three times, to reach all replicas.
    List<String> answers(String host, String path) {
        return Collections.nCopies(3, addresses).stream()
                .flatMap(List::stream)
                .map(address -> {
                    try {
                        return https.get(address, host, path);
                    } catch (IOException e) {
                        return address + " " + e;
                    }
                })
                .distinct()
                .toList();
    }

    /// Waits until every node serves the release and reaches the database.
    void awaitRelease(int release) throws InterruptedException {
        Operator.becomes(
                "the page",
                () -> answers("shop.test", PAGE),
                List.of("image %1$d, files %1$d, environment %1$d".formatted(release)));
        Operator.becomes(
                "the wiki",
                () -> answers("shop.test", "/wiki/release"),
                List.of(Integer.toString(release)));
        Operator.await(
                "the database",
                () -> answers("api.test", ROWS),
                all -> all.stream().allMatch(rows -> rows.matches("[\\d\n]*")));
    }

    /// Waits until a row that has not been sent yet is acknowledged.
    void awaitCommit() throws InterruptedException {
        int sent = lastRow.get();
        Operator.eventually("a commit", () -> ledger.rows().nextSetBit(sent + 1) > 0);
    }

    /// Waits for another commit, and checks that no acknowledged row is lost.
    ///
    /// @return the rows in the database
    BitSet checkRows() throws InterruptedException, ExecutionException {
        awaitCommit();
        // on the writer's thread, so that no commit falls between the list and the comparison
        return writer.submit(
                        () -> {
                            var present = new BitSet();
                            https.get(addresses.getFirst(), "api.test", ROWS)
                                    .lines()
                                    .mapToInt(Integer::parseInt)
                                    .forEach(present::set);
                            assertThat(ledger.reconcile(present))
                                    .as("lost rows")
                                    .isEqualTo(new BitSet());
                            return present;
                        })
                .get();
    }

    /// The requests that failed since the last call, including those that were still under way.
    List<String> takeFailures() throws InterruptedException, ExecutionException {
        finishRequests();
        var taken = new ArrayList<String>();
        failures.drainTo(taken);
        return taken;
    }

    @Override
    public String toString() {
        return pages + " pages and " + ledger.rows().cardinality() + " rows so far";
    }

    @Override
    public void close() {
        reader.close();
        writer.close();
    }
}
