package belt.operations.up.clusterfile;

import belt.operations.workspace.cluster.Providers;
import belt.provider.ProviderOption;
import java.util.Map;
import java.util.stream.Stream;

/// The size of machines whose entry has no `size`: the provider's size option, else that option's variable, else `1gb`.
final class DefaultSize {

    private DefaultSize() {}

    static String of(
            String provider, Map<String, String> options, Map<String, String> environment) {
        return Providers.builtIn(provider).stream()
                .flatMap(type -> type.options().stream())
                .filter(ProviderOption::isDefaultSize)
                .flatMap(option ->
                        Stream.concat(
                                options.entrySet().stream()
                                        .filter(each -> option.isNamed(each.getKey()))
                                        .map(Map.Entry::getValue),
                                option.environment().stream()
                                        .map(name -> environment.getOrDefault(name, ""))))
                .filter(size -> !size.isEmpty())
                .findFirst()
                .orElse("1gb");
    }
}
