package belt.cluster.data;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.Writer;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.BitSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Commits rows to one workload without a break, and records those that are acknowledged. It connects to the Unix socket of
/// whichever container runs, also on a node that is cut off, and begins each connection by checking all rows.
/// One thread runs it; others read its volatile fields.
final class Client implements Runnable {
    private static final Duration INTERVAL = Duration.ofMillis(100);
    private static final String SELECT =
            "create table if not exists rows (id int primary key); select string_agg(id::text, ',') from rows;";

    final Ledger ledger = new Ledger();
    final String workload;
    private final Shell shell;
    private volatile @Nullable Container container;
    private volatile boolean checkRequested;
    private volatile String lastError = "";
    private volatile String newerCode = "";
    private int lastRow;

    Client(String workload, Shell shell) {
        this.workload = workload;
        this.shell = shell;
    }

    void use(Container running) {
        container = running;
    }

    Container container() throws IOException {
        Container current = container;
        if (current == null || !current.isRunning()) {
            throw new IOException("no container of " + workload + " is running");
        }
        return current;
    }

    /// @param variable marks the containers that must not see the data after its next return; empty for none
    void forbidOnReturnedData(String variable) {
        newerCode = variable;
    }

    /// Asks for one more commit and a check of all rows.
    void requestCheck() {
        checkRequested = true;
    }

    void awaitCheck() throws Exception {
        shell.checks.await(
                workload + " commits rows",
                () -> {
                    if (checkRequested) {
                        throw new IOException(lastError);
                    }
                    return true;
                });
    }

    @Override
    public void run() {
        try {
            while (true) {
                try {
                    connect(container());
                } catch (IOException e) {
                    lastError = String.valueOf(e.getMessage());
                }
                Thread.sleep(INTERVAL.multipliedBy(2));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (AssertionError | RuntimeException e) {
            shell.checks.report(workload + ": " + e.getMessage());
        }
    }

    private boolean isDatabase() {
        return workload.equals("db");
    }

    private void connect(Container server) throws IOException, InterruptedException {
        if (!isDatabase()) {
            try (var socket =
                    SocketChannel.open(
                            UnixDomainSocketAddress.of(server.file("tmp/writer.sock")))) {
                commitRows(
                        Channels.newWriter(socket, StandardCharsets.UTF_8),
                        new BufferedReader(Channels.newReader(socket, StandardCharsets.UTF_8)));
            }
            return;
        }
        Path errors = shell.directory.resolve("psql.log");
        Process psql =
                new ProcessBuilder(
                                shell.directory.resolve("postgres-bin/psql").toString(),
                                "-qAtX",
                                "-vON_ERROR_STOP=1",
                                "-Uapp",
                                "-h" + server.file("tmp"),
                                "postgres")
                        .redirectError(errors.toFile())
                        .start();
        try {
            commitRows(psql.outputWriter(), psql.inputReader());
        } catch (IOException e) {
            throw new IOException(Files.readString(errors), e);
        } finally {
            psql.destroyForcibly();
        }
    }

    private void commitRows(Writer out, BufferedReader in)
            throws IOException, InterruptedException {
        int restores = ledger.restores();
        checkRows(out, in);
        Checks.require(
                ledger.restores() == restores
                        || newerCode.isEmpty()
                        || !container().hasVariable(newerCode),
                "the newer code runs on the returned data");
        while (true) {
            boolean check = checkRequested;
            String row = Integer.toString(++lastRow);
            String reply =
                    ask(
                            out,
                            in,
                            isDatabase()
                                    ? "insert into rows values (%1$s); select %1$s;".formatted(row)
                                    : row);
            Checks.require(reply.equals(row), "row " + row + " was answered with " + reply);
            ledger.acknowledge(lastRow);
            if (check) {
                checkRows(out, in);
                checkRequested = false;
            }
            Thread.sleep(INTERVAL);
        }
    }

    private void checkRows(Writer out, BufferedReader in) throws IOException {
        String reply = ask(out, in, isDatabase() ? SELECT : "list");
        Checks.require(reply.matches("[0-9,]*"), reply);
        var present = new BitSet();
        Stream.of(reply.split(",", -1))
                .filter(row -> !row.isEmpty())
                .mapToInt(Integer::parseInt)
                .forEach(present::set);
        BitSet lost = ledger.reconcile(present);
        Checks.require(
                lost.isEmpty(),
                "lost %d acknowledged rows between %d and %d; %d rows are present"
                        .formatted(
                                lost.cardinality(),
                                lost.nextSetBit(0),
                                lost.length() - 1,
                                present.cardinality()));
    }

    /// A reply that ends without a line break was cut off, and does not count.
    private static String ask(Writer out, BufferedReader in, String request) throws IOException {
        out.write(request + "\n");
        out.flush();
        var reply = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException("the server closed the connection");
            }
            reply.append((char) next);
        }
        return reply.toString();
    }
}
