package belt.provider;

import belt.core.BeltException;
import belt.net.ProxyChoice;
import belt.net.ProxyVariables;
import java.net.URI;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// A provider's local dependencies. A test passes a clock that waiting advances.
///
/// @param clock the time
/// @param waiting how to wait
/// @param environment the operator's environment
/// @param accounts a folder shared by all belt processes of this operator, where the account limiter keeps its counts;
///     it need not exist yet
public record Surroundings(
        InstantSource clock, Waiting waiting, Map<String, String> environment, Path accounts) {
    public Surroundings {
        environment = Map.copyOf(environment);
    }

    /// An environment variable; empty if it is unset or empty.
    public Optional<String> variable(String name) {
        return Optional.ofNullable(environment.get(name)).filter(value -> !value.isEmpty());
    }

    /// The proxy that the environment names for a URL; empty for a direct connection.
    ///
    /// @throws BeltException.InvalidInput for a variable that is not an http URL, naming the variable and not its
    ///     value, which may hold a password
    public Optional<ProxyChoice> findProxy(URI target) {
        ProxyVariables proxies = ProxyVariables.of(environment);
        Optional<String> unusable = proxies.findName(target).filter(proxies.unusable()::contains);
        if (unusable.isPresent()) {
            String name = unusable.get();
            throw new BeltException.InvalidInput(
                            ProviderProblem.PROXY,
                            "the proxy in %s cannot be used"
                                    .formatted(
                                            variable(name).isPresent()
                                                    ? name
                                                    : name.toUpperCase(Locale.ROOT)))
                    .withDetail("expected an http URL, such as http://proxy.example.com:3128");
        }
        return proxies.find(target);
    }
}
