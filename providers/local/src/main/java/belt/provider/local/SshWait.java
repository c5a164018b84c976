package belt.provider.local;

import belt.core.Deadline;
import belt.provider.ProviderContext;
import belt.provider.Waiting;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/// The wait for the sshd of a machine that starts.
///
/// @param usual for this long it is asked often, and without a word
/// @param timeout when to give up
/// @param waiting shows the wait after the usual time, and lets the operator end it
record SshWait(Duration usual, Duration timeout, Waiting waiting) {
    private static final Duration USUAL = Duration.ofSeconds(20);
    private static final Duration LOOK = Duration.ofMillis(10);
    private static final Duration SLOW_LOOK = Duration.ofSeconds(10);

    static SshWait of(ProviderContext context) {
        Duration timeout = context.timeout().compareTo(USUAL) > 0 ? context.timeout() : USUAL;
        return new SshWait(USUAL, timeout, context.around().waiting());
    }

    /// @return whether sshd answered before the timeout, and before the machine died
    boolean await(MachineRecord machine, BooleanSupplier died) throws InterruptedException {
        Deadline deadline = Deadline.in(timeout);
        Deadline quick = Deadline.in(usual);
        while (!deadline.passed()) {
            if (SshProbe.answers(machine.address(), 22, USUAL)) {
                return true;
            }
            if (died.getAsBoolean()) {
                return false;
            }
            if (!quick.pause(LOOK)) {
                Duration left = deadline.left();
                waiting.pause(
                        left.compareTo(SLOW_LOOK) < 0 ? left : SLOW_LOOK,
                        "sshd of " + machine.name() + " does not answer yet");
            }
        }
        return false;
    }
}
