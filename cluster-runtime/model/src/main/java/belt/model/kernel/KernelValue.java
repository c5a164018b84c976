package belt.model.kernel;

/// One kernel setting of a node.
///
/// @param now empty if the node does not have the key
/// @param wanted the minimum, a higher value that stays, or the original value of a setting that belt gives up
/// @param explicit whether it is a minimum of the {@link KernelPolicy}, and not only part of the profile
/// @param lowered the value to which another program has recently lowered it; empty if none has
public record KernelValue(
        String key, String now, String wanted, State state, boolean explicit, String lowered) {
    /// Stored by position.
    public enum State {
        GOOD,
        /// Only in a preview: the node would change it.
        DIFFERS,
        REFUSED,
        /// The machine is a container, and its host controls the value.
        OF_HOST,
        /// The kernel has no such setting, or its value is not a single number.
        MISSING
    }

    /// A profile also names settings that some machines cannot have, which is no failure.
    public boolean isRejected() {
        return switch (state) {
            case GOOD, DIFFERS -> false;
            case REFUSED -> true;
            case OF_HOST, MISSING -> explicit;
        };
    }

    public boolean hasDrifted() {
        return !lowered.isEmpty();
    }

    /// Why a value {@link #isRejected}.
    public String describeRejection() {
        return switch (state) {
            case OF_HOST ->
                    key
                            + " can be set to "
                            + wanted
                            + " only on the machine's host, if its kernel has it";
            case MISSING -> key + " is not a numeric setting of the kernel";
            case GOOD, DIFFERS, REFUSED ->
                    "the kernel refuses " + key + " = " + wanted + " and keeps " + now;
        };
    }

    public String describeDrift() {
        return "another program lowered " + key + " to " + lowered;
    }
}
