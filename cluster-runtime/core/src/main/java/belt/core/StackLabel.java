package belt.core;

/// The label by which Docker's client and belt find a stack's objects. Its value is the stack's name.
public final class StackLabel {
    public static final String NAME = "com.docker.stack.namespace";

    private StackLabel() {}
}
