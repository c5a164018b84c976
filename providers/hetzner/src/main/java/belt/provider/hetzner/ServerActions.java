package belt.provider.hetzner;

import belt.core.BeltException;
import belt.core.Fanout;
import belt.core.Outcome;
import belt.core.Words;
import belt.core.json.JsonObject;
import belt.provider.Answers;
import belt.provider.Labels;
import belt.provider.Machine;
import belt.provider.MachineActions;
import belt.provider.MachineSize;
import belt.provider.ProviderContext;
import belt.provider.ProviderProblem;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What is done to existing servers. Each is checked to be its record's cluster's first, and they are watched by listings where that takes
/// fewer calls than asking for each.
record ServerActions(ProviderContext context, Api api, Servers servers) implements MachineActions {
    private static final Duration POLL = Duration.ofSeconds(3);

    /// A guest may ignore the signal to shut down.
    private static final Duration CLEAN_STOP = Duration.ofMinutes(2);

    private static final int FEW = 5;

    private interface Action {
        void on(JsonObject server) throws InterruptedException;
    }

    /// Those that exist, by id.
    private Map<String, JsonObject> look(Collection<Machine> machines) throws InterruptedException {
        var found = new HashMap<String, JsonObject>();
        if (machines.size() > FEW) {
            servers.select(Names.CLUSTER).forEach(each -> found.put(each.plain("id"), each));
        }
        for (Machine machine : machines) {
            // one without belt's label is in no listing, and must be refused all the same
            if (!found.containsKey(machine.id()) && machine.id().matches("[0-9]{1,18}")) {
                try {
                    found.put(machine.id(), api.get("/servers/" + machine.id()).object("server"));
                } catch (BeltException.NotFound _) {
                    // gone
                }
            }
        }
        return found;
    }

    /// @param mayBeGone whether one that does not exist counts as done
    private List<Outcome<Machine>> each(
            Collection<Machine> machines, boolean mayBeGone, Action action)
            throws InterruptedException {
        Map<String, JsonObject> found = look(machines);
        return new Fanout(context.parallel())
                .run(
                        machines.stream()
                                .map(machine ->
                                        new Fanout.Job<>(
                                                machine.name(),
                                                () -> {
                                                    JsonObject server = found.get(machine.id());
                                                    if (server == null && !mayBeGone) {
                                                        throw gone(machine);
                                                    }
                                                    if (server != null) {
                                                        if (!Names.encode(machine.cluster())
                                                                .equals(
                                                                        server.textMap("labels")
                                                                                .get(
                                                                                        Names
                                                                                                .CLUSTER))) {
                                                            throw new BeltException.Refused(
                                                                    ProviderProblem.NOT_OURS,
                                                                    "server "
                                                                            + machine.id()
                                                                            + " at Hetzner does not belong to cluster "
                                                                            + machine.cluster());
                                                        }
                                                        action.on(server);
                                                    }
                                                    return machine;
                                                }))
                                .toList());
    }

    private static BeltException gone(Machine machine) {
        return new BeltException.NotFound(
                ProviderProblem.NOT_FOUND,
                "Hetzner has no server " + machine.id() + " for " + machine.name());
    }

    JsonObject require(Machine machine) throws InterruptedException {
        return look(List.of(machine)).values().stream()
                .findFirst()
                .orElseThrow(() -> gone(machine));
    }

    private JsonObject act(JsonObject server, String action, Map<String, ?> body)
            throws InterruptedException {
        return api.call("POST", "/servers/" + server.number("id") + "/actions/" + action, body)
                .object("action");
    }

    /// Waits for an action to end, and throws its error.
    private void complete(JsonObject begun) throws InterruptedException {
        Instant end = context.around().clock().instant().plus(context.timeout());
        JsonObject action = begun;
        while (action.text("status").equals("running")) {
            String what = "Hetzner's action " + action.text("command");
            if (!context.around().clock().instant().isBefore(end)) {
                throw new BeltException.OperationFailed(
                        HetznerProblem.ACTION_FAILED,
                        what + " is still running after " + context.timeout().toSeconds() + " s");
            }
            context.around().waiting().pause(POLL, what);
            action = api.get("/actions/" + action.number("id")).object("action");
        }
        if (action.has("error")) {
            throw Failures.ofAction(action);
        }
    }

    private Action unless(String status, String action) {
        return server -> {
            if (!server.text("status").equals(status)) {
                act(server, action, Map.of());
            }
        };
    }

    private static Predicate<JsonObject> is(String status) {
        return server ->
                server.text("status").equals(status) && !server.plain("locked").equals("true");
    }

    /// Waits for those that have not failed.
    ///
    /// @param wanted for the message: `off`
    private List<Outcome<Machine>> await(
            List<Outcome<Machine>> begun, Predicate<JsonObject> done, String wanted, Duration limit)
            throws InterruptedException {
        var outcomes = new LinkedHashMap<String, Outcome<Machine>>();
        var open = new ArrayList<Machine>();
        for (Outcome<Machine> each : begun) {
            outcomes.put(each.node(), each);
            if (each instanceof Outcome.Done<Machine>(_, var machine)) {
                open.add(machine);
            }
        }
        Instant end = context.around().clock().instant().plus(limit);
        while (!open.isEmpty()) {
            Map<String, JsonObject> found = look(open);
            boolean late = !context.around().clock().instant().isBefore(end);
            for (Iterator<Machine> machines = open.iterator(); machines.hasNext(); ) {
                Machine machine = machines.next();
                JsonObject server = found.get(machine.id());
                if (server == null) {
                    outcomes.put(
                            machine.name(), new Outcome.Failed<>(machine.name(), gone(machine)));
                } else if (done.test(server)) {
                    outcomes.put(
                            machine.name(),
                            new Outcome.Done<>(machine.name(), servers.machine(server)));
                } else if (late) {
                    outcomes.put(
                            machine.name(),
                            new Outcome.Failed<>(
                                    machine.name(),
                                    new BeltException.OperationFailed(
                                            HetznerProblem.ACTION_FAILED,
                                            machine.name()
                                                    + " is not "
                                                    + wanted
                                                    + " after "
                                                    + limit.toSeconds()
                                                    + " s: it is "
                                                    + server.text("status"))));
                } else {
                    continue;
                }
                machines.remove();
            }
            if (!open.isEmpty()) {
                context.around()
                        .waiting()
                        .pause(POLL, Words.count(open.size(), "server") + " to be " + wanted);
            }
        }
        return List.copyOf(outcomes.values());
    }

    @Override
    public List<Machine> find(Collection<Machine> machines) throws InterruptedException {
        Map<String, JsonObject> found = look(machines);
        return servers.machines(
                machines.stream()
                        .flatMap(each -> Stream.ofNullable(found.get(each.id())))
                        .toList());
    }

    @Override
    public List<Outcome<Machine>> delete(Collection<Machine> machines) throws InterruptedException {
        return each(machines, true, server -> api.delete("/servers/" + server.number("id")));
    }

    @Override
    public List<Outcome<Machine>> start(Collection<Machine> machines) throws InterruptedException {
        return await(
                each(machines, false, unless("running", "poweron")),
                is("running"),
                "running",
                context.timeout());
    }

    @Override
    public List<Outcome<Machine>> kill(Collection<Machine> machines) throws InterruptedException {
        var actions = new ConcurrentHashMap<String, Long>();
        List<Outcome<Machine>> begun =
                each(
                        machines,
                        false,
                        server -> {
                            if (!server.text("status").equals("off")) {
                                actions.put(server.plain("id"), powerOff(server));
                            }
                        });
        var outcomes = new ArrayList<Outcome<Machine>>();
        Map<String, String> ids =
                machines.stream().collect(Collectors.toMap(Machine::name, Machine::id));
        for (Outcome<Machine> each : await(begun, is("off"), "off", context.timeout())) {
            Long action = actions.get(ids.get(each.node()));
            outcomes.add(
                    action != null
                                    && each instanceof Outcome.Failed<Machine>(var name, var late)
                                    && late.code() == HetznerProblem.ACTION_FAILED
                            ? new Outcome.Failed<>(name, whyNotOff(action, late))
                            : each);
        }
        return outcomes;
    }

    /// A stop that hangs keeps the server locked, so no later one is accepted.
    ///
    /// @return the action's id
    private long powerOff(JsonObject server) throws InterruptedException {
        try {
            return act(server, "poweroff", Map.of()).number("id");
        } catch (BeltException.Conflict e) {
            if (!server.text("status").equals("stopping")) {
                throw e;
            }
            throw new BeltException.OperationFailed(
                    ProviderProblem.STOP_UNFINISHED,
                    "an earlier stop of " + server.text("name") + " has not finished",
                    e);
        }
    }

    /// Tells a power-off that has failed from one that has not finished.
    private BeltException whyNotOff(long id, BeltException late) throws InterruptedException {
        JsonObject action = api.get("/actions/" + id).object("action");
        return action.has("error")
                ? Failures.ofAction(action)
                : new BeltException.OperationFailed(
                        ProviderProblem.STOP_UNFINISHED, String.valueOf(late.getMessage()));
    }

    /// Cuts the power of those that do not shut down.
    @Override
    public List<Outcome<Machine>> stop(Collection<Machine> machines) throws InterruptedException {
        List<Outcome<Machine>> asked =
                await(
                        each(machines, false, unless("off", "shutdown")),
                        is("off"),
                        "off",
                        CLEAN_STOP);
        Set<String> deaf =
                asked.stream()
                        .filter(each ->
                                each instanceof Outcome.Failed<Machine>(_, var problem)
                                        && problem.code() == HetznerProblem.ACTION_FAILED)
                        .map(Outcome::node)
                        .collect(Collectors.toSet());
        return Answers.updated(
                asked, kill(machines.stream().filter(each -> deaf.contains(each.name())).toList()));
    }

    /// Hetzner's reboot only sends a signal, and its end cannot be seen.
    @Override
    public List<Outcome<Machine>> restart(Collection<Machine> machines)
            throws InterruptedException {
        List<Outcome<Machine>> stopped = stop(machines);
        return Answers.updated(stopped, start(Answers.succeeded(stopped)));
    }

    /// The disk keeps its size, so that the way back stays open. Hetzner starts the server afterwards.
    @Override
    public List<Outcome<Machine>> resize(Collection<Machine> machines, MachineSize size)
            throws InterruptedException {
        String type = size.text();
        Predicate<JsonObject> fits =
                server -> server.object("server_type").text("name").equals(type);
        return await(
                each(
                        machines,
                        false,
                        server -> {
                            if (!fits.test(server)) {
                                complete(
                                        act(
                                                server,
                                                "change_type",
                                                Map.of(
                                                        "server_type",
                                                        type,
                                                        "upgrade_disk",
                                                        false)));
                            }
                        }),
                fits.and(is("off").or(is("running"))),
                "a " + type,
                context.timeout());
    }

    /// The call replaces all labels of a server.
    List<Outcome<Machine>> relabel(
            Collection<Machine> machines, Consumer<Map<String, String>> change)
            throws InterruptedException {
        return each(
                machines,
                false,
                server -> {
                    Map<String, String> labels = server.textMap("labels");
                    change.accept(labels);
                    api.call("PUT", "/servers/" + server.number("id"), Map.of("labels", labels));
                });
    }

    @Override
    public List<Outcome<Machine>> label(Collection<Machine> machines, Map<String, String> labels)
            throws InterruptedException {
        Map<String, String> encoded = Names.encode(labels);
        return relabel(machines, all -> all.putAll(encoded)).stream()
                .map(each -> Labels.added(each, labels))
                .toList();
    }
}
