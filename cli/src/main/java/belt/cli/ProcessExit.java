package belt.cli;

import belt.core.BeltException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;

/// Ends the process at once. belt has no shutdown hooks, and thread pools of libraries must not keep it alive.
final class ProcessExit {
    private ProcessExit() {}

    /// `Runtime.halt` waits 300 ms for threads that are blocked in a system call, and the JVM's socket poller for virtual threads always
    /// is. The C library's `_exit` does not wait, but takes longer to link than a short command can afford.
    static void now(int status) {
        try {
            if (hasOtherRunnableThreads()) {
                Native.call("_exit", status);
            }
        } finally {
            Runtime.getRuntime().halt(status);
        }
    }

    /// Adds the classes for the native call to the AOT cache, by calling a harmless function of the same type.
    static void train() {
        Native.call("srand", 1);
    }

    private static boolean hasOtherRunnableThreads() {
        ThreadGroup system = Thread.currentThread().getThreadGroup().getParent();
        var threads = new Thread[system.activeCount()];
        int count = system.enumerate(threads);
        for (int i = 0; i < count; i++) {
            Thread thread = threads[i];
            if (thread.getState() == Thread.State.RUNNABLE
                    && !thread.equals(Thread.currentThread())
                    && !system.equals(thread.getThreadGroup())) {
                return true;
            }
        }
        return false;
    }

    /// A separate class, so that it is loaded only when needed.
    private static final class Native {
        @SuppressWarnings("restricted")
        static void call(String function, int argument) {
            Linker linker = Linker.nativeLinker();
            MethodHandle handle =
                    linker.downcallHandle(
                            linker.defaultLookup().findOrThrow(function),
                            FunctionDescriptor.ofVoid(ValueLayout.JAVA_INT));
            try {
                handle.invokeExact(argument);
            } catch (Throwable e) {
                throw new BeltException.Bug("cannot call " + function, e);
            }
        }
    }
}
