package belt.cli.command;

import belt.core.BeltException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/// How a command describes itself: all that parsing, help and completion need. Built once per command object.
public final class Spec {
    /// Headings of the command overview, in their order.
    public enum Group {
        START("start here"),
        CLUSTERS("clusters"),
        MACHINES("machines"),
        NODES("nodes"),
        SERVICES("services"),
        AUTOMATE("automate"),
        OBSERVE("observe"),
        BELT("general"),
        /// Docker Machine's verbs, `belt machine …`: listed as one line.
        DOCKER_MACHINE("Docker Machine compatibility");

        private final String title;

        Group(String title) {
            this.title = title;
        }

        public String title() {
            return title;
        }
    }

    /// How far options are looked for.
    public enum Reach {
        /// Anywhere, until `--`.
        ALL,
        /// Until the first argument, as docker does where a command of the operator's follows.
        FIRST_WORD,
        /// Until the second argument, where a command of the operator's begins: the first says where it is run.
        SECOND_WORD,
        /// Only belt's own leading options; the rest belongs to another program and is not looked at.
        PASS_THROUGH
    }

    /// What a command works on, which determines the meaning of `--context` and `--host`.
    public enum Target {
        /// A cluster's API. `--context` selects the cluster, and `--host` the node that receives the requests.
        API,
        /// The cluster that `--context` selects, but no particular node. `--host` is rejected.
        CLUSTER,
        /// The machines that the arguments name. `--host` is accepted only in place of those arguments.
        MACHINES,
        /// A cluster that an argument or a file names. The command passes the name to {@link Call#onCluster} or
        /// {@link Call#onClusterOf}. `--host` is rejected.
        NAMED_CLUSTER,
        /// Something outside the existing clusters, such as an account. Both options are rejected.
        NO_CLUSTER,
        /// Nothing: the command prints the same for every cluster and node. Both options get a notice.
        NONE;

        /// Whether the command works on the current cluster unless `--context` selects another.
        public boolean usesCurrentCluster() {
            return this == API || this == CLUSTER || this == MACHINES;
        }
    }

    /// A line of the examples.
    ///
    /// @param line the command as typed
    /// @param what what it does
    public record Example(String line, String what) {}

    private final String name;
    private final String summary;
    private final Group group;
    private String arguments = "";
    private Reach reach = Reach.ALL;
    private Target target = Target.API;
    private boolean asksManager;
    private final List<Opt<?>> options = new ArrayList<>();
    private final List<Example> examples = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private String noPlan = "";
    private boolean recorded = true;
    private boolean hidden;
    private boolean plansOnce;
    private boolean takesNodes;
    private ToIntFunction<BeltException> exits = Exit::of;
    private Function<String, Optional<BeltException>> strangers = _ -> Optional.empty();

    private Spec(Group group, String name, String summary) {
        this.group = group;
        this.name = name;
        this.summary = summary;
    }

    /// @param name the words behind `belt`: `ls`, `cluster new`
    /// @param summary one sentence without a full stop, beginning with a verb
    public static Spec of(Group group, String name, String summary) {
        return new Spec(group, name, summary);
    }

    /// Sets the arguments in the written syntax: `SIZE PATTERN…`, `[NODE]`, `[PATTERN…]`. An argument in square brackets
    /// may be missing, one with `…` may be repeated; only one may.
    public Spec arguments(String syntax) {
        this.arguments = syntax;
        return this;
    }

    /// Sets arguments of which the last select nodes, and all where they are missing: `--host` may stand in their place.
    public Spec nodeArguments(String syntax) {
        this.takesNodes = true;
        return arguments(syntax);
    }

    /// Whether its arguments select the nodes that it works on.
    public boolean takesNodes() {
        return takesNodes;
    }

    /// Sets what the command works on; {@link Target#API} unless set.
    public Spec target(Target value) {
        this.target = value;
        return this;
    }

    public Target target() {
        return target;
    }

    /// Lets `--host` select the manager that the command consults, although its target would reject the option.
    public Spec askingManager() {
        this.asksManager = true;
        return this;
    }

    public boolean asksManager() {
        return asksManager;
    }

    /// Adds options.
    public Spec options(Opt<?>... more) {
        options.addAll(List.of(more));
        return this;
    }

    /// Adds an example; two to four are right.
    public Spec example(String line, String what) {
        examples.add(new Example(line, what));
        return this;
    }

    /// Adds a paragraph below the options: environment, exit codes that differ, see also.
    public Spec note(String paragraph) {
        notes.add(paragraph);
        return this;
    }

    /// Sets how far options are looked for; {@link Reach#ALL} unless set.
    public Spec reach(Reach value) {
        this.reach = value;
        return this;
    }

    /// Marks a command that cannot predict its changes, so that `--plan` is refused before it runs. Every other command
    /// runs with `--plan` and read-only access to everything: one that changes something prints its plan, one that only
    /// reads works as always.
    ///
    /// @param why to follow "belt NAME has no plan: "
    public Spec unplannable(String why) {
        this.noPlan = why;
        return this;
    }

    /// Keeps it out of the history: it changes nothing and says nothing about a cluster.
    public Spec unrecorded() {
        this.recorded = false;
        return this;
    }

    /// Declares that it changes nothing before it has given its complete plan to {@link Execution},
    /// and then executes that plan. `belt apply` runs such a command once.
    public Spec executingItsPlan() {
        this.plansOnce = true;
        return this;
    }

    public boolean executesItsPlan() {
        return plansOnce;
    }

    /// Keeps it out of the help.
    public Spec hide() {
        this.hidden = true;
        return this;
    }

    /// Sets other exit codes for its failures, where it takes the place of another program.
    public Spec exits(ToIntFunction<BeltException> codes) {
        this.exits = codes;
        return this;
    }

    /// Sets the explanation of options that it lacks but knows of, for example those of a driver that belt lacks.
    ///
    /// @param explain an option's name → why it is missing; empty for an unknown one
    public Spec explains(Function<String, Optional<BeltException>> explain) {
        this.strangers = explain;
        return this;
    }

    /// Why an option is missing; empty if it is unknown.
    public Optional<BeltException> explain(String option) {
        return strangers.apply(option);
    }

    public Group group() {
        return group;
    }

    public String name() {
        return name;
    }

    public String summary() {
        return summary;
    }

    public String arguments() {
        return arguments;
    }

    public Reach reach() {
        return reach;
    }

    public List<Opt<?>> options() {
        return List.copyOf(options);
    }

    public List<Example> examples() {
        return List.copyOf(examples);
    }

    public List<String> notes() {
        return List.copyOf(notes);
    }

    /// The exit code of a failure of this command.
    public int exitOf(BeltException problem) {
        return exits.applyAsInt(problem);
    }

    /// Why it has no plan; empty if it has one, or only reads.
    public String noPlan() {
        return noPlan;
    }

    public boolean recorded() {
        return recorded;
    }

    public boolean hidden() {
        return hidden;
    }
}
