package belt.provider.hetzner;

import belt.core.BeltException;
import belt.core.json.JsonObject;
import belt.provider.MachineBuilder;
import belt.provider.MachineState;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Derives a machine's state from its server. Creating, starting and attaching a server are separate actions that can each fail. They are
/// read only for a server that is off or has no private address, so that healthy servers cost no requests. Thread-safe.
final class ServerStates {
    /// Until then, a missing private address is no reason to read the actions.
    private static final Duration MAX_NORMAL_BOOT = Duration.ofMinutes(1);

    private static final Duration BOOT_TIMEOUT = Duration.ofMinutes(5);

    /// An older server that is off counts as stopped, without a request.
    private static final Duration RECENT = Duration.ofDays(1);

    private final Api api;
    private final InstantSource clock;

    /// Ids of servers whose creation is known to have succeeded.
    private final Set<Long> completed = ConcurrentHashMap.newKeySet();

    ServerStates(Api api, InstantSource clock) {
        this.api = api;
        this.clock = clock;
    }

    /// @param attached whether the server has an address in one of the cluster's networks
    MachineBuilder withState(MachineBuilder machine, JsonObject server, boolean attached)
            throws InterruptedException {
        String status = server.text("status");
        boolean off = status.equals("off");
        boolean checked = server.textMap("labels").containsKey(Names.CHECKED);
        if (status.equals("deleting")) {
            return machine.state(MachineState.CHANGING, status);
        }
        if (status.equals("initializing")
                || (!attached && isYounger(server, checked ? MAX_NORMAL_BOOT : BOOT_TIMEOUT))) {
            return machine.state(MachineState.NEW);
        }
        if (attached && status.equals("running")) {
            completed.add(server.number("id"));
        }
        if (checked
                && !completed.contains(server.number("id"))
                && (!attached || (off && isYounger(server, RECENT)))) {
            List<JsonObject> actions;
            try {
                actions =
                        api.get(
                                        "/servers/"
                                                + server.number("id")
                                                + "/actions?sort=id&per_page="
                                                + Api.PAGE)
                                .objects("actions");
            } catch (BeltException.NotFound _) {
                return machine.state(MachineState.CHANGING, "deleting");
            }
            // Failed creations are deleted, but an older server that was attached may hold data.
            boolean detached =
                    succeeded(actions, "detach_from_network")
                            || (succeeded(actions, "attach_to_network")
                                    && !isYounger(server, RECENT));
            boolean incomplete =
                    (off && !succeeded(actions, "start_server")) || (!attached && !detached);
            if (incomplete
                    && actions.stream()
                            .anyMatch(each -> each.text("command").equals("create_server"))) {
                return incomplete(machine, server, actions);
            }
            completed.add(server.number("id"));
        }
        return switch (status) {
            case "running" -> machine.state(MachineState.ACTIVE);
            case "off" ->
                    machine.state(
                            MachineState.STOPPED, "it is off, and Hetzner still charges for it");
            default -> machine.state(MachineState.CHANGING, status);
        };
    }

    private MachineBuilder incomplete(
            MachineBuilder machine, JsonObject server, List<JsonObject> actions) {
        Optional<JsonObject> failed =
                actions.stream().filter(each -> each.has("error")).findFirst();
        if (failed.isPresent()) {
            return machine.state(MachineState.FAILED, Failures.describe(failed.get()));
        }
        // the listing is older than the actions, so one that has just ended may not show there yet
        Instant since = clock.instant().minus(BOOT_TIMEOUT);
        return actions.stream()
                        .anyMatch(each ->
                                !each.has("finished") || each.time("finished").isAfter(since))
                ? machine.state(MachineState.NEW)
                : machine.state(
                        MachineState.FAILED,
                        server.text("status").equals("off")
                                ? "Hetzner did not start it"
                                : "Hetzner gave it no private address");
    }

    private boolean isYounger(JsonObject server, Duration age) {
        return server.time("created").plus(age).isAfter(clock.instant());
    }

    private static boolean succeeded(List<JsonObject> actions, String command) {
        return actions.stream()
                .anyMatch(each ->
                        each.text("command").equals(command)
                                && each.text("status").equals("success"));
    }
}
