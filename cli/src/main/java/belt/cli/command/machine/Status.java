package belt.cli.command.machine;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.Globals;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.output.View;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.NaturalOrder;
import belt.core.Nearest;
import belt.core.Words;
import belt.operations.applications.compose.ComposeFiles;
import belt.operations.machines.machine.MachinePower;
import belt.operations.workspace.WorkspaceWiring;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.cluster.OperateProblem;
import belt.operations.workspace.invocation.RequestProblem;
import belt.provider.Machine;
import belt.provider.MachineState;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;

/// `belt status`: how many machines are in which state; with `--wait` until it is as many as wanted.
final class Status implements Command {
    private static final Duration POLL = Duration.ofSeconds(1);

    private final Opt<String> wait =
            Opt.text("-w, --wait", "STATE=N")
                    .help("wait until at least N machines are in this state");

    private record Row(String state, List<String> names) {}

    @Override
    public Spec spec() {
        return Spec.of(Spec.Group.MACHINES, "status", "Count the machines by state")
                .target(Spec.Target.CLUSTER)
                .options(wait, Globals.WATCH)
                .example("belt status", "show the current counts")
                .example(
                        "belt status --wait active=4 --timeout 5m",
                        "wait until four machines are active")
                .note("For the status of an application, run belt compose ps or belt service ls.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        if (call.find(wait).isEmpty()
                && !call.out().structured()
                && ComposeFiles.isInProject(call.io().directory())) {
            call.out()
                    .say(
                            "belt status counts machines; to see this project's containers, run belt compose ps");
        }
        ClusterContext clusterContext = ClusterContext.of(call.invocation(), call.cluster());
        if (call.find(wait).isEmpty()) {
            show(call, new WorkspaceWiring(clusterContext).listing().refreshed(false));
            return Exit.DONE;
        }
        String text = call.find(wait).orElseThrow();
        int at = text.indexOf('=');
        MachineState wanted = state(at < 0 ? text : text.substring(0, at).replace(">", ""));
        int count = count(text, at);
        Deadline deadline = Deadline.in(call.get(Globals.TIMEOUT));
        boolean reached =
                deadline.await(
                        POLL,
                        () ->
                                inState(
                                                new WorkspaceWiring(clusterContext)
                                                        .listing()
                                                        .refreshed(false),
                                                wanted)
                                        >= count);
        List<Machine> last = new WorkspaceWiring(clusterContext).listing().refreshed(false);
        show(call, last);
        if (!reached) {
            int there = (int) inState(last, wanted);
            throw new BeltException.StillRunning(
                    OperateProblem.WAIT,
                    "timed out: "
                            + Words.count(there, "machine")
                            + (there == 1 ? " is " : " are ")
                            + MachinePower.word(wanted)
                            + ", expected "
                            + count);
        }
        return Exit.DONE;
    }

    private static long inState(List<Machine> machines, MachineState state) {
        return machines.stream().filter(machine -> machine.state() == state).count();
    }

    private static MachineState state(String text) {
        for (MachineState state : MachineState.values()) {
            if (MachinePower.word(state).equals(text)) {
                return state;
            }
        }
        List<String> known = Arrays.stream(MachineState.values()).map(MachinePower::word).toList();
        String hint = Nearest.hint(text, known);
        throw new BeltException.InvalidInput(
                        RequestProblem.BAD_VALUE, "--wait: unknown state '" + text + "'")
                .withDetail(hint.isEmpty() ? "valid states: " + String.join(", ", known) : hint);
    }

    private static int count(String text, int at) {
        try {
            return Integer.parseInt(text.substring(at + 1));
        } catch (NumberFormatException e) {
            throw new BeltException.InvalidInput(
                    RequestProblem.BAD_VALUE,
                    "--wait: '" + text + "' is not in STATE=N format, such as active=4",
                    e);
        }
    }

    private static void show(Call call, List<Machine> machines) {
        var rows = new TreeMap<String, List<String>>();
        for (MachineState state : MachineState.values()) {
            List<String> names =
                    machines.stream()
                            .filter(machine -> machine.state() == state)
                            .map(Machine::name)
                            .sorted(NaturalOrder.INSTANCE)
                            .toList();
            if (!names.isEmpty()) {
                rows.put(MachinePower.word(state), names);
            }
        }
        call.out()
                .list(
                        View.<Row>of("status", Row::state)
                                .column("STATUS", Row::state)
                                .column("#NODES", row -> Integer.toString(row.names().size()))
                                .column("NAMES", row -> String.join(", ", row.names())),
                        rows.entrySet().stream()
                                .map(each -> new Row(each.getKey(), each.getValue()))
                                .toList());
    }
}
