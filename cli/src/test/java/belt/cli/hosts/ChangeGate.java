package belt.cli.hosts;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Every change that belt asks of a node's API, of a machine's shell or of the provider passes here. A test reads them, acts
/// when a certain one arrives, and shuts belt out. The object's lock guards the fields; no action runs under it.
public final class ChangeGate {
    /// One change of a command.
    ///
    /// @param what `node4: restart beltd`, `POST /nodes/ID/update`
    /// @param time which of the equal ones, from 1
    public record Change(String what, int time) {
        @Override
        public String toString() {
            return what + " (" + time + ")";
        }
    }

    private final List<String> passed = new ArrayList<>();
    private @Nullable Change watched;
    private Runnable action = () -> {};
    private boolean shut;
    private @Nullable String unanswered;
    private int demotions;
    private final List<GatedApi> demoted = new ArrayList<>();

    /// Forgets the changes so far and the action, and lets everything pass again.
    public synchronized void reset() {
        passed.clear();
        watched = null;
        shut = false;
        unanswered = null;
        demotions = 0;
        demoted.clear();
    }

    /// Makes the next managers that list services behave as if they had not learned of their demotion yet: they refuse these requests,
    /// but still report that they are managers.
    public synchronized void demoteUnnoticed(int managers) {
        demotions = managers;
    }

    synchronized boolean isDemoted(GatedApi node) {
        if (demoted.size() < demotions && !demoted.contains(node)) {
            demoted.add(node);
        }
        return demoted.contains(node);
    }

    /// Runs an action once, when a change has arrived and before it takes effect. That change passes in any case.
    public synchronized void at(Change change, Runnable action) {
        this.watched = change;
        this.action = action;
    }

    /// The next such request takes effect, but its connection breaks before the response.
    public synchronized void loseResponse(String what) {
        unanswered = what;
    }

    synchronized boolean losesResponse(String what) {
        boolean loses = what.equals(unanswered);
        if (loses) {
            unanswered = null;
        }
        return loses;
    }

    /// Lets no further change pass.
    public synchronized void shut() {
        shut = true;
    }

    synchronized boolean isShut() {
        return shut;
    }

    /// @return whether it may take effect
    boolean pass(String what) {
        Runnable due = () -> {};
        synchronized (this) {
            if (shut) {
                return false;
            }
            passed.add(what);
            if (new Change(what, Collections.frequency(passed, what)).equals(watched)) {
                watched = null;
                due = action;
            }
        }
        due.run();
        return true;
    }

    /// Takes back a change that had no effect, such as the update of an object whose version has moved on.
    synchronized void withdraw(String what) {
        int last = passed.lastIndexOf(what);
        if (last >= 0) {
            passed.remove(last);
        }
    }

    /// The changes since the last {@link #reset}, in the order of their arrival.
    public synchronized List<Change> changes() {
        var changes = new ArrayList<Change>();
        for (String what : passed) {
            List<String> before = passed.subList(0, changes.size());
            changes.add(new Change(what, Collections.frequency(before, what) + 1));
        }
        return changes;
    }
}
