package belt.cli.command.compat.dockermachine;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.Globals;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.output.View;
import belt.client.Credentials;
import belt.core.BeltException;
import belt.core.Durations;
import belt.core.Fanout;
import belt.core.Outcome;
import belt.operations.access.api.Endpoint;
import belt.operations.workspace.invocation.RequestProblem;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import belt.provider.MachineState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// `belt machine ls`. Reads only the record, so that a dead host cannot delay it; with `--timeout` it queries all
/// engines concurrently, for at most that long.
final class Ls implements Command {
    private static final int MAX_PARALLEL = 1024;
    private static final String TABLE =
            "table {{.Name}}\t{{.Active}}\t{{.DriverName}}\t{{.State}}\t{{.URL}}\t{{.Swarm}}\t{{.DockerVersion}}\t{{.Error}}";

    private final Opt<List<String>> filter =
            Opt.list("--filter", "KEY=VALUE")
                    .help(
                            "filter by driver=, state=, name= (a regular expression), label=K=V or swarm=");
    private final Opt<Duration> timeout =
            Opt.of("-t, --timeout", "SECONDS", Ls::seconds)
                    .help("query each Docker Engine for its version, with this timeout");
    private final Opt<String> format =
            Opt.text("-f, --format", "TEMPLATE")
                    .help("output template, such as '{{.Name}} {{.URL}}' or 'table …'");

    /// A machine and what is shown of it.
    ///
    /// @param docker the engine's version; `Unknown` where it was not asked
    /// @param state in Docker Machine's words, `Timeout` included
    /// @param took how long the answer took; zero where it was not asked
    record Row(
            Machine machine,
            boolean active,
            String url,
            String docker,
            String state,
            String error,
            Duration took) {}

    @Override
    public Spec spec() {
        return Verb.spec("ls", "List machines in Docker Machine's format")
                .options(filter, timeout, format)
                .example("belt machine ls", "list machines without contacting them")
                .example(
                        "belt machine ls --filter state=Running -q",
                        "print the names of running machines")
                .example(
                        "belt machine ls -f '{{.Name}}: {{.URL}}'",
                        "format the output with a template")
                .example(
                        "belt machine ls -t 3",
                        "include Docker Engine versions, waiting up to 3 seconds")
                .note(
                        "-o json and -o yaml print all fields. The DOCKER column shows Unknown unless you specify -t.")
                .unrecorded();
    }

    @Override
    public int run(Call call) throws InterruptedException {
        var filters = LsFilters.parse(call.get(filter));
        var fleet = new Fleet(call);
        List<Row> rows =
                fleet.all().stream()
                        .map(machine -> recorded(call, fleet.cluster().orElseThrow(), machine))
                        .toList();
        if (call.find(timeout).isPresent()) {
            rows = asked(call, fleet.cluster(), rows, call.find(timeout).orElseThrow());
        }
        rows = rows.stream().filter(filters::matches).toList();
        if (call.has(Globals.QUIET) || (call.out().structured() && call.find(format).isEmpty())) {
            call.out().list(view(), rows);
        } else {
            call.out().docker(view(), rows, call.find(format).orElse(TABLE));
        }
        return Exit.DONE;
    }

    private static Row recorded(Call call, ClusterState cluster, Machine machine) {
        boolean runs = machine.state() == MachineState.ACTIVE && !machine.addresses().isEmpty();
        String url =
                runs ? new Endpoint(call.invocation().environment(), cluster, machine).url() : "";
        String why = machine.stateReason();
        return new Row(
                machine,
                Active.is(call, cluster, machine),
                url,
                "Unknown",
                MachineWords.state(machine),
                why == null ? "" : why,
                Duration.ZERO);
    }

    private static List<Row> asked(
            Call call, Optional<ClusterState> cluster, List<Row> rows, Duration maxWait)
            throws InterruptedException {
        var keyring = new Keyring();
        List<Fanout.Job<Row>> jobs =
                rows.stream()
                        .map(row ->
                                new Fanout.Job<>(
                                        row.machine().name(),
                                        () ->
                                                ask(
                                                        call,
                                                        cluster.orElseThrow(),
                                                        row,
                                                        keyring,
                                                        maxWait)))
                        .toList();
        List<Outcome<Row>> outcomes = new Fanout(MAX_PARALLEL).run(jobs);
        var answered = new java.util.ArrayList<Row>();
        for (int i = 0; i < rows.size(); i++) {
            answered.add(
                    switch (outcomes.get(i)) {
                        case Outcome.Done<Row>(_, var row) -> row;
                        case Outcome.Failed<Row>(_, var problem) -> failed(rows.get(i), problem);
                    });
        }
        return answered;
    }

    private static Row ask(
            Call call, ClusterState cluster, Row row, Keyring keyring, Duration maxWait) {
        if (row.url().isEmpty() || !row.state().equals("Running")) {
            return row;
        }
        var endpoint = new Endpoint(call.invocation().environment(), cluster, row.machine());
        Credentials credentials = keyring.of(endpoint);
        long began = System.nanoTime();
        String version = endpoint.version(credentials, maxWait);
        Duration took = Duration.ofNanos(System.nanoTime() - began);
        return new Row(
                row.machine(), row.active(), row.url(), "v" + version, row.state(), "", took);
    }

    private static Row failed(Row row, BeltException problem) {
        boolean silent = problem instanceof BeltException.Unreachable;
        return new Row(
                row.machine(),
                row.active(),
                row.url(),
                "Unknown",
                silent ? "Timeout" : row.state(),
                String.valueOf(problem.getMessage()),
                Duration.ZERO);
    }

    private static View<Row> view() {
        return View.<Row>of("machine", row -> row.machine().name())
                .field("Name", row -> row.machine().name())
                .field("Active", row -> row.active() ? "*" : "-")
                .field("ActiveHost", Row::active)
                .field("ActiveSwarm", _ -> false)
                .field("DriverName", row -> MachineWords.driver(row.machine().provider()))
                .field("State", Row::state)
                .field("URL", Row::url)
                .field("Swarm", _ -> "")
                .field("DockerVersion", Row::docker)
                .field("Error", Row::error)
                .field("ResponseTime", row -> row.took().toMillis() + "ms")
                .field("SwarmOptions", _ -> Map.of())
                .field("EngineOptions", row -> Map.of("Labels", row.machine().labels()))
                .heading("DriverName", "DRIVER")
                .heading("DockerVersion", "DOCKER")
                .heading("Error", "ERRORS")
                .column("NAME", row -> row.machine().name())
                .column("ACTIVE", row -> row.active() ? "*" : "-")
                .column("DRIVER", row -> MachineWords.driver(row.machine().provider()))
                .column("STATE", Row::state)
                .column("URL", Row::url)
                .column("SWARM", _ -> "")
                .column("DOCKER", Row::docker)
                .column("ERRORS", Row::error);
    }

    private static Duration seconds(String text) {
        if (text.matches("[0-9]{1,6}")) {
            return Duration.ofSeconds(Math.max(1, Long.parseLong(text)));
        }
        try {
            return Durations.parse(text);
        } catch (BeltException e) {
            throw new BeltException.InvalidInput(
                    RequestProblem.BAD_VALUE, "invalid number of seconds '" + text + "'", e);
        }
    }
}
