package belt.operations.diagnosis.support;

import belt.client.ClusterClient;
import belt.client.HistoryEntry;
import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.core.Fanout;
import belt.core.FileFailure;
import belt.core.Outcome;
import belt.core.json.Json;
import belt.core.json.JsonObject;
import belt.model.state.GroupDecision;
import belt.model.state.GroupStatus;
import belt.model.state.OperationRecord;
import belt.operations.access.api.Apis;
import belt.operations.access.api.MachineNodes;
import belt.operations.diagnosis.doctor.Diagnosis;
import belt.operations.diagnosis.doctor.Examination;
import belt.operations.workspace.invocation.Limits;
import belt.provider.Machine;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;

/// Collects what the nodes tell and writes it to a zip file, without secrets. What cannot be read is replaced by the
/// reason.
public final class SupportBundle {
    private static final int MAX_TASKS = 20_000;

    private static final int LOG_LINES = 2_000;
    private static final int MAX_MACHINES = 64;

    private final Apis apis;
    private final Examination examination;
    private final Limits limits;
    private final Set<String> names = new ConcurrentSkipListSet<>();

    /// Guarded by the object's lock. Each text is written at once, because those of all nodes do not fit in memory.
    private @Nullable ZipOutputStream zip;

    private volatile @Nullable IOException failure;

    public SupportBundle(Apis apis, Examination examination, Limits limits) {
        this.apis = apis;
        this.examination = examination;
        this.limits = limits;
    }

    /// @throws BeltException.OperationFailed if there is such a file
    public static void requireNew(Path file) {
        if (Files.exists(file)) {
            throw new BeltException.OperationFailed(
                    SupportProblem.FILE, file + " already exists and will not be overwritten");
        }
    }

    private void add(String name, String text) {
        add(name, Stream.of(text));
    }

    private synchronized void add(String name, Stream<String> pieces) {
        try {
            ZipOutputStream open = Objects.requireNonNull(zip);
            open.putNextEntry(new ZipEntry(name));
            for (Iterator<String> rest = pieces.iterator(); rest.hasNext(); ) {
                open.write(Redaction.text(rest.next()).getBytes(StandardCharsets.UTF_8));
            }
            open.closeEntry();
            names.add(name);
        } catch (IOException e) {
            failure = e;
        }
    }

    /// The machines whose logs are included by default. In a large cluster, these are the managers, some workers that are not ready, and
    /// some that are.
    public List<Machine> sample(List<Machine> machines) throws InterruptedException {
        if (machines.size() <= MAX_MACHINES) {
            return machines;
        }
        MachineNodes nodes;
        try {
            nodes = apis.machineNodes(apis.manager().client().nodes().list());
        } catch (BeltException _) {
            return machines; // Without a leader, it is not known which machines matter.
        }
        var groups =
                machines.stream()
                        .collect(
                                Collectors.groupingBy(machine ->
                                        nodes.findOfMachine(machine.name())
                                                .map(node ->
                                                        List.of(node.manager(), node.ready()))));
        return groups.values().stream()
                .flatMap(group -> group.stream().limit(MAX_MACHINES / groups.size()))
                .toList();
    }

    /// Asks the managers about the cluster, and each of the detailed machines about itself.
    private void collect(List<Machine> machines, List<Machine> detailed)
            throws InterruptedException {
        cluster();
        List<Fanout.Job<Machine>> jobs =
                detailed.stream()
                        .map(each -> new Fanout.Job<>(each.name(), () -> node(each)))
                        .toList();

        for (Outcome<Machine> outcome :
                new Fanout(limits.parallel()).run(jobs, () -> failure == null, _ -> {})) {
            if (outcome instanceof Outcome.Failed<Machine>(var node, var problem)) {
                add("nodes/" + node + "/silent.txt", problem.getMessage() + "\n");
            }
        }
        add("doctor.txt", doctor(machines));
    }

    private void cluster() throws InterruptedException {
        ClusterClient client;
        try {
            client = apis.manager().client();
        } catch (BeltException e) {
            add("cluster.txt", "no manager is responding: " + e.getMessage() + "\n");
            return;
        }
        document("cluster.json", () -> client.documents().cluster().members());
        document(
                "state.json",
                () ->
                        Stream.of(OperationRecord.KIND, GroupStatus.KIND, GroupDecision.KIND)
                                .flatMap(kind -> client.resources().list(kind).stream())
                                .map(each -> each.name() + ": " + each.value())
                                .toList());
        list("nodes.json", () -> client.documents().nodes());
        list(
                "services.json",
                () -> client.services().list().stream().map(ServiceSummary::document).toList());
        list("tasks.json", () -> tasks(client));
        document(
                "networks.json",
                () ->
                        client.networks().list().stream()
                                .map(each -> each.document().members())
                                .toList());
        document(
                "history.json",
                () -> client.system().history().stream().map(SupportBundle::summary).toList());
    }

    /// Of a large service some in each state.
    private List<JsonObject> tasks(ClusterClient client) {
        List<ServiceSummary> services = client.services().list();
        if (services.stream().mapToLong(ServiceSummary::estimatedTasks).sum() <= MAX_TASKS) {
            return client.documents().tasks();
        }
        add(
                "tasks.txt",
                "tasks.json is incomplete: for large services, it lists only the newest tasks in each state\n");
        return services.stream()
                .flatMap(each -> client.documents().taskSample(each).stream())
                .limit(MAX_TASKS)
                .toList();
    }

    private static Map<String, Object> summary(HistoryEntry entry) {
        return new TreeMap<>(
                Map.of(
                        "number", entry.number(),
                        "at", entry.at().toString(),
                        "author", entry.author(),
                        "command", entry.command(),
                        "object", entry.kind() + " " + entry.name(),
                        "action", entry.action()));
    }

    /// @throws BeltException if it does not answer: once, and not for each file
    private Machine node(Machine machine) {
        String folder = "nodes/" + machine.name() + "/";
        ClusterClient client = apis.of(machine);
        client.ping(apis.promptPatience());
        text(folder + "node.json", () -> client.system().report("/belt/v1/node"));
        text(folder + "raft.json", () -> client.system().report("/belt/v1/raft"));
        text(folder + "networks.json", () -> client.system().report("/belt/v1/diagnosis"));
        text(folder + "metrics.txt", () -> client.system().report("/metrics"));
        text(folder + "beltd.log", () -> log(client));
        return machine;
    }

    private static String log(ClusterClient client) {
        try (InputStream log = client.logs().unit("beltd", LOG_LINES, false)) {
            return new String(log.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return "the connection was lost: " + e.getMessage() + "\n";
        }
    }

    private String doctor(List<Machine> machines) throws InterruptedException {
        try {
            Diagnosis diagnosis = examination.runInTurn(machines);
            var text =
                    new StringBuilder(
                            diagnosis.healthy() && diagnosis.complete() ? "healthy\n" : "");
            diagnosis
                    .unknown()
                    .forEach(each -> text.append("not known: ").append(each).append('\n'));
            diagnosis
                    .findings()
                    .forEach(each ->
                            text.append(String.join(", ", each.nodes()))
                                    .append(": ")
                                    .append(each.cause().problem())
                                    .append("\n  ")
                                    .append(String.join("\n  ", each.evidence()))
                                    .append('\n'));
            return text.toString();
        } catch (BeltException e) {
            return e.getMessage() + "\n";
        }
    }

    private void document(String name, Supplier<@Nullable Object> read) {
        text(name, () -> Json.pretty(Redaction.document(read.get())) + "\n");
    }

    /// Writes one element at a time, because the text of thousands does not fit in memory.
    private void list(String name, Supplier<List<JsonObject>> read) {
        pieces(
                name,
                () -> {
                    List<JsonObject> all = read.get();
                    Stream<String> elements =
                            IntStream.range(0, all.size())
                                    .mapToObj(i ->
                                            (i == 0 ? "" : ",\n")
                                                    + Json.pretty(
                                                            Redaction.document(
                                                                    all.get(i).members())));
                    return Stream.concat(
                            Stream.concat(Stream.of("[\n"), elements), Stream.of("\n]\n"));
                });
    }

    private void text(String name, Supplier<String> read) {
        pieces(name, () -> Stream.of(read.get()));
    }

    private void pieces(String name, Supplier<Stream<String>> read) {
        try {
            add(name, read.get());
        } catch (BeltException e) {
            add(name, "could not be read: " + e.getMessage() + "\n");
        }
    }

    /// Writes the file, readable for its owner only.
    ///
    /// @param own further texts by name, such as the operator's log
    /// @param detailed those of the machines whose logs and reports are included
    /// @throws BeltException.OperationFailed if it exists or cannot be written
    public void write(
            Path file, Map<String, String> own, List<Machine> machines, List<Machine> detailed)
            throws InterruptedException {
        try {
            Files.createFile(
                    file,
                    PosixFilePermissions.asFileAttribute(
                            PosixFilePermissions.fromString("rw-------")));
            try (var open =
                    new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
                zip = open;
                own.forEach(this::add);
                collect(machines, detailed);
                IOException failed = failure;
                if (failed != null) {
                    throw failed;
                }
            } catch (IOException | InterruptedException | RuntimeException | OutOfMemoryError e) {
                Files.deleteIfExists(file);
                throw e;
            }
        } catch (IOException e) {
            throw new BeltException.OperationFailed(
                    SupportProblem.FILE, file + " cannot be written: " + FileFailure.reason(e), e);
        }
    }

    /// The names of the collected files.
    public List<String> names() {
        return List.copyOf(names);
    }
}
