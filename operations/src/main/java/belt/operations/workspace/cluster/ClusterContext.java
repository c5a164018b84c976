package belt.operations.workspace.cluster;

import belt.core.BeltException;
import belt.core.StopRequest;
import belt.operations.Progress;
import belt.operations.workspace.credential.CredentialFinder;
import belt.operations.workspace.invocation.Connections;
import belt.operations.workspace.invocation.Environment;
import belt.operations.workspace.invocation.Halt;
import belt.operations.workspace.invocation.Invocation;
import belt.operations.workspace.invocation.Limits;
import belt.operations.workspace.invocation.Prompt;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.state.Access;
import belt.operations.workspace.state.ClusterConfig;
import belt.operations.workspace.state.ClusterState;
import belt.operations.workspace.state.Workspace;
import belt.provider.Credentials;
import belt.provider.MachineProvider;
import belt.provider.ProviderContext;
import belt.provider.ProviderOption;
import belt.provider.ProviderOptions;
import belt.provider.ProviderType;
import belt.provider.Selection;
import belt.provider.Surroundings;
import belt.provider.Waiting;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// A command's session with one cluster: its folder, its configuration and its providers.
public final class ClusterContext implements Invocation {
    /// The option that names the account, which is belt's own and not the provider's.
    public static final String ACCOUNT = "account";

    /// The options by which later calls reach a provider and its machines. All others only matter when machines are made.
    private static final Set<String> REACH =
            Set.of(
                    ACCOUNT,
                    "endpoint",
                    "api-url",
                    "ca-bundle",
                    "insecure-transport",
                    "profile",
                    "instance-credentials",
                    "ssh-user",
                    "ssh-port",
                    "ssh-keypath",
                    "ssh-key-path",
                    "use-private-address",
                    "private-address-only");

    private final Invocation invocation;
    private final ClusterState cluster;
    private final ClusterConfig config;

    public ClusterContext(Invocation invocation, ClusterState cluster, ClusterConfig config) {
        this.invocation = invocation;
        this.cluster = cluster;
        this.config = config;
    }

    public static ClusterContext of(Invocation invocation, ClusterState cluster) {
        ClusterConfig config = cluster.config();
        String driver = Providers.recorded(config.driver());
        return new ClusterContext(
                invocation,
                cluster,
                driver.equals(config.driver()) ? config : config.with(driver, config.options()));
    }

    /// The cluster in use. Where there is none at all, the cluster `default` is made, with what a `.belt.yaml` of belt 2016
    /// says or with the provider `local`; one line on stderr says so.
    ///
    /// @param provider whether the command names a provider of its own
    public static ClusterContext currentOrDefault(Invocation invocation, boolean provider) {
        Workspace workspace = invocation.workspace();
        Optional<String> named = invocation.selection().cluster().or(workspace::active);
        if (named.isPresent()) {
            return of(invocation, workspace.require(named.get()));
        }
        if (workspace.clusters().contains(Workspace.DEFAULT_CLUSTER)) {
            return of(invocation, workspace.require(Workspace.DEFAULT_CLUSTER));
        }
        ClusterConfig config =
                LegacyDefaults.find(invocation)
                        .orElse(new ClusterConfig(Workspace.DEFAULT_DRIVER, Map.of()));
        invocation
                .out()
                .say(
                        "no cluster is in use: using "
                                + (provider ? "" : "the provider " + config.driver() + " and ")
                                + "the cluster "
                                + Workspace.DEFAULT_CLUSTER);
        ClusterContext made =
                begin(invocation, Workspace.DEFAULT_CLUSTER, config.driver(), config.options());
        if (!invocation.planning()) {
            workspace.use(Workspace.DEFAULT_CLUSTER);
        }
        return made;
    }

    /// A new cluster. An invocation that only plans writes nothing of it.
    ///
    /// @param driver the provider's name
    /// @param defines its options
    /// @throws BeltException.Conflict if there is one of this name
    public static ClusterContext begin(
            Invocation invocation, String cluster, String driver, Map<String, String> defines) {
        return invocation.planning()
                ? new ClusterContext(
                        invocation,
                        invocation.workspace().planned(cluster),
                        new ClusterConfig(driver, defines))
                : of(invocation, invocation.workspace().create(cluster, driver, defines));
    }

    /// Removes the cluster again if nothing was begun in it: after a refusal, by the operation that has made it.
    ///
    /// @return whether it did
    public boolean removeUnused() {
        boolean used =
                !cluster.inventory().machines().isEmpty()
                        || !cluster.journal(invocation.environment().clock()).entries().isEmpty();
        if (used || !invocation.access().writes()) {
            return false;
        }
        try (var _ = cluster.lock("create", invocation.environment().clock())) {
            cluster.remove();
        } catch (BeltException.Conflict _) { // somebody else uses it by now
            return false;
        }
        invocation.workspace().removeIfEmpty();
        return true;
    }

    /// The kind of provider that new machines come from.
    public ProviderType provider() {
        return Providers.require(config.driver(), invocation.environment());
    }

    /// A provider for this cluster, with the cluster's account, and its options if it is the one of the configuration.
    ///
    /// @throws BeltException.MissingCredentials if it needs credentials and there are none
    public MachineProvider open(String name) {
        return open(name, options(name));
    }

    /// The same; what it waits for is shown.
    public MachineProvider open(String name, Progress progress) {
        return open(name, options(name), progress);
    }

    /// The options to reach a provider with: those that `belt machine create` was last given for it, and those of the
    /// configuration if it is for this provider.
    public Map<String, String> options(String name) {
        var options = new LinkedHashMap<>(cluster.optionsOf(name));
        if (name.equals(config.driver())) {
            options.putAll(config.options());
        }
        return options;
    }

    /// Keeps those of a provider's options that later calls need to reach it. The caller holds the lock.
    public void keepReach(String name, Map<String, String> given) {
        var reach = new LinkedHashMap<>(cluster.optionsOf(name));
        given.forEach((key, value) -> {
            if (REACH.contains(key)) {
                reach.put(key, value);
            }
        });
        if (!reach.isEmpty()) {
            cluster.saveOptionsOf(name, reach);
        }
    }

    /// A provider for this cluster with these options.
    public MachineProvider open(String name, Map<String, String> options) {
        return open(name, options, around());
    }

    /// The same; what it waits for is shown.
    public MachineProvider open(String name, Map<String, String> options, Progress progress) {
        return open(name, options, around(progress));
    }

    private MachineProvider open(String name, Map<String, String> options, Surroundings around) {
        ProviderType type = Providers.require(name, invocation.environment());
        var own = new LinkedHashMap<>(options);
        Optional<String> account =
                Optional.ofNullable(own.remove(ACCOUNT)).filter(text -> !text.isEmpty());
        MachineProvider provider =
                type.open(
                        new ProviderContext(
                                cluster.name(),
                                cluster.folder(),
                                own,
                                credentials(type, account),
                                around,
                                invocation.limits().parallel(),
                                invocation.limits().timeout()));
        return invocation.access().writes() ? provider : new ReadOnlyProvider(provider);
    }

    /// The user data that a provider's own option names; empty if there is none.
    ///
    /// @throws BeltException.InvalidInput if its file cannot be read
    public String userData(ProviderType type, Map<String, String> options) {
        var own = new LinkedHashMap<>(options);
        own.remove(ACCOUNT);
        var context =
                ProviderContext.of(cluster.name(), cluster.folder(), around()).withOptions(own);
        return ProviderOptions.read(type, context).userData().orElse("");
    }

    /// What providers have from the outside world.
    public Surroundings around() {
        return around(Waiting.real());
    }

    /// The same; what is waited for is shown, and Ctrl-C ends the waiting.
    public Surroundings around(Progress progress) {
        return around(new ShownWaiting(progress, interrupts()));
    }

    private Surroundings around(Waiting waiting) {
        return new Surroundings(
                invocation.environment().clock(),
                waiting,
                invocation.environment().env(),
                invocation.environment().xdg("XDG_STATE_HOME", ".local/state").resolve("accounts"));
    }

    /// Fetching secrets from a command may take a while; Ctrl-C then counts as none.
    private Credentials credentials(ProviderType type, Optional<String> account) {
        try {
            return new CredentialFinder(invocation.environment()).find(type, account);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Credentials.none();
        }
    }

    /// The providers where this cluster may have resources: those in its configuration, inventory and journal, and
    /// those that need no account.
    public Set<String> providersUsed() {
        var names = new TreeSet<String>();
        names.add(config.driver());
        cluster.inventory().machines().forEach(machine -> names.add(machine.provider()));
        cluster.journal(invocation.environment().clock()).entries().stream()
                .flatMap(entry -> Optional.ofNullable(entry.details().get("provider")).stream())
                .forEach(names::add);
        Providers.all().stream()
                .filter(type -> type.options().stream().noneMatch(ProviderOption::secret))
                .forEach(type -> names.add(type.name()));
        return names;
    }

    public ClusterConfig config() {
        return config;
    }

    @Override
    public ClusterState cluster() {
        return cluster;
    }

    @Override
    public Environment environment() {
        return invocation.environment();
    }

    @Override
    public Reporter out() {
        return invocation.out();
    }

    @Override
    public Prompt prompt() {
        return invocation.prompt();
    }

    @Override
    public StopRequest interrupts() {
        StopRequest operator = invocation.interrupts();
        Halt own = Halt.of(invocation);
        return () -> operator.requested() || own.requested();
    }

    @Override
    public Access access() {
        return invocation.access();
    }

    @Override
    public Limits limits() {
        return invocation.limits();
    }

    @Override
    public Selection selection() {
        return invocation.selection();
    }

    @Override
    public boolean strictHostKeys() {
        return invocation.strictHostKeys();
    }

    @Override
    public List<String> command() {
        return invocation.command();
    }

    @Override
    public Connections connections() {
        return invocation.connections();
    }

    @Override
    public ClusterContext silent() {
        return new ClusterContext(invocation.silent(), cluster, config);
    }
}
