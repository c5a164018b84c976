package belt.agent.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.agent.problem.AgentProblem;
import belt.agent.testing.Wait;
import belt.core.BeltException;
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
}
