package belt.control.preview;

import belt.model.preview.Preview;
import belt.model.preview.Proposal;
import belt.store.Store;
import java.time.InstantSource;
import java.util.concurrent.locks.ReentrantLock;

/// Tells what proposals would do. The store's writers wait only while its objects are listed. One preview runs at a time, so that there is
/// never more than one copy.
public final class Previews {
    private final Store store;
    private final InstantSource clock;
    private final ReentrantLock turn = new ReentrantLock(true);

    public Previews(Store store, InstantSource clock) {
        this.store = store;
        this.clock = clock;
    }

    public Preview of(Proposal proposal) throws InterruptedException {
        turn.lockInterruptibly();
        try (var copy = new ClusterCopy(store, proposal, clock.instant())) {
            var run = new PreviewRun(copy, proposal);
            proposal.steps().forEach(run::apply);
            return run.finish();
        } finally {
            turn.unlock();
        }
    }
}
