package belt.control.wait;

import belt.model.deploy.Failure;

/// Ends a wait or a step of a deployment.
public final class Failed extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final transient Failure failure;

    public Failed(Failure failure) {
        super(failure.message(), null, false, false);
        this.failure = failure;
    }

    public Failure failure() {
        return failure;
    }
}
