package belt.operations.up;

import belt.operations.Progress;

/// Shows ordering as a stage of its own, in which a machine is finished once its provider has accepted it.
record OrderProgress(Progress shown) implements Progress {
    @Override
    public void expect(int count) {
        shown.expect(count);
    }

    @Override
    public void state(String node, String what) {}

    @Override
    public void ordered(String node) {
        shown.done(node, "ordered");
    }

    @Override
    public void done(String node, String what) {}

    @Override
    public void failed(String node, String why) {
        shown.failed(node, why);
    }

    @Override
    public void note(String line) {
        shown.note(line);
    }

    @Override
    public void close() {}
}
