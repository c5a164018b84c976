package belt.operations.machines.creation;

import belt.core.BeltException;
import java.util.List;

/// Records the stages of machines. Called from any thread; returns once the line is on the disk.
public interface StageLog {
    /// A machine reached a stage. One that it had reached before is not written again.
    void reached(String machine, Stage stage);

    /// The same for many, with one write where the log can.
    default void reached(List<String> machines, Stage stage) {
        machines.forEach(machine -> reached(machine, stage));
    }

    /// A machine failed to reach the next stage.
    void failed(String machine, BeltException problem);

    /// Records in each of them.
    static StageLog all(List<? extends StageLog> logs) {
        return new StageLog() {
            @Override
            public void reached(String machine, Stage stage) {
                logs.forEach(log -> log.reached(machine, stage));
            }

            @Override
            public void reached(List<String> machines, Stage stage) {
                logs.forEach(log -> log.reached(machines, stage));
            }

            @Override
            public void failed(String machine, BeltException problem) {
                logs.forEach(log -> log.failed(machine, problem));
            }
        };
    }

    /// Records nothing: for machines outside of a creation.
    static StageLog none() {
        return all(List.of());
    }
}
