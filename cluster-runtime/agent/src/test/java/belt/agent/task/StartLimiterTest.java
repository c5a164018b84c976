package belt.agent.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.agent.problem.AgentProblem;
import belt.agent.testing.Wait;
import belt.core.BeltException;
import belt.core.Deadline;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class StartLimiterTest {
    private final StartLimiter limiter = new StartLimiter(1);

    @Test
    void interruptsTakeEffectAfterTheLaunch() {
        Thread caller = Thread.currentThread();
        var finished = new AtomicBoolean();
        StartLimiter.Work<Boolean> work =
                () -> {
                    for (int i = 0; i < 2; i++) {
                        caller.interrupt();
                        Wait.until(
                                "the caller to wait again",
                                () ->
                                        !caller.isInterrupted()
                                                && caller.getState() == Thread.State.TIMED_WAITING);
                    }
                    return finished.getAndSet(true);
                };

        assertThatThrownBy(() -> limiter.launch(work)).isInstanceOf(InterruptedException.class);

        assertThat(finished).isTrue();
    }

    @Test
    void aFailedLaunchKeepsItsErrorAndFreesItsSlot() throws InterruptedException {
        var failure = new BeltException.OperationFailed(AgentProblem.EXEC_START, "no shell");

        assertThatThrownBy(() ->
                        limiter.launch(() -> {
                            throw failure;
                        }))
                .isSameAs(failure);

        assertThat(limiter.launch(() -> "started")).isEqualTo("started");
    }

    @Test
    void aStartThatHangsLosesItsSlot() throws Exception {
        Duration patience = Duration.ofMillis(200);
        var impatient = new StartLimiter(1, patience);
        var begun = new CountDownLatch(1);
        var mount = new CountDownLatch(1);
        StartLimiter.Work<String> hang =
                () -> {
                    begun.countDown();
                    mount.await();
                    return "late";
                };
        var hanging = new FutureTask<>(() -> impatient.launch(hang));
        var next = new FutureTask<>(() -> impatient.launch(() -> "started"));
        Deadline earliest = Deadline.in(patience);
        Thread.ofVirtual().start(hanging);
        begun.await();

        Thread.ofVirtual().start(next);

        assertThat(next.get(1, TimeUnit.MINUTES)).isEqualTo("started");
        assertThat(earliest.passed()).isTrue();
        mount.countDown();
        assertThat(hanging.get()).isEqualTo("late");
    }
}
