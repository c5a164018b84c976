package belt.provider.generic;

import belt.core.BeltException;
import belt.core.Fanout;
import belt.core.Outcome;
import belt.core.RandomId;
import belt.provider.Account;
import belt.provider.Answers;
import belt.provider.Batch;
import belt.provider.CreatePlan;
import belt.provider.CreateRequest;
import belt.provider.Machine;
import belt.provider.MachineNetwork;
import belt.provider.MachineProvider;
import belt.provider.MachineSize;
import belt.provider.MachineSpec;
import belt.provider.MachineState;
import belt.provider.Price;
import belt.provider.ProviderContext;
import belt.provider.ProviderOptions;
import belt.provider.ProviderProblem;
import belt.provider.ProviderType;
import belt.provider.Selection;
import belt.provider.Site;
import belt.provider.sshconfig.SshConfig;
import belt.provider.sshconfig.SshHost;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Existing machines, known by their address. `create` adds them to the records, `delete` removes them from there; the
/// machines themselves are not changed. See docs/design/providers.md.
final class GenericProvider implements MachineProvider {
    private static final int CONNECT_MILLIS = 2000;
    private static final int MAX_PARALLEL = 64;
    private static final String KEY = "ssh-key";

    private final GenericType type;
    private final ProviderContext context;
    private final ProviderOptions options;
    private @Nullable SshConfig config;

    GenericProvider(GenericType type, ProviderContext context, ProviderOptions options) {
        this.type = type;
        this.context = context;
        this.options = options;
    }

    @Override
    public ProviderType type() {
        return type;
    }

    @Override
    public Account check() {
        return Account.none();
    }

    /// Any text: the machine's size is fixed.
    @Override
    public MachineSize size(String text) {
        return new MachineSize(text, 0, 1);
    }

    /// One batch that holds the addresses: the list is in the order of the requested names.
    @Override
    public CreatePlan plan(CreateRequest request) {
        GenericOptions read = GenericOptions.read(options, request.names());
        var existing = new LinkedHashSet<String>();
        var fresh = new ArrayList<String>();
        var notes = new ArrayList<String>();
        var logins = new LinkedHashMap<String, String>();
        Map<String, MachineNetwork> networks = NetworkOptions.read(options, request.names());
        for (String name : request.names()) {
            MachineNetwork network = networks.getOrDefault(name, MachineNetwork.UNKNOWN);
            if (Files.exists(folder().resolve(name))) {
                existing.add(name);
                GenericRecord.find(folder().resolve(name))
                        .flatMap(record ->
                                ignoredLogin(record, read)
                                        .or(() -> ignoredNetwork(record, network)))
                        .ifPresent(notes::add);
            } else {
                fresh.add(name);
                logins.putAll(read.require(name, config()).resolved(name));
                logins.putAll(NetworkOptions.entries(network, "." + name));
            }
        }
        String key = read.keyFile();
        if (key != null) {
            logins.put(KEY, key);
        }
        MachineSpec spec = request.spec().withResolved(logins);
        List<Batch> batches =
                fresh.isEmpty() ? List.of() : List.of(Batch.of(fresh, spec, Price.ZERO));
        notes.addAll(config().leftOut());
        return new CreatePlan(batches, existing, 1, notes);
    }

    @Override
    public List<Site> sites(CreateRequest request) {
        GenericOptions read = GenericOptions.read(options, request.names());
        return NetworkOptions.read(options, request.names()).entrySet().stream()
                .filter(each -> read.addresses().containsKey(each.getKey()))
                .map(each ->
                        NetworkOptions.site(
                                each.getValue(),
                                read.require(each.getKey(), config()).address().host()))
                .distinct()
                .toList();
    }

    @Override
    public void amend(CreateRequest request, Set<String> names) {
        GenericOptions read = GenericOptions.read(options, request.names());
        Map<String, MachineNetwork> networks = NetworkOptions.read(options, request.names());
        List<GenericRecord> all = records(folder());
        Set<Address> taken =
                all.stream().map(each -> each.login().address()).collect(Collectors.toSet());
        for (GenericRecord record : all) {
            boolean untouched = names.contains(record.name());
            MachineNetwork wanted = networks.getOrDefault(record.name(), MachineNetwork.UNKNOWN);
            GenericRecord changed =
                    record.with(NetworkOptions.corrected(record.network(), wanted, untouched));
            if (untouched && read.addresses().containsKey(record.name())) {
                Login login = read.require(record.name(), config());
                // the list of addresses may have been written for more names
                if (!login.address().equals(record.login().address())
                        && taken.contains(login.address())) {
                    continue;
                }
                changed =
                        changed.with(login, Objects.requireNonNullElse(read.keyFile(), ""))
                                .with(wanted);
            } else if (read.addresses().containsKey(record.name())
                    && options.find("address." + record.name()).isPresent()) {
                changed =
                        moved(
                                changed,
                                Objects.requireNonNull(read.addresses().get(record.name())),
                                wanted,
                                taken);
            }
            if (!changed.equals(record)) {
                changed.write(folder().resolve(record.name()));
            }
        }
    }

    /// Follows a node to an address at which SSH answers. Its pinned host key shows whether it is the same server.
    private GenericRecord moved(
            GenericRecord record, Address address, MachineNetwork wanted, Set<Address> taken) {
        Login known = record.login();
        Login login =
                Login.of(
                        config().host(
                                        address.host(),
                                        known.user(),
                                        address.withDefaultPort(known.address().port()).port()));
        MachineNetwork network = record.network();
        GenericRecord moved =
                record.with(login, record.keyFile())
                        .with(
                                new MachineNetwork(
                                        network.site(),
                                        wanted.clusterAddress().isEmpty()
                                                ? network.clusterAddress()
                                                : wanted.clusterAddress(),
                                        network.publicAddress()));
        boolean free = login.address().equals(known.address()) || !taken.contains(login.address());
        return free && look(moved).state() == MachineState.ACTIVE ? moved : record;
    }

    private static Optional<String> ignoredNetwork(GenericRecord record, MachineNetwork wanted) {
        MachineNetwork known = record.network();
        return NetworkOptions.corrected(known, wanted, true)
                        .equals(NetworkOptions.corrected(known, wanted, false))
                ? Optional.empty()
                : Optional.of(
                        ("%1$s keeps its site and cluster address once it is a node: to change them, run belt rm"
                                        + " %1$s and create it again")
                                .formatted(record.name()));
    }

    /// A note if the options name another address, account or key than a machine's record, which stays.
    private Optional<String> ignoredLogin(GenericRecord record, GenericOptions wanted) {
        Login known = record.login();
        Login told =
                wanted.addresses().containsKey(record.name())
                        ? wanted.require(record.name(), config())
                        : known;
        String user = Objects.requireNonNullElse(wanted.user(), known.user());
        if (user.equals(known.user()) && told.address().equals(known.address())) {
            return Optional.ofNullable(wanted.keyFile())
                    .filter(key -> !key.equals(record.keyFile()))
                    .map(key ->
                            "%1$s does not get the key %2$s: to change that, run belt rm %1$s and create it again"
                                    .formatted(record.name(), key));
        }
        return Optional.of(
                "%1$s stays %2$s@%3$s, not %4$s@%5$s: to change that, run belt rm %1$s and create it again; if the server has moved, see belt help node-identity"
                        .formatted(
                                record.name(),
                                known.user(),
                                known.address(),
                                user,
                                told.address()));
    }

    @Override
    public List<Outcome<Machine>> create(Batch batch, Consumer<Machine> onState)
            throws InterruptedException {
        return new Fanout(context.parallel())
                .run(
                        batch.names().stream()
                                .map(name ->
                                        new Fanout.Job<>(name, () -> take(name, batch, onState)))
                                .toList());
    }

    /// Lists only this cluster's folder, whatever the selection: other clusters' are unknown.
    @Override
    public List<Machine> list(Selection selection) throws InterruptedException {
        List<GenericRecord> records =
                records(folder()).stream()
                        .filter(record -> record.cluster().equals(context.cluster()))
                        .filter(record ->
                                !(selection instanceof Selection.OfBatch(var id))
                                        || record.batch().equals(id))
                        .toList();
        return new Fanout(MAX_PARALLEL)
                        .run(
                                records.stream()
                                        .map(each ->
                                                new Fanout.Job<>(each.name(), () -> look(each)))
                                        .toList())
                        .stream()
                        .map(GenericProvider::value)
                        .toList();
    }

    /// Removes their records; the machines themselves stay unchanged.
    @Override
    public List<Outcome<Machine>> delete(Collection<Machine> machines) {
        return machines.stream().map(machine -> forget(machine, folder())).toList();
    }

    @Override
    public void forgetCluster() {
        Path folder = folder();
        Answers.requireNone(
                context.cluster(),
                records(folder).stream().map(GenericRecord::name).toList(),
                "on record");
        try {
            Files.deleteIfExists(folder);
            Files.deleteIfExists(context.stateDir().resolve(GenericType.NAME));
        } catch (IOException e) {
            throw unwritable(folder, e);
        }
    }

    private Machine take(String name, Batch batch, Consumer<Machine> onState) {
        Path file = folder().resolve(name);
        Optional<GenericRecord> known = GenericRecord.find(file);
        GenericRecord record = known.orElseGet(() -> record(name, batch));
        if (known.isEmpty()) {
            record.write(file);
        }
        Machine machine = look(record);
        onState.accept(machine);
        return machine;
    }

    private GenericRecord record(String name, Batch batch) {
        return new GenericRecord(
                RandomId.next(),
                name,
                context.cluster(),
                batch.id(),
                batch.spec().size(),
                Login.of(name, batch.spec().resolved(), options.get("ssh-user", "root")),
                batch.spec().resolved().getOrDefault(KEY, options.get(KEY, "")),
                batch.spec().labels(),
                context.around().clock().instant(),
                NetworkOptions.of(batch.spec().resolved(), "." + name));
    }

    /// Read on first use.
    private synchronized SshConfig config() {
        if (config == null) {
            config = SshConfig.read(SshConfig.Operator.of(context.around().environment()));
        }
        return config;
    }

    /// Whether the port of its sshd accepts connections, or that of the first jump host: more cannot be checked without
    /// logging in.
    private Machine look(GenericRecord record) {
        Login login = record.login();
        // ssh_config is not read if the address answers: reading it slows down `belt ls` noticeably
        String silence = login.isAlias() ? null : silence(login.address());
        if (login.isAlias() || silence != null) {
            SshHost host = config().host(login.alias(), login.user(), login.address().port());
            List<SshHost> way = config().way(host);
            if (!way.isEmpty()) {
                SshHost first = way.getFirst();
                String jump = silence(new Address(first.name(), first.port()));
                silence = jump == null ? null : "the jump host " + jump;
            } else if (login.isAlias()) {
                silence = silence(login.address());
            }
        }
        return record.toMachine(
                silence == null ? MachineState.ACTIVE : MachineState.STOPPED, silence);
    }

    /// Why the port does not seem to accept connections; null if it does.
    private static @Nullable String silence(Address at) {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(at.host(), at.port()), CONNECT_MILLIS);
            return null;
        } catch (IOException e) {
            return at + " does not answer: " + e.getMessage();
        }
    }

    private static Machine value(Outcome<Machine> outcome) {
        return switch (outcome) {
            case Outcome.Done<Machine> done -> done.value();
            case Outcome.Failed<Machine> failed -> throw failed.problem();
        };
    }

    private static Outcome<Machine> forget(Machine machine, Path folder) {
        Path file = folder.resolve(machine.name());
        try {
            boolean ours =
                    GenericRecord.find(file).filter(r -> r.id().equals(machine.id())).isPresent();
            if (ours) {
                Files.deleteIfExists(file);
            }
            return new Outcome.Done<>(machine.name(), machine);
        } catch (BeltException e) {
            return new Outcome.Failed<>(machine.name(), e);
        } catch (IOException e) {
            return new Outcome.Failed<>(machine.name(), unwritable(file, e));
        }
    }

    private static List<GenericRecord> records(Path folder) {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> !file.getFileName().toString().startsWith("."))
                    .sorted()
                    .flatMap(file -> GenericRecord.find(file).stream())
                    .toList();
        } catch (IOException e) {
            throw new BeltException.OperationFailed(
                    ProviderProblem.RECORD, folder + " cannot be read", e);
        }
    }

    private Path folder() {
        return context.stateDir()
                .toAbsolutePath()
                .normalize()
                .resolve(GenericType.NAME)
                .resolve("machines");
    }

    private static BeltException unwritable(Path file, IOException cause) {
        return new BeltException.OperationFailed(
                ProviderProblem.RECORD, file + " cannot be removed", cause);
    }
}
