package belt.cli.term;

import belt.core.Durations;
import belt.core.NameRanges;
import belt.operations.Progress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// One live line a node at the bottom of the terminal, at most a screenful; finished nodes scroll away above. Redrawn ten
/// times a second at most. Many nodes are summarized by range, with a progress bar.
/// The lock guards the fields and the terminal.
final class LiveProgress implements Progress {
    private static final String[] SPINNER = {"⠋", "⠙", "⠹", "⠸", "⠼", "⠴", "⠦", "⠧", "⠇", "⠏"};
    private static final int NAME_WIDTH = 12;
    private static final int MAX_LINES = 15;
    private static final int FRAMES_PER_SUMMARY = 50;

    private final Io io;
    private final boolean colours;
    private final boolean verbose;
    private final int width;
    private final Map<String, Step> running = new LinkedHashMap<>();
    private final Map<String, Instant> firstSeen = new LinkedHashMap<>();
    private final List<String> above = new ArrayList<>();
    private final NodeGroups succeeded = new NodeGroups();
    private final NodeGroups failed = new NodeGroups();
    private final Instant begun;
    private final Ticker ticker;
    private Tally tally = Tally.NONE;
    private int frame;

    LiveProgress(Io io, boolean colours, boolean verbose) {
        this.verbose = verbose;
        this.io = io;
        this.colours = colours;
        int columns = io.columns().getAsInt();
        this.width = columns > 20 ? columns : 80;
        this.begun = io.clock().instant();
        this.ticker = new Ticker(Duration.ofMillis(100), this::redraw);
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
            Instant now = io.clock().instant();
            running.put(node, new Step(what, now));
            firstSeen.putIfAbsent(node, now);
        }
    }

    @Override
    public synchronized void done(String node, String what) {
        finish("✓", Tint.GOOD, node, what);
    }

    @Override
    public synchronized void failed(String node, String why) {
        finish("✗", Tint.BAD, node, why);
    }

    private void finish(String mark, Tint tint, String node, String what) {
        boolean large = isLarge();
        running.remove(node);
        tally = tally.andOne();
        if (large) {
            (tint == Tint.GOOD ? succeeded : failed).add(node, what);
            return;
        }
        flush();
        Instant now = io.clock().instant();
        String time =
                Durations.text(new Step(what, firstSeen.getOrDefault(node, now)).lasting(now));
        String text = VisibleText.of(pad(node) + " " + what);
        int gap = Math.max(2, 58 - text.length());
        above.add(tint.paint(mark, colours) + " " + text + " ".repeat(gap) + time);
    }

    @Override
    public synchronized void note(String line) {
        flush();
        above.add(VisibleText.of(line));
    }

    private boolean isLarge() {
        return !verbose && (tally.isLarge() || running.size() > NameRanges.MAX_LISTED);
    }

    private void flush() {
        succeeded
                .drain()
                .forEach(line ->
                        above.add(Tint.GOOD.paint("✓", colours) + " " + VisibleText.of(line)));
        failed.drain()
                .forEach(line ->
                        above.add(Tint.BAD.paint("✗", colours) + " " + VisibleText.of(line)));
    }

    private static String pad(String node) {
        return node + " ".repeat(Math.max(0, NAME_WIDTH - node.length()));
    }

    synchronized void redraw() {
        frame++;
        if (!isLarge() || frame % FRAMES_PER_SUMMARY == 0) {
            flush();
        }
        if (io.screen().draw(above, live())) {
            above.clear();
        }
    }

    private List<String> live() {
        Instant now = io.clock().instant();
        var lines = new ArrayList<String>();
        if (isLarge()) {
            for (String line : NodeGroups.describe(running)) {
                lines.add(
                        SPINNER[frame % SPINNER.length]
                                + " "
                                + cut(VisibleText.of(line), width - 3));
            }
            tally.bar(now).ifPresent(bar -> lines.add(cut(bar, width - 1)));
            return lines;
        }
        for (Map.Entry<String, Step> each : running.entrySet()) {
            if (lines.size() == MAX_LINES) {
                lines.add("  and " + (running.size() - MAX_LINES) + " more");
                break;
            }
            Duration time = each.getValue().lasting(now);
            String lasting = time.toSeconds() < 2 ? "" : " (" + Durations.text(time) + ")";
            String line = pad(each.getKey()) + " " + each.getValue().what() + lasting;
            lines.add(SPINNER[frame % SPINNER.length] + " " + cut(VisibleText.of(line), width - 3));
        }
        if (!running.isEmpty()) {
            String total = Durations.text(new Step("", begun).lasting(now));
            tally.text()
                    .map(text -> Tint.DIM.paint(text + " · " + total, colours))
                    .ifPresent(lines::add);
        }
        return lines;
    }

    private static String cut(String line, int most) {
        return line.length() <= most ? line : line.substring(0, most - 1) + "…";
    }

    @Override
    public synchronized void close() {
        ticker.close();
        running.clear();
        flush();
        tally = Tally.NONE;
        if (!io.screen().draw(above, List.of())) {
            above.forEach(io.err()::println);
        }
        above.clear();
    }
}
