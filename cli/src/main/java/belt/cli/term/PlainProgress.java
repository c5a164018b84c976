package belt.cli.term;

import belt.core.Durations;
import belt.core.NameRanges;
import belt.operations.Progress;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// A line per change with the time in UTC, for pipes and CI. Steps in progress are repeated every ten seconds, so that
/// the output never stalls. Many nodes are summarized at intervals instead.
/// The lock guards the fields and the order of the lines.
final class PlainProgress implements Progress {
    private static final Duration AGAIN = Duration.ofSeconds(10);

    private final Io io;
    private final boolean steps;
    private final Map<String, Step> running = new LinkedHashMap<>();
    private final Ticker ticker;
    private Tally tally = Tally.NONE;
    private Instant lastLine;
    private final NodeGroups results = new NodeGroups();
    private Instant lastSummary;

    /// @param steps whether each step gets a line too
    PlainProgress(Io io, boolean steps) {
        this.io = io;
        this.steps = steps;
        this.lastLine = io.clock().instant();
        this.lastSummary = lastLine;
        this.ticker = new Ticker(Duration.ofSeconds(1), this::remind);
    }

    @Override
    public synchronized void expect(int count) {
        flush();
        tally = Tally.of(count, io.clock().instant());
    }

    @Override
    public synchronized void state(String node, String what) {
        Step step = running.get(node);
        if (step == null || !step.what().equals(what)) {
            running.put(node, new Step(what, io.clock().instant()));
            if (!isLarge()) {
                flush();
                line(node + " " + what);
            }
        }
    }

    @Override
    public synchronized void step(String node, String what) {
        if (steps) {
            state(node, what);
        } else {
            running.compute(
                    node,
                    (_, before) ->
                            before != null && before.what().equals(what)
                                    ? before
                                    : new Step(what, io.clock().instant()));
        }
    }

    @Override
    public synchronized void done(String node, String what) {
        finish(node, what);
    }

    @Override
    public synchronized void failed(String node, String why) {
        finish(node, "failed: " + why);
    }

    private void finish(String node, String message) {
        boolean large = isLarge();
        running.remove(node);
        tally = tally.andOne();
        if (!large) {
            line(node + " " + message + count());
            return;
        }
        results.add(node, message);
        if (!isLarge()) {
            flush();
        }
    }

    private boolean isLarge() {
        return !steps && (tally.isLarge() || running.size() > NameRanges.MAX_LISTED);
    }

    private void flush() {
        List<String> lines = results.drain();
        lines.forEach(this::line);
        if (!lines.isEmpty()) {
            tally.bar(io.clock().instant()).ifPresent(this::line);
        }
    }

    private String count() {
        return tally.text().map(text -> " (" + text + ")").orElse("");
    }

    @Override
    public synchronized void note(String line) {
        flush();
        line(line);
    }

    private void line(String text) {
        lastLine = io.clock().instant();
        io.err().println(time(lastLine) + " " + VisibleText.of(text));
    }

    /// `10:04:17`, reckoned by hand: time zones cost more to load than the rest of the line.
    static String time(Instant at) {
        long second = Math.floorMod(at.getEpochSecond(), 86_400L);
        return two(second / 3_600) + ":" + two(second / 60 % 60) + ":" + two(second % 60);
    }

    private static String two(long value) {
        return value < 10 ? "0" + value : Long.toString(value);
    }

    synchronized void remind() {
        Instant now = io.clock().instant();
        if (isLarge()) {
            if (Duration.between(lastSummary, now).abs().compareTo(AGAIN) >= 0) {
                lastSummary = now;
                NodeGroups.describe(running).forEach(this::line);
                flush();
            }
            return;
        }
        if (running.isEmpty() || Duration.between(lastLine, now).compareTo(AGAIN) < 0) {
            return;
        }
        Map.Entry<String, Step> oldest = running.entrySet().iterator().next();
        String more = running.size() > 1 ? ", and " + (running.size() - 1) + " more" : "";
        Step step = oldest.getValue();
        line(
                "still waiting for "
                        + oldest.getKey()
                        + ": "
                        + step.what()
                        + " ("
                        + Durations.text(step.lasting(now))
                        + ")"
                        + more);
    }

    @Override
    public synchronized void close() {
        ticker.close();
        flush();
    }
}
