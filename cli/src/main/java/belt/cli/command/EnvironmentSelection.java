package belt.cli.command;

import belt.cli.problem.CliProblem;
import belt.core.BeltException;
import belt.core.Nearest;
import belt.operations.up.clusterfile.ClusterFileKeys;
import belt.operations.up.clusterfile.ClusterTemplate;
import belt.operations.up.clusterfile.FileInstance;
import belt.operations.workspace.invocation.ProjectSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Turns `--environment` into a cluster and a project, and refuses to guess them if the cluster file declares environments. A command
/// counts as a change unless it is listed here as reading.
public final class EnvironmentSelection {
    /// These read their own file, or pass the option on to the command that they run.
    private static final Set<String> OWN_CHOICE = Set.of("up", "down", "plan", "apply");

    private static final Set<String> READING_VERBS =
            Set.of(
                    "ls", "ps", "inspect", "logs", "status", "ip", "url", "active", "version",
                    "top", "port", "images");
    private static final Set<String> READING =
            Set.of(
                    "why",
                    "events",
                    "history",
                    "dashboard",
                    "inventory",
                    "doctor",
                    "shell",
                    "firewall plan",
                    "cert verify",
                    "net explain",
                    "stack services");

    /// These delete machines, with the data of every environment on them.
    private static final Set<String> DESTROYING = Set.of("down", "rm", "machine rm", "cluster rm");

    /// Their arguments are names that begin with that of a project.
    private static final Set<String> SCOPED =
            Set.of("service", "volume", "secret", "config", "network", "stack", "rebalance");

    private EnvironmentSelection() {}

    /// Reads no file for a command that only reads the current cluster, and parses none that lacks the word `environments`.
    public static Call apply(Call call) {
        Spec spec = call.spec();
        boolean project = ProjectSelection.concerns(spec);
        if (OWN_CHOICE.contains(spec.name())
                || (spec.group() == Spec.Group.BELT && call.values().options().isEmpty())) {
            return call;
        }
        if (!project
                && (spec.target() == Spec.Target.NONE || spec.target() == Spec.Target.NO_CLUSTER)) {
            return call;
        }
        if (call.find(Globals.ENVIRONMENT).isPresent()) {
            return select(
                    call, choose(call, findDeclaring(call).orElseThrow(() -> undeclared(call))));
        }
        boolean guesses =
                spec.target().usesCurrentCluster()
                        && call.find(Globals.CONTEXT).isEmpty()
                        && !reads(call);
        Optional<ClusterTemplate> template =
                guesses || project ? findDeclaring(call) : Optional.empty();
        if (template.isEmpty()) {
            return call;
        }
        boolean optional =
                !guesses
                        && (spec.name().equals("port-forward")
                                || (spec.name().startsWith("secret ")
                                        && reads(call)
                                        && !needsProject(call)));
        return optional && onContext(call, template.get()).size() != 1
                ? call
                : select(call, choose(call, template.get()));
    }

    /// Whether `belt secret ls` has to find the project's name.
    private static boolean needsProject(Call call) {
        return ProjectSelection.findValue(call, "--stored").filter("true"::equals).isPresent()
                && ProjectSelection.findValue(call, "--project-name").isEmpty();
    }

    static boolean reads(Call call) {
        String name = call.spec().name();
        return (READING.contains(name)
                        || READING_VERBS.contains(name.substring(name.indexOf(' ') + 1))
                        || (name.endsWith(" rollback")
                                && ProjectSelection.findValue(call, "--list")
                                        .filter("true"::equals)
                                        .isPresent()))
                && ProjectSelection.findValue(call, "--fix").filter("true"::equals).isEmpty();
    }

    static Optional<ClusterTemplate> findDeclaring(Call call) {
        return ClusterFiles.findAbove(ProjectSelection.start(call))
                .flatMap(file ->
                        ClusterFiles.readIfMentions(
                                call, file, List.of(ClusterFileKeys.ENVIRONMENTS)))
                .filter(template -> !template.environments().isEmpty());
    }

    /// One of the environments that the cluster file declares, whichever is selected.
    public static Optional<FileInstance> findEnvironment(Call call, String name) {
        return findDeclaring(call)
                .filter(file -> file.environments().contains(name))
                .map(file -> file.instance(name));
    }

    /// The environment that `--environment` names, or the only one on the cluster that `--context` names.
    ///
    /// @throws BeltException.InvalidInput if the file has environments and neither selects one, or has none and one is selected
    public static FileInstance choose(Call call, ClusterTemplate template) {
        Optional<String> named = call.find(Globals.ENVIRONMENT);
        List<String> names = template.environments();
        if (names.isEmpty()) {
            if (named.isPresent()) {
                throw undeclared(call);
            }
            return template.instance();
        }
        if (call.spec().name().equals("up")
                && ProjectSelection.findValue(call, "--render").filter("true"::equals).isEmpty()) {
            requireFindable(call, Path.of(template.label()));
        }
        String all = String.join(", ", names);
        if (named.isPresent()) {
            if (!names.contains(named.get())) {
                String hint = Nearest.hint(named.get(), names);
                throw new BeltException.InvalidInput(
                                CliProblem.ENVIRONMENT,
                                template.label() + " has no environment '" + named.get() + "'")
                        .withDetail(hint.isEmpty() ? "environments: " + all : hint);
            }
            return checked(call, template.instance(named.get()));
        }
        List<FileInstance> candidates = onContext(call, template);
        boolean wholeCluster = call.spec().name().equals("down") && call.given(Globals.CONTEXT);
        if (candidates.size() == 1 || (wholeCluster && !candidates.isEmpty())) {
            return checked(call, candidates.getFirst());
        }
        throw new BeltException.InvalidInput(
                        CliProblem.ENVIRONMENT,
                        "no environment is selected, and " + template.label() + " declares " + all)
                .withDetail(
                        "nothing was changed; put -e NAME before the command, or set BELT_ENVIRONMENT")
                .withRemedy("belt help templates");
    }

    /// The other commands take no cluster file, and would not know that they need an environment.
    private static void requireFindable(Call call, Path file) {
        Path folder = ProjectSettings.real(file.resolveSibling(""));
        if (ClusterFiles.findAbove(call.io().directory())
                .filter(found ->
                        found.endsWith(file.getFileName())
                                && ProjectSettings.real(found.resolveSibling("")).equals(folder))
                .isEmpty()) {
            throw new BeltException.InvalidInput(
                            CliProblem.ENVIRONMENT,
                            file
                                    + " declares environments, but commands such as belt compose would not find it")
                    .withDetail(
                            "nothing was changed; name it belt.yaml or belt.yaml.peb, and keep it in the directory where you run belt");
        }
    }

    private static List<FileInstance> onContext(Call call, ClusterTemplate template) {
        return call.find(Globals.CONTEXT)
                .map(cluster ->
                        template.instances().stream().filter(each -> each.isOn(cluster)).toList())
                .orElse(List.of());
    }

    private static BeltException undeclared(Call call) {
        return new BeltException.InvalidInput(
                        CliProblem.ENVIRONMENT,
                        "%s selects '%s', but no cluster file here declares environments"
                                .formatted(
                                        call.given(Globals.ENVIRONMENT)
                                                ? Globals.ENVIRONMENT.longName()
                                                : Globals.ENVIRONMENT.variable(),
                                        call.find(Globals.ENVIRONMENT).orElse("")))
                .withDetail("nothing was changed; run the command in the directory of belt.yaml")
                .withRemedy("belt help templates");
    }

    private static FileInstance checked(Call call, FileInstance chosen) {
        String cluster = chosen.requireCluster();
        call.requireSelected(cluster, "environment " + chosen.environment());
        Map<String, String> neighbors = chosen.neighbors();
        if (!neighbors.isEmpty()
                && call.find(Globals.ENVIRONMENT).isPresent()
                && DESTROYING.contains(call.spec().name())) {
            throw new BeltException.Refused(
                            CliProblem.OTHER_ENVIRONMENT,
                            "the machines of cluster %s also run environment %s"
                                    .formatted(cluster, String.join(", ", neighbors.keySet())))
                    .withDetail(
                            "nothing was changed; to remove machines for all environments, select none and pass --context "
                                    + cluster)
                    .withRemedy("belt -e " + chosen.environment() + " compose down --volumes");
        }
        PlanInputs.add(List.of(chosen.environment(), cluster, chosen.findProjectName().orElse("")));
        return chosen;
    }

    private static Call select(Call call, FileInstance chosen) {
        Call selected = call.inEnvironment(chosen.requireCluster());
        boolean changes = call.spec().target().usesCurrentCluster() && !reads(call);
        ProjectSelection.findValue(call, "--project-name")
                .ifPresent(project -> Neighbors.of(chosen).refuse(project));
        if (changes) {
            scopedNames(call).forEach(Neighbors.of(chosen)::refuse);
        }
        if (changes && call.spec().noPlan().isEmpty()) {
            PlanHeading.showEnvironment(call, chosen.environment());
        }
        if (!ProjectSelection.concerns(call.spec())) {
            return selected;
        }
        ProjectSettings settings = chosen.settings();
        if (ProjectSelection.isItsProject(call, chosen)) {
            return ProjectSelection.follow(selected, chosen.label(), settings);
        }
        if (!settings.neighbors().isEmpty()
                && call.spec().name().startsWith("compose ")
                && ProjectSelection.findValue(call, "--project-name").isEmpty()) {
            throw new BeltException.InvalidInput(
                            CliProblem.OTHER_ENVIRONMENT,
                            "this is not the project of %s, so it would have the same name in every environment on the cluster"
                                    .formatted(chosen.label()))
                    .withDetail("nothing was changed; name it with --project-name");
        }
        return ProjectSelection.follow(selected, chosen.label(), settings.withoutProject());
    }

    /// The arguments that name a project or one of its objects.
    private static Stream<String> scopedNames(Call call) {
        String name = call.spec().name();
        Stream<String> words = call.arguments().stream();
        return switch (name) {
            case "service create", "volume snapshots" -> Stream.empty();
            // With --to, the volume is only read.
            case "volume restore" ->
                    ProjectSelection.findValue(call, "--to")
                            .map(to -> Stream.of(to.split(",")).filter(_ -> !to.contains("/")))
                            .orElse(words);
            // A machine may have the name of a project.
            case "exec" -> words.limit(1).filter(word -> word.contains("_"));
            case "stack maintenance" -> words.skip(1).limit(1);
            case "op cancel" -> words.map(word -> word.substring(word.indexOf('/') + 1));
            default -> SCOPED.contains(name.split(" ", -1)[0]) ? words : Stream.empty();
        };
    }
}
