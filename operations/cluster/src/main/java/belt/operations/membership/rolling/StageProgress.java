package belt.operations.membership.rolling;

import belt.operations.Progress;

/// Shows the end of a stage as a state of the node, where the node has more stages ahead.
public record StageProgress(Progress whole) implements Progress {
    @Override
    public void expect(int count) {}

    @Override
    public void state(String node, String what) {
        whole.state(node, what);
    }

    @Override
    public void step(String node, String what) {
        whole.step(node, what);
    }

    @Override
    public void done(String node, String what) {
        whole.state(node, what);
    }

    @Override
    public void failed(String node, String why) {
        whole.state(node, why);
    }

    @Override
    public void note(String line) {
        whole.note(line);
    }

    @Override
    public void close() {}
}
