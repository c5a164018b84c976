package belt.provider;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/// The cluster, options and credentials that a provider is bound to.
///
/// @param cluster the cluster's name; every machine is tagged with it, and only machines with that tag are changed
/// @param stateDir the cluster's folder under `.belt/`, where a provider without a cloud keeps its own files in a
///     folder with its name
/// @param options as the operator wrote them, in any spelling; {@link ProviderOptions#read} parses them
/// @param credentials the account's secrets
/// @param around clock, waiting, environment
/// @param parallel the maximum of concurrent operations
/// @param timeout how long a call may wait for a machine, `--timeout`
public record ProviderContext(
        String cluster,
        Path stateDir,
        Map<String, String> options,
        Credentials credentials,
        Surroundings around,
        int parallel,
        Duration timeout) {
    private static final int PARALLEL = 16;
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    public ProviderContext {
        options = Map.copyOf(options);
    }

    /// With the default timeout.
    public ProviderContext(
            String cluster,
            Path stateDir,
            Map<String, String> options,
            Credentials credentials,
            Surroundings around,
            int parallel) {
        this(cluster, stateDir, options, credentials, around, parallel, TIMEOUT);
    }

    /// A context without options and credentials.
    public static ProviderContext of(String cluster, Path stateDir, Surroundings around) {
        return new ProviderContext(
                cluster, stateDir, Map.of(), Credentials.none(), around, PARALLEL);
    }

    /// The same with these options.
    public ProviderContext withOptions(Map<String, String> given) {
        return new ProviderContext(
                cluster, stateDir, given, credentials, around, parallel, timeout);
    }

    /// The same with these credentials.
    public ProviderContext withCredentials(Credentials given) {
        return new ProviderContext(cluster, stateDir, options, given, around, parallel, timeout);
    }

    /// The same with another limit.
    public ProviderContext withParallel(int most) {
        return new ProviderContext(
                cluster, stateDir, options, credentials, around, Math.max(1, most), timeout);
    }
}
