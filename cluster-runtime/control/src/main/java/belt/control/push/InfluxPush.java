package belt.control.push;

import belt.core.Backoff;
import belt.core.Loop;
import belt.model.Cluster;
import belt.model.FileKind;
import belt.pki.storage.DataKey;
import belt.store.Store;
import belt.store.View;
import java.io.IOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends the cluster's metrics to the address in the cluster's label {@link #LABEL}, if it has one. Runs on the leader
/// only. Nothing is kept for a receiver that is away: it is tried less and less often.
public final class InfluxPush implements AutoCloseable {
    /// `http://host:8086/write?db=telegraf`. Behind a `#` it may name a secret that has the address with its password.
    public static final String LABEL = "belt.influx-url";

    private static final Logger LOG = LoggerFactory.getLogger(InfluxPush.class);
    private static final Duration PERIOD = Duration.ofSeconds(10);
    private static final Duration MAX_INTERVAL = Duration.ofMinutes(5);
    private static final int CONNECT_MILLIS = 3000;
    private static final int ANSWER_MILLIS = 5000;

    private final Loop loop = new Loop("metrics push", Duration.ofMinutes(15), LOG::warn);
    private final Store store;
    private final InstantSource clock;
    private final Duration period;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread thread;

    // used only by the thread
    private final Backoff backoff;
    private String trouble = "";

    public InfluxPush(Store store, InstantSource clock) {
        this(store, clock, PERIOD);
    }

    InfluxPush(Store store, InstantSource clock, Duration period) {
        this.store = store;
        this.clock = clock;
        this.period = period;
        this.backoff = new Backoff(period.multipliedBy(2), MAX_INTERVAL);
        this.thread = Thread.ofVirtual().name("influx push").unstarted(Loop.vital(this::work));
    }

    public void start() {
        thread.start();
    }

    private void work() {
        try {
            Duration pause = period;
            while (!closed.await(pause.toMillis(), TimeUnit.MILLISECONDS)) {
                var sent = new AtomicBoolean();
                loop.attempt(() -> sent.set(push()));
                pause = sent.get() ? period : backoff.next();
            }
        } catch (InterruptedException _) {
            LOG.debug("stopped sending metrics");
        }
    }

    /// @return whether nothing is wrong
    private boolean push() {
        String url = store.read(InfluxPush::url);
        if (url.isEmpty()) {
            return true;
        }
        try {
            int status = send(url, store.read(view -> InfluxLines.of(view, clock.instant())));
            return settled(status / 100 == 2 ? "" : "status " + status);
        } catch (IOException | IllegalArgumentException e) {
            return settled(String.valueOf(e.getMessage()));
        }
    }

    private static String url(View view) {
        Cluster cluster = view.cluster();
        if (cluster == null) {
            return "";
        }
        String label = cluster.spec().labels().getOrDefault(LABEL, "");
        int mark = label.lastIndexOf('#');
        return mark < 0
                ? label
                : view.fileByName(FileKind.SECRET, label.substring(mark + 1))
                        .map(file ->
                                new String(
                                        DataKey.of(cluster.dataKey())
                                                .open(file.sealed(), file.id())
                                                .toArray(),
                                        StandardCharsets.UTF_8))
                        .orElse(label);
    }

    private boolean settled(String problem) {
        if (!problem.equals(trouble)) {
            trouble = problem;
            if (problem.isEmpty()) {
                LOG.info("sending the cluster's metrics to InfluxDB");
            } else {
                LOG.warn("cannot send the cluster's metrics to InfluxDB: {}", problem);
            }
        }
        if (problem.isEmpty()) {
            backoff.reset();
        }
        return problem.isEmpty();
    }

    private static int send(String url, String lines) throws IOException {
        if (!(URI.create(url).toURL().openConnection() instanceof HttpURLConnection connection)) {
            throw new IOException("the address does not begin with http:// or https://");
        }
        connection.setConnectTimeout(CONNECT_MILLIS);
        connection.setReadTimeout(ANSWER_MILLIS);
        connection.setRequestMethod("POST");
        connection.setRequestProperty("Content-Type", "text/plain; charset=utf-8");
        connection.setDoOutput(true);
        byte[] body = lines.getBytes(StandardCharsets.UTF_8);
        connection.setFixedLengthStreamingMode(body.length);
        try {
            try (OutputStream out = connection.getOutputStream()) {
                out.write(body);
            }
            return connection.getResponseCode();
        } finally {
            connection.disconnect();
        }
    }

    public Loop loop() {
        return loop;
    }

    @Override
    public void close() {
        closed.countDown();
        thread.interrupt();
    }
}
