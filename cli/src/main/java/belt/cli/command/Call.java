package belt.cli.command;

import belt.cli.output.Out;
import belt.cli.output.Style;
import belt.cli.problem.CliProblem;
import belt.cli.term.ColorMode;
import belt.cli.term.Interrupts;
import belt.cli.term.Io;
import belt.cli.term.ProgressDisplay;
import belt.cli.term.TerminalPrompt;
import belt.core.BeltException;
import belt.core.NodePattern;
import belt.core.ShellWords;
import belt.operations.Progress;
import belt.operations.access.AccessWiring;
import belt.operations.access.api.Apis;
import belt.operations.access.api.NodeSelection;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.workspace.WorkspaceWiring;
import belt.operations.workspace.invocation.CommandSession;
import belt.operations.workspace.invocation.Connections;
import belt.operations.workspace.invocation.Invocation;
import belt.operations.workspace.invocation.Limits;
import belt.operations.workspace.invocation.Prompt;
import belt.operations.workspace.invocation.Risks;
import belt.operations.workspace.state.Access;
import belt.operations.workspace.state.ClusterState;
import belt.operations.workspace.state.Workspace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/// One call of a command: what the operator wrote, and everything the command works with.
///
/// @param spec the command's description
/// @param values what was written
/// @param io the outside world
/// @param tree all commands, for help
/// @param out where results and talk go
/// @param interrupts Ctrl-C
/// @param connections end when the call is closed
public record Call(
        Spec spec,
        Values values,
        Io io,
        Tree tree,
        Out out,
        Interrupts interrupts,
        Connections connections)
        implements AutoCloseable {
    /// Makes a call with the output that the global options ask for.
    public static Call of(Spec spec, Values values, Io io, Tree tree, Interrupts interrupts) {
        return new Call(
                spec,
                values,
                io,
                tree,
                new Out(io, style(values, io)),
                interrupts,
                new Connections());
    }

    /// How the global options want things shown.
    public static Style style(Values values, Io io) {
        ColorMode colours = values.find(Globals.COLOR).orElse(ColorMode.AUTO);
        return new Style(
                values.find(Globals.OUTPUT).orElse("table"),
                values.find(Globals.QUIET).orElse(false),
                values.find(Globals.VERBOSE).orElse(0),
                colours.applies(io, io.terminals().out()),
                colours.applies(io, io.terminals().err()),
                false,
                values.find(Globals.CONTEXT).orElse(""),
                values.find(Globals.ENVIRONMENT).orElse(""));
    }

    /// The value of an option that has a default.
    public <T> T get(Opt<T> option) {
        return values.find(option)
                .orElseThrow(() -> new IllegalStateException(option + " has no default: use find"));
    }

    /// The value of an option; empty if it was not given and has no default.
    public <T> Optional<T> find(Opt<T> option) {
        return values.find(option);
    }

    /// Whether an option stands on the command line itself.
    public boolean given(Opt<?> option) {
        return values.given(option);
    }

    /// Whether a switch is on.
    public boolean has(Opt<Boolean> option) {
        return get(option);
    }

    /// The arguments, options taken out. Their number fits the command's written syntax.
    public List<String> arguments() {
        return values.arguments();
    }

    /// The same call with other arguments.
    public Call withArguments(List<String> others) {
        return new Call(
                spec,
                new Values(values.options(), others, values.env()),
                io,
                tree,
                out,
                interrupts,
                connections);
    }

    Call withIo(Io other) {
        return new Call(spec, values, other, tree, out, interrupts, connections);
    }

    /// The same call with another `--timeout`.
    public Call withTimeout(Duration timeout) {
        return new Call(
                spec,
                values.with(Globals.TIMEOUT, timeout.toSeconds() + "s"),
                io,
                tree,
                out,
                interrupts,
                connections);
    }

    /// The argument at this place, from 0.
    public String argument(int index) {
        return values.arguments().get(index);
    }

    /// This command line again, quoted for a shell, to be recommended.
    ///
    /// @param options those that matter, as written
    public String again(String... options) {
        var words = new ArrayList<>(List.of("belt", spec.name()));
        words.addAll(List.of(options));
        if (!arguments().isEmpty()) {
            words.add(ShellWords.join(arguments()));
        }
        return String.join(" ", words);
    }

    /// Expands name patterns, with the limit that the operator allows.
    public List<String> names(List<String> patterns) {
        return NodePattern.expandAll(patterns, get(Globals.MAX_NAMES));
    }

    /// Whether only the plan is asked for: by `--plan`, `--dry-run` or their environment variables.
    public boolean planning() {
        return has(Globals.PLAN) || has(Globals.DRY_RUN);
    }

    /// Whether anything may be changed.
    public Access access() {
        return planning() ? Access.READ_ONLY : Access.READ_WRITE;
    }

    /// The folder `.belt/` that belongs to the working directory.
    public Workspace workspace() {
        return io.environment().workspace(access());
    }

    /// The cluster to work on: `--context`, else the one in use.
    public ClusterState cluster() {
        return io.environment().cluster(access(), find(Globals.CONTEXT));
    }

    /// The same call for a cluster that an argument names. As usual, the command line overrides `BELT_CONTEXT`.
    ///
    /// @throws BeltException.InvalidInput if `--context` selects another cluster
    public Call onCluster(String name) {
        if (given(Globals.CONTEXT)) {
            requireSelected(name, "the command");
        }
        return new Call(
                spec, values.with(Globals.CONTEXT, name), io, tree, out, interrupts, connections);
    }

    /// The same call for the cluster of the selected environment, which binds as strongly as the option or variable that selected it.
    Call inEnvironment(String cluster) {
        if (given(Globals.ENVIRONMENT)) {
            return onCluster(cluster);
        }
        var env = new HashMap<>(values.env());
        env.put(Globals.CONTEXT.variable(), cluster);
        return new Call(
                spec,
                new Values(values.options(), arguments(), env),
                io.withEnv(env),
                tree,
                out,
                interrupts,
                connections);
    }

    /// The same call for the cluster of a cluster file.
    ///
    /// @throws BeltException.InvalidInput if `--context` or `BELT_CONTEXT` selects another cluster
    public Call onClusterOf(ClusterFile file) {
        requireSelected(file.name(), "the cluster file");
        return onCluster(file.name());
    }

    /// @param source what names the cluster, for the message
    /// @throws BeltException.InvalidInput if `--context` or `BELT_CONTEXT` selects another cluster
    public void requireSelected(String name, String source) {
        String selected = find(Globals.CONTEXT).orElse(name);
        if (!selected.equals(name)) {
            String option =
                    given(Globals.CONTEXT)
                            ? Globals.CONTEXT.longName()
                            : Globals.CONTEXT.variable();
            throw new BeltException.InvalidInput(
                            CliProblem.OTHER_CLUSTER,
                            "%s selects cluster '%s', but %s names cluster '%s'"
                                    .formatted(option, selected, source, name))
                    .withDetail("nothing was changed");
        }
    }

    /// The name of the cluster that the command works on; empty if there is none, or it is not known yet.
    public Optional<String> findClusterName() {
        if (!spec.target().usesCurrentCluster()) {
            return given(Globals.CONTEXT) ? find(Globals.CONTEXT) : Optional.empty();
        }
        Workspace workspace = workspace();
        return find(Globals.CONTEXT)
                .or(workspace::active)
                .or(() ->
                        Optional.of(Workspace.DEFAULT_CLUSTER)
                                .filter(workspace.clusters()::contains));
    }

    /// Shows how far each node is, in the form that `--progress` asks for. Close it before printing results.
    ///
    /// @param operation the command's name or the operation's id
    public Progress progress(String operation) {
        Style style = style(values, io);
        return ProgressDisplay.of(
                io,
                get(Globals.PROGRESS),
                style.quiet() ? -1 : style.verbose(),
                style.errColours(),
                operation);
    }

    /// Asks questions the way `-y` and `--accept-risk` want it.
    public Prompt prompt() {
        return new TerminalPrompt(
                io, has(Globals.YES), get(Globals.ACCEPT_RISK), this::findClusterName);
    }

    /// The session for operations of this call.
    public Invocation invocation() {
        var command = new ArrayList<>(List.of(spec.name().split(" ")));
        spec.options().forEach(option -> command.addAll(values.words(option)));
        command.addAll(arguments());
        return new CommandSession(
                io.environment(),
                out,
                prompt(),
                interrupts,
                access(),
                new Limits(
                        get(Globals.PARALLEL),
                        get(Globals.TIMEOUT),
                        get(Globals.MAX_NAMES),
                        get(Globals.CANARY),
                        find(Globals.MAX_FAIL).orElse(null),
                        given(Globals.TIMEOUT)
                                || io.variable(Globals.TIMEOUT.variable()).isPresent()),
                new Invocation.Selection(
                        find(Globals.CONTEXT), find(Globals.NODES).orElse(List.of())),
                has(Globals.STRICT_HOST_KEYS),
                command,
                connections);
    }

    /// Asks about risks; a plan only names them.
    public Risks risks() {
        return new WorkspaceWiring(invocation()).risks();
    }

    /// Resolves selectors among the machines of the cluster to work on.
    public NodeSelection selection() {
        return new AccessWiring(invocation()).selection();
    }

    /// The APIs of the cluster to work on.
    public Apis apis() {
        return new AccessWiring(invocation(), cluster()).apis();
    }

    @Override
    public void close() {
        connections.close();
    }
}
