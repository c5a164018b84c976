package belt.core;

/// The body of a thread that runs the rounds of a loop until it is interrupted.
public interface LoopWork extends Runnable {
    Loop loop();
}
