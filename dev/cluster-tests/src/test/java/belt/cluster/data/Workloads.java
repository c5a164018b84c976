package belt.cluster.data;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/// The clients of all workloads, and the checks of their data.
final class Workloads {
    /// A file in each data set that never changes.
    static final String STATIC_FILE = "static";

    private final Shell shell;
    private final List<Client> clients;
    private final List<Thread> threads = new ArrayList<>();
    private final byte[] staticContent = new byte[1 << 20];

    Workloads(Shell shell) {
        this.shell = shell;
        clients =
                Stream.of(DataSet.values())
                        .flatMap(data -> data.workloads().stream())
                        .map(name -> new Client(name, shell))
                        .toList();
        new SplittableRandom(0).nextBytes(staticContent);
    }

    void start() throws Exception {
        threads.add(Thread.ofPlatform().daemon().start(this::watchContainers));
        clients.forEach(client -> threads.add(Thread.ofPlatform().daemon().start(client)));
        checkRows();
        for (DataSet data : DataSet.values()) {
            Files.write(staticFile(data), staticContent);
        }
        // PostgreSQL may halve its log, after which a restore would ask for a snapshot ID.
        try (var padding =
                new RandomAccessFile(
                        clients(DataSet.DATABASE)
                                .getFirst()
                                .container()
                                .file("wal/padding")
                                .toFile(),
                        "rw")) {
            padding.setLength(8 << 20);
        }
        // the templates are two thirds of the files
        postgres(
                "psql -X -c 'update pg_database set datistemplate = false' -c 'drop database template0' -c 'drop database template1' -c 'create extension amcheck' -c checkpoint");
    }

    void stop() {
        threads.forEach(Thread::interrupt);
    }

    List<Client> clients(DataSet data) {
        return clients.stream()
                .filter(client -> data.workloads().contains(client.workload))
                .toList();
    }

    private void watchContainers() {
        try {
            while (true) {
                List<Container> all = Container.list();
                for (Client client : clients) {
                    List<Container> running =
                            all.stream()
                                    .filter(each -> each.workload().equals(client.workload))
                                    .toList();
                    if (running.size() > 1) {
                        shell.checks.report(
                                "two containers of " + client.workload + " run at the same time");
                        return;
                    }
                    running.forEach(client::use);
                }
                Thread.sleep(Duration.ofMillis(150));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// Waits until each workload has committed another row, and checks that none is lost.
    void checkRows() throws Exception {
        clients.forEach(Client::requestCheck);
        for (Client client : clients) {
            client.awaitCheck();
        }
    }

    void checkFiles() throws Exception {
        for (DataSet data : DataSet.values()) {
            shell.checks.await(
                    "the static file of " + data.volume + " is readable",
                    () -> {
                        Checks.require(
                                Arrays.equals(Files.readAllBytes(staticFile(data)), staticContent),
                                "the static file of " + data.volume + " is corrupt");
                        return true;
                    });
        }
    }

    void checkDatabase() throws Exception {
        postgres("pg_amcheck --heapallindexed");
    }

    Path staticFile(DataSet data) throws IOException {
        return clients(data).getFirst().container().file("data/" + STATIC_FILE);
    }

    private void postgres(String command) throws Exception {
        shell.run(
                "postgres-bin/"
                        + command
                        + " -U app -h "
                        + clients(DataSet.DATABASE).getFirst().container().file("tmp")
                        + " postgres");
    }
}
