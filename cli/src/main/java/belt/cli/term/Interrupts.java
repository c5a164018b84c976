package belt.cli.term;

import belt.core.StopRequest;
import belt.operations.workspace.invocation.Environment;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Ctrl-C and TERM. A command that only reads needs nothing of this: the JVM ends at once with 130. A command that
/// changes things wraps its work in {@link #during}: the first signal asks it to stop after the current step and says
/// so, the second ends the program at once.
///
/// The lock guards the fields; nothing is called while it is held.
public final class Interrupts implements StopRequest {
    /// Work in progress. Closing it gives the signals back to the enclosing scope, or else to the JVM.
    public interface Scope extends StopRequest, AutoCloseable {
        /// From now on the first signal interrupts this thread too: for waits outside of steps, which may be cut short.
        void interruptible(boolean on);

        @Override
        void close();
    }

    private final Io io;
    private final Object lock = new Object();
    private @Nullable Work work;
    private @Nullable String goOn;
    private String meaning = "";
    private int signal;

    public Interrupts(Io io) {
        this.io = io;
    }

    /// Begins work that must not be interrupted in the middle of a step.
    ///
    /// @param continuation the command that continues after an interruption, shown at the end
    public Scope during(String continuation) {
        return begin("to continue", continuation);
    }

    /// Begins waiting for the cluster, which continues after an interruption.
    ///
    /// @param look the command that shows its progress
    public Scope watching(String look) {
        return begin("the operation continues in the cluster; to check its progress", look);
    }

    /// Begins a remote command that ends with this program.
    public Scope remoteCommand() {
        Scope scope = begin("", null);
        scope.interruptible(true);
        return scope;
    }

    /// Lets Ctrl-C interrupt a thread that runs a command, and nothing else, until the scope is closed.
    public Environment.Turn interrupting(Thread command) {
        Object before = Signals.install("INT", command::interrupt);
        return () -> Signals.restore("INT", before);
    }

    /// From now on the cluster finishes the work by itself, so an interrupted command must not be run again.
    ///
    /// @param operation its ID in `belt op`
    public void handedOver(String operation) {
        synchronized (lock) {
            meaning = "the operation continues in the cluster; to follow it";
            goOn = "belt op attach " + operation;
        }
    }

    /// After an interruption there is nothing to continue with.
    public void nothingBegun() {
        synchronized (lock) {
            goOn = null;
        }
    }

    private Scope begin(String what, @Nullable String command) {
        var begun = new Work();
        synchronized (lock) {
            begun.outer = work;
            work = begun;
            meaning = what;
            goOn = command;
        }
        begun.beforeInt = Signals.install("INT", () -> arrived(2));
        begun.beforeTerm = Signals.install("TERM", () -> arrived(15));
        return begun;
    }

    /// Leaves Ctrl-C to a child process on the same terminal until the scope is closed.
    public Scope leaveToChild() {
        var begun = new Work();
        begun.beforeInt = Signals.install("INT", () -> {});
        return begun;
    }

    @Override
    public boolean requested() {
        return exitCode() != 0;
    }

    /// The signal that arrived, as an exit code: 130 or 143; 0 if none did.
    public int exitCode() {
        synchronized (lock) {
            return signal == 0 ? 0 : 128 + signal;
        }
    }

    /// What {@link #continuation} is for; empty if no work was begun.
    public String meaning() {
        synchronized (lock) {
            return meaning;
        }
    }

    /// The command that helps after an interruption; null if no work was begun.
    public @Nullable String continuation() {
        synchronized (lock) {
            return goOn;
        }
    }

    /// Somebody cancelled the work from elsewhere: as one Ctrl-C.
    public synchronized void cancelled() {
        if (!requested()) {
            io.err().println();
            io.err().println("belt: cancelled with belt op cancel");
            arrived(15);
        }
    }

    /// What a signal does. Tests call it instead of sending one.
    void arrived(int number) {
        Work current;
        boolean again;
        synchronized (lock) {
            again = signal != 0;
            signal = number;
            current = work;
        }
        io.screen().interrupt();
        if (again) {
            String command = continuation();
            io.err()
                    .println(
                            "belt: aborted"
                                    + (command == null ? "" : "; " + meaning() + ": " + command));
            io.handOverFiles();
            Runtime.getRuntime().halt(128 + number);
        }
        io.err().println();
        if (continuation() != null) {
            io.err()
                    .println(
                            "belt: finishing the current step; press Ctrl-C again to exit immediately");
        }
        if (current != null) {
            current.signalled();
        }
    }

    private final class Work implements Scope {
        private final Thread thread = Thread.currentThread();
        private @Nullable Work outer;
        private @Nullable Object beforeInt;
        private @Nullable Object beforeTerm;
        private boolean waiting;

        @Override
        public boolean requested() {
            return Interrupts.this.requested();
        }

        @Override
        public void interruptible(boolean on) {
            boolean late;
            synchronized (lock) {
                waiting = on;
                late = on && signal != 0;
            }
            if (late) {
                thread.interrupt();
            }
        }

        void signalled() {
            boolean interrupt;
            synchronized (lock) {
                interrupt = waiting;
            }
            if (interrupt) {
                thread.interrupt();
            }
        }

        @Override
        public void close() {
            synchronized (lock) {
                waiting = false;
                if (work == this) {
                    work = outer;
                }
            }
            Signals.restore("INT", beforeInt);
            Signals.restore("TERM", beforeTerm);
        }
    }

    /// The JDK's only way to handle a signal twice is `sun.misc.Signal` (module `jdk.unsupported`). javac warns of it in a
    /// way that cannot be silenced, hence by reflection, and only once a command has work to protect.
    private static final class Signals {
        /// @return the handler that was there
        private static @Nullable Object install(String name, Runnable action) {
            try {
                Class<?> handler = Class.forName("sun.misc.SignalHandler");
                InvocationHandler invocation =
                        (proxy, method, args) ->
                                switch (method.getName()) {
                                    case "handle" -> {
                                        action.run();
                                        yield null;
                                    }
                                    case "equals" ->
                                            System.identityHashCode(proxy)
                                                    == System.identityHashCode(
                                                            Objects.requireNonNull(args)[0]);
                                    case "hashCode" -> System.identityHashCode(proxy);
                                    default -> "belt's handler of " + name;
                                };
                return handle(
                        name,
                        Proxy.newProxyInstance(
                                handler.getClassLoader(), new Class<?>[] {handler}, invocation));
            } catch (ReflectiveOperationException _) {
                // a JVM without that class: Ctrl-C then ends belt at once, and the journal allows
                // recovery
                return null;
            }
        }

        /// @param before null for the system's own way
        private static void restore(String name, @Nullable Object before) {
            try {
                Object standard =
                        Class.forName("sun.misc.SignalHandler").getField("SIG_DFL").get(null);
                handle(name, before == null ? Objects.requireNonNull(standard) : before);
            } catch (ReflectiveOperationException _) {
                // see above
            }
        }

        private static @Nullable Object handle(String name, Object handler)
                throws ReflectiveOperationException {
            Class<?> type = Class.forName("sun.misc.Signal");
            Object signal = type.getConstructor(String.class).newInstance(name);
            return type.getMethod("handle", type, Class.forName("sun.misc.SignalHandler"))
                    .invoke(null, signal, handler);
        }
    }
}
