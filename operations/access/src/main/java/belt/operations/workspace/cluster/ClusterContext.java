package belt.operations.workspace.cluster;

import belt.core.BeltException;
import belt.core.StopRequest;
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
import belt.provider.Selection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// A command's session with one cluster: its folder, its configuration and its providers.
public final class ClusterContext implements Invocation {

    private final Invocation invocation;
    private final ClusterState cluster;
    private final Supplier<ClusterConfig> config;

    public ClusterContext(Invocation invocation, ClusterState cluster, ClusterConfig config) {
        this(invocation, cluster, () -> config);
    }

    private ClusterContext(
            Invocation invocation, ClusterState cluster, Supplier<ClusterConfig> config) {
        this.invocation = invocation;
        this.cluster = cluster;
        this.config = config;
    }

    public static ClusterContext of(Invocation invocation, ClusterState cluster) {
        return new ClusterContext(invocation, cluster, readConfig(cluster));
    }

    /// Like {@link #of}, but reads the configuration only when it is used. Most commands that only call the API never use it.
    public static ClusterContext lazy(Invocation invocation, ClusterState cluster) {
        return invocation instanceof ClusterContext same
                        && same.cluster.folder().equals(cluster.folder())
                        && same.cluster.access() == cluster.access()
                ? same
                : new ClusterContext(invocation, cluster, () -> readConfig(cluster));
    }

    private static ClusterConfig readConfig(ClusterState cluster) {
        ClusterConfig config = cluster.config();
        String driver = Providers.recorded(config.driver());
        return driver.equals(config.driver()) ? config : config.with(driver, config.options());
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
                LegacyDefaults.find(invocation.environment(), invocation.out())
                        .orElse(new ClusterConfig(Workspace.DEFAULT_DRIVER, Map.of()));
        invocation
                .out()
                .say(
                        "no cluster is selected: using "
                                + (provider ? "" : "provider " + config.driver() + " and ")
                                + "cluster "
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

    public ClusterConfig config() {
        return config.get();
    }

    public ClusterProviders providers() {
        return new ClusterProviders(cluster, config, environment(), limits(), interrupts());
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
        Halt own = Halt.of(connections());
        // Not a lambda: the AOT cache omits those whose interface has a static initializer.
        return new StopRequest() {
            @Override
            public boolean requested() {
                return operator.requested() || own.requested();
            }
        };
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
