package belt.operations.workspace.cluster;

import belt.core.BeltException;
import belt.core.FileFailure;
import belt.core.TextFile;
import belt.core.Words;
import belt.operations.workspace.invocation.Environment;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.state.ClusterConfig;
import belt.operations.workspace.state.StateProblem;
import belt.provider.ProviderOption;
import belt.provider.ProviderType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Optional;

/// The file `.belt.yaml` of belt 2016 in the working directory: a provider and its options, for the cluster that is made where
/// there is none. Tokens in it are not used: they stand there in clear.
final class LegacyDefaults {
    private static final String FILE = ".belt.yaml";

    private LegacyDefaults() {}

    /// @return empty where there is no such file
    /// @throws BeltException.InvalidInput if it cannot be read, or names a provider that belt does not have
    static Optional<ClusterConfig> find(Environment environment, Reporter out) {
        Path file = environment.path(FILE);
        if (!Files.isRegularFile(file)) {
            return Optional.empty();
        }
        ClusterConfig written;
        try {
            written = ClusterConfig.parse(TextFile.read(file), FILE);
        } catch (IOException e) {
            throw new BeltException.InvalidInput(
                    StateProblem.CONFIG, FILE + " cannot be read: " + FileFailure.reason(e), e);
        }
        ProviderType type = Providers.require(written.driver(), environment);
        var options = new LinkedHashMap<String, String>();
        written.options()
                .forEach((key, value) -> {
                    String word = key.replace('_', '-');
                    Optional<ProviderOption> option =
                            type.options().stream()
                                    .filter(each -> each.key().equals(word))
                                    .findFirst();
                    if (option.filter(each -> !each.secret()).isPresent()) {
                        options.put(word, value);
                    } else {
                        out.warn(key + " in " + FILE + " is not used: " + why(type, option));
                    }
                });
        out.say(
                FILE
                        + ": provider "
                        + type.name()
                        + " with "
                        + Words.count(options.size(), "option"));
        return Optional.of(new ClusterConfig(type.name(), options));
    }

    private static String why(ProviderType type, Optional<ProviderOption> option) {
        return option.isPresent()
                ? "it is stored in plain text; use belt account add NAME "
                        + type.name()
                        + " "
                        + option.get().key()
                        + "=env:VARIABLE instead"
                : "provider " + type.name() + " has no such option";
    }
}
