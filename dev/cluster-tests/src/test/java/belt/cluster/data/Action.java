package belt.cluster.data;

/// An operation that is ready to run. Its command may be interrupted by a fault, and is then repeated.
///
/// @param command the operator's command
/// @param before runs before each attempt
/// @param verify runs after a success, once the application is back; it checks that the command had its effect
/// @param cleanUp runs at the end of the step
record Action(String command, Work before, Work verify, Work cleanUp) {
    interface Work {
        Work NONE = () -> {};

        void run() throws Exception;
    }

    Action(String command, Work verify) {
        this(command, Work.NONE, verify, Work.NONE);
    }
}
