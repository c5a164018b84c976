package belt.operations.workspace.invocation;

import belt.core.BeltException;
import belt.operations.workspace.state.Access;
import belt.operations.workspace.state.ClusterState;
import belt.operations.workspace.state.ClusterStore;
import belt.operations.workspace.state.PipelineCredential;
import belt.operations.workspace.state.StateProblem;
import belt.operations.workspace.state.Workspace;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/// What an operation needs from the computer that it runs on. Operations read no environment, clock or system property
/// themselves.
///
/// @param env the environment
/// @param directory the working directory, absolute
/// @param home where belt is installed: the clone, or the unpacked distribution
/// @param clock the time
/// @param in standard input, for files named `-`
/// @param terminal for programs that ask by themselves
/// @param sudo present if belt runs as root on behalf of a user
/// @param project present if the command follows a cluster file
public record Environment(
        Map<String, String> env,
        Path directory,
        Path home,
        InstantSource clock,
        InputStream in,
        Terminal terminal,
        Optional<Sudo> sudo,
        Optional<ProjectSettings> project) {
    /// Without a cluster file's settings.
    public Environment(
            Map<String, String> env,
            Path directory,
            Path home,
            InstantSource clock,
            InputStream in,
            Terminal terminal,
            Optional<Sudo> sudo) {
        this(env, directory, home, clock, in, terminal, sudo, Optional.empty());
    }

    /// Without sudo.
    public Environment(
            Map<String, String> env,
            Path directory,
            Path home,
            InstantSource clock,
            InputStream in,
            Terminal terminal) {
        this(env, directory, home, clock, in, terminal, Optional.empty());
    }

    /// The operator's terminal.
    public interface Terminal {
        /// Whether the operator can be asked there.
        boolean interactive();

        /// Takes the terminal for a program that inherits it: nothing else is written there until it is given back.
        ///
        /// @throws InterruptedException if the caller was interrupted while another thread held it
        Turn take() throws InterruptedException;
    }

    /// The terminal, held.
    public interface Turn extends AutoCloseable {
        @Override
        void close();
    }

    /// An environment variable; empty if it is unset or empty.
    public Optional<String> variable(String name) {
        return Optional.ofNullable(env.get(name)).filter(value -> !value.isEmpty());
    }

    /// A variable that affects what is deployed, with the value that it had before sudo. The value may be empty.
    public Optional<String> deploymentVariable(String name) {
        return deploymentVariable(name, project.map(ProjectSettings::variables));
    }

    /// @param replaced see {@link DeclaredVariables#replacing}
    public Function<String, Optional<String>> deploymentVariables(
            Function<String, Optional<String>> replaced) {
        Optional<DeclaredVariables> variables =
                project.map(settings -> settings.variables().replacing(replaced));
        return name -> deploymentVariable(name, variables);
    }

    private Optional<String> deploymentVariable(
            String name, Optional<DeclaredVariables> variables) {
        Supplier<Optional<String>> declared = () -> variables.flatMap(each -> each.find(name));
        // Options such as --project-name and --profile are passed in Compose's own variables.
        if (!environmentName().isEmpty()) {
            // The declared variables include what an environment accepts from the shell.
            return Optional.ofNullable(env.get(name))
                    .filter(_ -> name.startsWith("COMPOSE_"))
                    .or(declared);
        }
        return name.startsWith("COMPOSE_")
                ? exported(name).or(declared)
                : declared.get().or(() -> exported(name));
    }

    /// The selected environment of the cluster file; empty if there is none.
    public String environmentName() {
        return project.map(ProjectSettings::environment).orElse("");
    }

    private Optional<String> exported(String name) {
        Optional<String> current = Optional.ofNullable(env.get(name));
        return sudo.isPresent() ? sudo.get().deploymentVariable(name, current) : current;
    }

    /// The credential that replaces the folder `.belt/`, if one is set.
    public Optional<PipelineCredential> findCredential() {
        return variable(PipelineCredential.VARIABLE).map(PipelineCredential::decode);
    }

    /// The workspace of the credential, or else of the working directory.
    public Workspace workspace(Access access) {
        Workspace workspace =
                findCredential()
                        .map(credential ->
                                credential.workspace(xdg("XDG_CACHE_HOME", ".cache"), access))
                        .orElseGet(
                                () -> Workspace.find(directory, access).withStore(clusterStore()));
        if (sudo.isPresent() && access.writes()) {
            sudo.get().files().expectWorkspace(workspace.folder());
        }
        return workspace;
    }

    /// Under sudo it is the user's, who can then operate the cluster without sudo.
    public ClusterStore clusterStore() {
        Environment user = sudo.map(each -> withEnv(each.userDirectories())).orElse(this);
        return new ClusterStore(user.xdg("XDG_STATE_HOME", ".local/state").resolve("clusters"));
    }

    /// The named cluster of the workspace, or else the one in use.
    public ClusterState cluster(Access access, Optional<String> name) {
        Workspace workspace = workspace(access);
        // GitHub Actions passes a missing secret as an empty variable.
        if ("".equals(env.get(PipelineCredential.VARIABLE)) && workspace.clusters().isEmpty()) {
            throw new BeltException.MissingCredentials(
                            StateProblem.CREDENTIAL, PipelineCredential.VARIABLE + " is empty")
                    .withDetail(
                            "check that the pipeline's secret exists and is available to this job");
        }
        return workspace.current(name);
    }

    /// The same with another value of a variable.
    public Environment with(String name, String value) {
        var changed = new HashMap<>(env);
        changed.put(name, value);
        return withEnv(changed);
    }

    /// The same with other variables.
    public Environment withEnv(Map<String, String> other) {
        return new Environment(
                Map.copyOf(other), directory, home, clock, in, terminal, sudo, project);
    }

    /// The same for the project of a cluster file.
    public Environment withProject(ProjectSettings settings) {
        return new Environment(
                settings.applyTo(env),
                directory,
                home,
                clock,
                in,
                terminal,
                sudo,
                Optional.of(settings));
    }

    /// The operator's home directory.
    public Path userHome() {
        return Path.of(variable("HOME").orElse("/"));
    }

    /// A folder for belt under an XDG base directory.
    ///
    /// @param variable `XDG_STATE_HOME`, `XDG_CONFIG_HOME` or `XDG_CACHE_HOME`
    /// @param fallback where that is under the home directory when the variable is unset
    public Path xdg(String variable, String fallback) {
        return variable(variable)
                .map(Path::of)
                .filter(Path::isAbsolute)
                .orElseGet(() -> userHome().resolve(fallback))
                .resolve("belt");
    }

    /// Reads a path that the operator wrote: relative to the working directory, `~/` allowed. Under sudo, what the command creates there
    /// will belong to the user.
    public Path path(String text) {
        Path path =
                text.startsWith("~/")
                        ? userHome().resolve(text.substring(2))
                        : directory.resolve(text).normalize();
        expectFile(path);
        return path;
    }

    /// Announces a file or directory that the command may create, so that it belongs to the user under sudo.
    public void expectFile(Path path) {
        if (sudo.isPresent()) {
            sudo.get().files().expect(path);
        }
    }
}
