package belt.operations.workspace.state;

import belt.core.BeltException;
import belt.core.CoreProblem;
import belt.core.NameRanges;
import belt.core.NaturalOrder;
import belt.core.Nearest;
import belt.core.ShellWords;
import belt.core.json.JsonReader;
import belt.provider.Machine;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The machines that belt knows of, one JSON object a line. Read on every command, hence by a hand-written scanner;
/// written as a whole, atomically, under the cluster's lock.
public final class Inventory {
    private final Path file;
    private final Access access;

    /// The last result of {@link #read}, which is reused while the file has the same content.
    private volatile @Nullable Parsed parsed;

    private record Parsed(ByteBuffer content, Reading reading) {}

    Inventory(Path file, Access access) {
        this.file = file;
        this.access = access;
    }

    /// What could be read.
    ///
    /// @param machines in the file's order
    /// @param broken lines that could not
    public record Reading(List<Machine> machines, List<Journal.Broken> broken) {
        public Reading {
            machines = List.copyOf(machines);
            broken = List.copyOf(broken);
        }
    }

    /// All machines, in the file's order; empty if there is no file yet.
    ///
    /// @throws BeltException.Refused if a newer belt wrote it
    /// @throws BeltException.OperationFailed if a line cannot be read
    public List<Machine> machines() {
        Reading reading = read();
        if (!reading.broken().isEmpty()) {
            Journal.Broken first = reading.broken().getFirst();
            throw new BeltException.OperationFailed(
                            CoreProblem.STATE_DAMAGED,
                            file + ":" + first.number() + ": " + first.reason())
                    .withDetail("belt ls shows the other machines")
                    .withRemedy("belt adopt tag:" + StateFiles.folderOf(file).getFileName());
        }
        return reading.machines();
    }

    /// Whether it has no line, which is known without parsing any.
    public boolean isEmpty() {
        byte[] bytes = StateFiles.readBytes(file).orElse(new byte[0]);
        return (bytes.length == 0 || bytes[0] != '{') && StateFiles.read(file).orElse("").isBlank();
    }

    /// The other machines as an argument for a command; `PATTERN` if there are none yet.
    public String allBut(Machine machine) {
        List<String> others =
                machines().stream()
                        .map(Machine::name)
                        .filter(name -> !name.equals(machine.name()))
                        .toList();
        return others.isEmpty() ? "PATTERN" : ShellWords.quote(NameRanges.of(others));
    }

    /// All machines whose lines can be read: for commands that only show. The result must not be saved, since the
    /// others would be lost.
    ///
    /// @throws BeltException.Refused if a newer belt wrote it
    public Reading read() {
        byte[] bytes = StateFiles.readBytes(file).orElse(new byte[0]);
        Parsed last = parsed;
        if (last == null || !last.content().equals(ByteBuffer.wrap(bytes))) {
            last = new Parsed(ByteBuffer.wrap(bytes), parse(bytes));
            parsed = last;
        }
        return last.reading();
    }

    private Reading parse(byte[] bytes) {
        var machines = new ArrayList<Machine>();
        var broken = new ArrayList<Journal.Broken>();
        int number = 0;
        int start = 0;
        while (start < bytes.length) {
            int end = endOfLine(bytes, start);
            number++;
            if (end > start) {
                var reader = new JsonReader(bytes, start, end);
                try {
                    machines.add(machine(reader));
                } catch (JsonReader.Malformed | IllegalArgumentException | DateTimeException e) {
                    broken.add(new Journal.Broken(number, String.valueOf(e.getMessage())));
                }
            }
            start = end + 1;
        }
        return new Reading(machines, broken);
    }

    /// Moves a file with lines that cannot be read aside, under the name `…damaged`, and continues with the other
    /// lines. The caller must know a source for the lost machines.
    public void setDamagedAside() {
        Reading reading = read();
        if (!reading.broken().isEmpty()) {
            StateFiles.readBytes(file)
                    .ifPresent(bytes ->
                            StateFiles.write(
                                    access,
                                    file.resolveSibling(file.getFileName() + ".damaged"),
                                    bytes,
                                    StateFiles.PLAIN_FILE));
            save(reading.machines());
        }
    }

    /// The machine that a line of the inventory describes; empty if the line is damaged.
    public Optional<Machine> findInLine(String line) {
        byte[] bytes = line.getBytes(StandardCharsets.UTF_8);
        try {
            return Optional.of(machine(new JsonReader(bytes, 0, bytes.length)));
        } catch (JsonReader.Malformed | IllegalArgumentException | DateTimeException _) {
            return Optional.empty();
        }
    }

    private static int endOfLine(byte[] bytes, int start) {
        int end = start;
        while (end < bytes.length && bytes[end] != '\n') {
            end++;
        }
        return end;
    }

    private Machine machine(JsonReader reader) {
        var line = new MachineLine();
        line.read(reader, file);
        return line.machine();
    }

    /// The present record of a machine, which may have another address than before; itself if there is none.
    public Machine latest(Machine machine) {
        return machines().stream()
                .filter(each -> each.name().equals(machine.name()))
                .findFirst()
                .orElse(machine);
    }

    /// The machine of this name.
    ///
    /// @throws BeltException.NotFound naming the nearest ones
    public Machine require(String name) {
        return require(List.of(name)).getFirst();
    }

    /// The machines of these names, in their order. Only their lines are read: what else the file holds does not matter to
    /// them, and takes no time.
    ///
    /// @throws BeltException.NotFound for the first that does not exist, naming the nearest ones
    public List<Machine> require(Collection<String> names) {
        Map<String, Machine> found = find(new HashSet<>(names));
        if (!found.keySet().containsAll(names)) {
            machines().forEach(machine -> found.putIfAbsent(machine.name(), machine));
        }
        var machines = new ArrayList<Machine>();
        for (String name : names) {
            Machine machine = found.get(name);
            if (machine == null) {
                throw unknown(name, found.values());
            }
            machines.add(machine);
        }
        return machines;
    }

    /// Those that are written as this belt writes them.
    private Map<String, Machine> find(Set<String> names) {
        var found = new HashMap<String, Machine>();
        byte[] bytes = StateFiles.readBytes(file).orElse(new byte[0]);
        Parsed last = parsed;
        if (last != null && last.content().equals(ByteBuffer.wrap(bytes))) {
            for (Machine machine : last.reading().machines()) {
                if (names.contains(machine.name())) {
                    found.putIfAbsent(machine.name(), machine);
                }
            }
            return found;
        }
        for (int start = 0, end; start < bytes.length; start = end + 1) {
            end = endOfLine(bytes, start);
            String name = LineName.in(bytes, start, end, StateFormat.CURRENT);
            if (name != null && names.contains(name) && !found.containsKey(name)) {
                var reader = new JsonReader(bytes, start, end);
                try {
                    found.put(name, machine(reader));
                } catch (JsonReader.Malformed | IllegalArgumentException | DateTimeException _) {
                    // reading all of them says which line it is
                }
            }
        }
        return found;
    }

    private static BeltException unknown(String name, Collection<Machine> all) {
        String hint = Nearest.hint(name, all.stream().map(Machine::name).toList());
        var problem =
                new BeltException.NotFound(
                        StateProblem.NO_MACHINE, "there is no machine named '" + name + "'");
        return (hint.isEmpty() ? problem : problem.withDetail(hint)).withRemedy("belt ls");
    }

    /// Replaces all machines.
    public void save(Collection<Machine> machines) {
        var text = new StringBuilder(machines.size() * 400);
        machines.stream()
                .sorted((a, b) -> NaturalOrder.INSTANCE.compare(a.name(), b.name()))
                .forEach(machine -> text.append(MachineLine.write(machine)).append('\n'));
        StateFiles.write(access, file, text.toString(), StateFiles.PLAIN_FILE);
    }

    /// Adds machines, or replaces those of the same name.
    public void put(Collection<Machine> changed) {
        var byName = new LinkedHashMap<String, Machine>();
        machines().forEach(machine -> byName.put(machine.name(), machine));
        changed.forEach(machine -> byName.put(machine.name(), machine));
        save(byName.values());
    }

    /// Takes machines out by name.
    public void remove(Collection<String> names) {
        Set<String> removed = Set.copyOf(names);
        List<Machine> kept =
                machines().stream().filter(machine -> !removed.contains(machine.name())).toList();
        save(kept);
        nodeIds().retain(kept);
    }

    public NodeIds nodeIds() {
        return new NodeIds(file.resolveSibling(NodeIds.FILE), access);
    }
}
