package belt.operations.membership.tracking;

import belt.core.Words;
import belt.operations.Progress;
import java.util.stream.Stream;

/// Passes progress on, and keeps it in a line for those who look at the cluster.
final class ReportedProgress implements Progress {
    private static final int MAX_LENGTH = 200;

    private final Progress shown;
    private int expected;
    private int done;
    private int failed;
    private String latest = "";
    private volatile Runnable afterNode = () -> {};

    ReportedProgress(Progress shown) {
        this.shown = shown;
    }

    /// Runs something whenever a node is finished from now on.
    void afterEachNode(Runnable action) {
        afterNode = action;
    }

    synchronized String line() {
        String count = expected == 0 ? "" : done + " of " + expected;
        String failures = failed == 0 ? "" : Words.count(failed, "node") + " failed";
        String line =
                String.join(
                        ", ",
                        Stream.of(count, failures, latest)
                                .filter(each -> !each.isEmpty())
                                .toList());
        return line.length() > MAX_LENGTH ? line.substring(0, MAX_LENGTH) : line;
    }

    private synchronized void count(boolean success) {
        done += success ? 1 : 0;
        failed += success ? 0 : 1;
        latest = "";
    }

    private synchronized void latest(String node, String what) {
        latest = node + ": " + what;
    }

    @Override
    public void expect(int count) {
        synchronized (this) {
            expected = count;
            done = 0;
            failed = 0;
        }
        shown.expect(count);
    }

    @Override
    public void state(String node, String what) {
        latest(node, what);
        shown.state(node, what);
    }

    @Override
    public void step(String node, String what) {
        latest(node, what);
        shown.step(node, what);
    }

    @Override
    public void done(String node, String what) {
        count(true);
        shown.done(node, what);
        afterNode.run();
    }

    @Override
    public void failed(String node, String why) {
        count(false);
        shown.failed(node, why);
        afterNode.run();
    }

    @Override
    public void note(String line) {
        shown.note(line);
    }

    @Override
    public void close() {
        shown.close();
    }
}
