package belt.cluster;

import belt.cluster.SiteVisitor.Visit;
import belt.cluster.cloud.Hosting;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Requests a stateless page over IPv4 and IPv6, places orders, and counts the database servers, until it is closed. Thread-safe.
final class SiteTraffic implements AutoCloseable {
    static final String ORDERS = "/cgi-bin/orders?";

    private final SiteVisitor ipv4 = new SiteVisitor(Hosting.ADDRESS);
    private final SiteVisitor ipv6 = new SiteVisitor(Hosting.ADDRESS_V6);
    private final Queue<Visit> pages = new ConcurrentLinkedQueue<>();
    private final Map<Long, Instant> acknowledged = new ConcurrentHashMap<>();
    private final AtomicLong lastOrder = new AtomicLong(System.currentTimeMillis());
    private final AtomicLong mostDatabases = new AtomicLong();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final ExecutorService requests = Executors.newVirtualThreadPerTaskExecutor();

    SiteTraffic() {
        repeat(Duration.ofMillis(200), () -> readPage(ipv4));
        repeat(Duration.ofMillis(200), () -> readPage(ipv6));
        repeat(Duration.ofSeconds(2), () -> order(ipv4::get));
        repeat(
                Duration.ofSeconds(1),
                () -> mostDatabases.accumulateAndGet(countDatabases(), Math::max));
    }

    private void repeat(Duration interval, Runnable work) {
        var _ =
                timer.scheduleWithFixedDelay(
                        () -> requests.execute(work),
                        0,
                        interval.toMillis(),
                        TimeUnit.MILLISECONDS);
    }

    private void readPage(SiteVisitor visitor) {
        Visit visit = visitor.get("/");
        pages.add(visit);
        if (!visit.ok()) {
            System.out.println(visit);
        }
    }

    /// Places an order through one machine, whether or not it is published.
    boolean orderAt(String address) {
        return order(path -> SiteVisitor.get(InetAddress.ofLiteral(address), path));
    }

    private boolean order(Function<String, Visit> get) {
        long id = lastOrder.incrementAndGet();
        boolean ok = get.apply(ORDERS + id).ok();
        if (ok) {
            acknowledged.put(id, Instant.now());
        }
        return ok;
    }

    /// The processes of all machines are visible here, so this does not rely on what the cluster reports.
    private static long countDatabases() {
        return ProcessHandle.allProcesses()
                .filter(SiteTraffic::isPostgres)
                .filter(each ->
                        each.parent().filter(parent -> runs(parent, "containerd-shim")).isPresent())
                .count();
    }

    private static boolean isPostgres(ProcessHandle process) {
        return runs(process, "bin/postgres");
    }

    private static boolean runs(ProcessHandle process, String program) {
        return process.info().command().orElse("").contains(program);
    }

    /// The largest number of PostgreSQL servers that ran at the same time.
    long mostDatabases() {
        return mostDatabases.get();
    }

    int pageCount() {
        return pages.size();
    }

    int orderCount() {
        return acknowledged.size();
    }

    /// The failed requests for the page that started after this time, oldest first.
    List<Visit> failuresSince(Instant time) {
        return pages.stream()
                .filter(each -> !each.ok() && each.started().isAfter(time))
                .sorted(Comparator.comparing(Visit::started))
                .toList();
    }

    void awaitAddresses(int count) throws InterruptedException {
        Operator.becomes(
                "the number of A and AAAA records",
                () -> List.of(ipv4.addressCount(), ipv6.addressCount()),
                List.of(count, count));
    }

    /// Waits until the page has been served without a failure for this long, and returns the start of that period.
    Instant awaitSteadyPages(Instant since, Duration period) throws InterruptedException {
        Operator.eventually(
                "pages without failures",
                () -> {
                    // A request that is going to time out has not been recorded yet.
                    Instant end = lastFailure(since).plus(period).plus(SiteVisitor.TIMEOUT);
                    return pages.stream().anyMatch(each -> each.started().isAfter(end));
                });
        return lastFailure(since);
    }

    private Instant lastFailure(Instant since) {
        List<Visit> failures = failuresSince(since);
        return failures.isEmpty() ? since : failures.getLast().started();
    }

    /// Returns when the first order after this time was acknowledged.
    Instant awaitOrderAfter(Instant time) throws InterruptedException {
        Operator.await(
                "an order",
                () -> acknowledged.values().stream().anyMatch(time::isBefore),
                placed -> placed,
                Duration.ofMinutes(5));
        return acknowledged.values().stream()
                .filter(time::isBefore)
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    /// When each order that is missing from the database was acknowledged. An order is reported only once.
    List<Instant> takeLostOrders() throws InterruptedException {
        Set<Long> expected = Set.copyOf(acknowledged.keySet());
        var list = new AtomicReference<>("");
        Operator.eventually(
                "the list of orders",
                () -> {
                    Visit visit = ipv4.get(ORDERS + "list");
                    list.set(visit.text());
                    return visit.ok();
                });
        Set<Long> present = list.get().lines().map(Long::valueOf).collect(Collectors.toSet());
        return expected.stream()
                .filter(id -> !present.contains(id))
                .map(acknowledged::remove)
                .sorted()
                .toList();
    }

    @Override
    public void close() {
        timer.close();
        requests.close();
    }
}
