package belt.cli.log;

import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.function.Consumer;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;

/// Configures `java.util.logging`, which receives the messages of SLF4J and of the JDK.
public final class Logs {
    /// The log manager forgets the level of a logger to which nothing refers.
    private static final Logger OWN = Logger.getLogger("belt");

    private static final Logger ROOT = Logger.getLogger("");

    private Logs() {}

    /// Sends all messages of the process to this file, and none to standard error.
    public static void writeTo(LogFile file) {
        LogManager.getLogManager().reset();
        ROOT.addHandler(new Lines(file::append));
    }

    /// Also prints the messages, and enables belt's debug messages. Those of libraries and of the JDK stay off, because they
    /// include the headers of requests.
    ///
    /// @return what ends that, for the next command of a shell
    public static Runnable echoTo(PrintStream stream) {
        Level before = OWN.getLevel();
        var echo = new Lines(stream::print);
        OWN.setLevel(Level.FINE);
        ROOT.addHandler(echo);
        return () -> {
            ROOT.removeHandler(echo);
            OWN.setLevel(before);
        };
    }

    /// Passes on each message with its stack trace as one text.
    private static final class Lines extends Handler {
        private final Consumer<String> target;

        Lines(Consumer<String> target) {
            this.target = target;
        }

        @Override
        public void publish(LogRecord entry) {
            var text = new StringWriter();
            var out = new PrintWriter(text);
            out.printf(
                    "%s %s [%s] %s: %s\n",
                    entry.getInstant(),
                    entry.getLevel(),
                    Thread.currentThread().getName(),
                    entry.getLoggerName(),
                    new SimpleFormatter().formatMessage(entry));
            if (entry.getThrown() != null) {
                entry.getThrown().printStackTrace(out);
            }
            target.accept(text.toString());
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }
}
