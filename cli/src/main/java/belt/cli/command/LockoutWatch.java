package belt.cli.command;

import belt.core.BeltException;
import belt.operations.machines.MachinesWiring;
import belt.operations.machines.firewall.Lockout;
import belt.operations.workspace.invocation.Connections;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import belt.provider.MachineState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/// Checks beside a slow command whether a cloud's firewall has locked the operator out, and warns at once. The command continues,
/// because it may need no machine. The watching thread only writes `lockout`.
public final class LockoutWatch implements Connections.Kept {
    private static final List<String> FIX = List.of("firewall", "apply");
    private static final Duration DELAY = Duration.ofSeconds(2);
    private static final Duration INTERVAL = Duration.ofSeconds(8);
    private static final Duration RESULT_TIMEOUT = Duration.ofSeconds(8);

    private final Call call;
    private final long createdNanos = System.nanoTime();
    private final CountDownLatch ended = new CountDownLatch(1);
    private final Thread thread =
            Thread.ofPlatform().daemon().name("lockout").unstarted(this::watch);
    private volatile Optional<String> cluster;
    private volatile Optional<Lockout> lockout = Optional.empty();

    /// The command's own object, which parses an unchanged inventory only once.
    private volatile Optional<ClusterState> opened = Optional.empty();

    private LockoutWatch(Call call) {
        this.call = call;
        this.cluster = call.find(Globals.CONTEXT);
    }

    /// The watch of a command, which ends with it.
    public static LockoutWatch of(Call call) {
        return call.connections()
                .of(LockoutWatch.class, LockoutWatch.class, () -> new LockoutWatch(call));
    }

    public void start() {
        if (thread.getState() == Thread.State.NEW) {
            thread.start();
        }
    }

    /// Checks now, for a command that would take silent machines for lost or buy machines that it cannot reach.
    ///
    /// @throws BeltException.Unreachable if the operator is locked out
    public void requireAccess(ClusterState state) throws InterruptedException {
        cluster = Optional.of(state.name());
        opened = Optional.of(state);
        lockout = find(state);
        if (lockout.isPresent()) {
            throw lockout.get().failure();
        }
        start();
    }

    /// Checks again only when other machines run, such as after a start.
    private void watch() {
        try {
            Set<String> checked = Set.of();
            Optional<ClusterState> state = Optional.empty();
            for (Duration wait = DELAY;
                    !ended.await(wait.toMillis(), TimeUnit.MILLISECONDS);
                    wait = INTERVAL) {
                Optional<ClusterState> current = call.workspace().findCurrent(cluster);
                if (!current.map(ClusterState::folder).equals(state.map(ClusterState::folder))) {
                    state = current.isPresent() && opened.isPresent() ? opened : current;
                }
                Set<String> running =
                        state.stream()
                                .flatMap(each -> each.inventory().read().machines().stream())
                                .filter(machine -> machine.state() == MachineState.ACTIVE)
                                .map(Machine::provider)
                                .collect(Collectors.toSet());
                if (state.isPresent() && !checked.containsAll(running)) {
                    Optional<Lockout> found = find(state.get());
                    if (found.isPresent()) {
                        lockout = found;
                        if (ended.getCount() > 0) {
                            call.out().warn(found.get().warning());
                        }
                        return;
                    }
                }
                checked = running;
            }
        } catch (BeltException | InterruptedException _) {
            // The command has ended, or reports an unusable folder itself.
        }
    }

    private Optional<Lockout> find(ClusterState state) throws InterruptedException {
        return new MachinesWiring(call.invocation().silent(), state)
                .lockoutCheck().list().stream().findFirst();
    }

    /// Waits for a check in progress, after the command has failed.
    public Optional<Lockout> await() throws InterruptedException {
        ended.countDown();
        if (thread.isAlive()) {
            var _ = thread.join(RESULT_TIMEOUT);
        }
        return lockout;
    }

    /// The command that admits the operator, if there is a terminal on which it can show its plan and ask.
    ///
    /// @param failed the words of the command that has failed; the fix never follows itself
    public Optional<List<String>> offerFix(List<String> failed) {
        return lockout.filter(found ->
                        found.selfService()
                                && call.io().terminals().interactive()
                                && !call.planning()
                                && !call.prompt().yes()
                                && Collections.indexOfSubList(failed, FIX) < 0)
                .map(found -> {
                    var words = new ArrayList<>(FIX);
                    cluster.ifPresent(
                            name -> words.addAll(List.of(Globals.CONTEXT.longName(), name)));
                    words.addAll(found.options());
                    return words;
                });
    }

    /// Before the first check, the thread stops immediately, so this method waits for it. A thread that is still running at exit
    /// makes the process link a native call, which doubles the time of a short command.
    @Override
    public void end() {
        ended.countDown();
        thread.interrupt();
        if (System.nanoTime() - createdNanos < DELAY.toNanos()) {
            try {
                thread.join();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
