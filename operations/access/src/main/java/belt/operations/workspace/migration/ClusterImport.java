package belt.operations.workspace.migration;

import belt.core.BeltException;
import belt.operations.workspace.cluster.Providers;
import belt.operations.workspace.invocation.Environment;
import belt.operations.workspace.state.ClusterConfig;
import belt.operations.workspace.state.ClusterState;
import belt.operations.workspace.state.Workspace;
import belt.provider.ProviderOption;
import belt.provider.ProviderType;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// Converts a cluster of belt 2016.
public final class ClusterImport {
    private static final String NONE = "none";

    private final Workspace workspace;
    private final Environment environment;
    private final ImportReport importReport;

    /// @param importReport collects the results
    public ClusterImport(Workspace workspace, Environment environment, ImportReport importReport) {
        this.workspace = workspace;
        this.environment = environment;
        this.importReport = importReport;
    }

    /// @return the cluster that it is here, or would be; empty if it was left out
    public Optional<ClusterState> take(OldBelt.Cluster old) {
        try {
            String driver = old.config().driver();
            ProviderType type =
                    Providers.require(driver.equals(NONE) ? "generic" : driver, environment);
            Map<String, String> options = options(old, type);
            if (workspace.clusters().contains(old.name())) {
                known(old, type, options);
                return Optional.of(workspace.require(old.name()));
            }
            ClusterState made =
                    workspace.access().writes()
                            ? workspace.create(old.name(), type.name(), options)
                            : workspace.planned(old.name());
            String note =
                    driver.equals(NONE)
                            ? "it had no driver: generic, for servers that you have"
                            : type.name() + ", " + options.size() + " options";
            importReport.taken("cluster", old.name(), note);
            if (!old.host().isEmpty()) {
                if (workspace.access().writes()) {
                    made.activate(old.host());
                }
                importReport.taken("active node", old.name() + "/" + old.host(), "");
            }
            return Optional.of(made);
        } catch (BeltException e) {
            importReport.failed("cluster", old.name(), String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    private void known(OldBelt.Cluster old, ProviderType type, Map<String, String> options) {
        ClusterState there = workspace.require(old.name());
        if (there.folder()
                .toAbsolutePath()
                .normalize()
                .equals(old.folder().toAbsolutePath().normalize())) {
            importReport.known("cluster", old.name(), "used where it lies: " + old.origin());
            return;
        }
        ClusterConfig config = there.config();
        if (config.driver().equals(type.name()) && config.options().equals(options)) {
            importReport.known("cluster", old.name(), "with the same options");
        } else {
            importReport.failed(
                    "cluster",
                    old.name(),
                    "a cluster with this name already exists with different options");
        }
    }

    /// The options that belt knows, without secrets.
    private Map<String, String> options(OldBelt.Cluster old, ProviderType type) {
        var options = new LinkedHashMap<String, String>();
        old.config()
                .options()
                .forEach((key, value) -> {
                    Optional<ProviderOption> option = option(type, key);
                    if (isSecret(key) || option.filter(ProviderOption::secret).isPresent()) {
                        importReport.left(
                                "credential",
                                old.name() + " " + key,
                                "in clear in "
                                        + old.origin()
                                        + "; not copied: put it into a keyring or a file of mode 600, then belt account add NAME "
                                        + type.name()
                                        + " "
                                        + option.map(ProviderOption::key)
                                                .orElse(key.replace('_', '-'))
                                        + "=file:PATH");
                    } else if (option.isEmpty()) {
                        importReport.left(
                                "option",
                                old.name() + " " + key,
                                "provider " + type.name() + " has none of this name");
                    } else {
                        options.put(key, value);
                    }
                });
        return options;
    }

    private static boolean isSecret(String key) {
        String plain = key.toLowerCase(Locale.ROOT).replace('_', '-');
        return plain.endsWith("token") || plain.endsWith("secret") || plain.endsWith("password");
    }

    private static Optional<ProviderOption> option(ProviderType type, String key) {
        String word = key.replace('_', '-');
        return type.options().stream()
                .filter(each -> each.key().equals(word) || each.flag().equals(word))
                .findFirst();
    }
}
