package belt.operations.up.schema;

import belt.core.Words;
import belt.operations.up.clusterfile.ClusterFileKeys;
import belt.operations.workspace.cluster.ClusterProviders;
import belt.provider.ProviderOption;
import belt.provider.ProviderType;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Selects the keys under a machine's `options` by its provider. The options of any other provider, such as a program, are not checked.
record ProviderRules(List<ProviderType> providers) {
    static final Schema HAS_ENVIRONMENTS =
            Schema.of("required", List.of(ClusterFileKeys.ENVIRONMENTS));

    Schema definitions() {
        Schema all = Schema.EMPTY;
        for (ProviderType provider : providers) {
            all =
                    all.with(
                            provider.name() + "-machine",
                            Schema.property("options", options(provider)));
        }
        return all;
    }

    /// The schemas that the whole cluster file must match.
    List<Schema> rules() {
        Schema hasProvider = Schema.of("required", List.of("provider"));
        Schema suggestions =
                Schema.property(
                        "provider",
                        Schema.of("examples", providers.stream().map(ProviderType::name).toList()));
        var rules = new ArrayList<>(List.of(suggestions, eachMachine(suggestions)));
        for (ProviderType provider : providers) {
            List<String> names =
                    Stream.concat(
                                    Stream.of(provider.name()),
                                    provider.otherNames().stream().sorted())
                            .toList();
            Schema namedOrOmitted =
                    Schema.property(
                            "provider", Schema.of("type", "string").with("pattern", whole(names)));
            Schema named = namedOrOmitted.with(hasProvider);
            Schema machine = Schema.of("$ref", "#/definitions/" + provider.name() + "-machine");
            rules.add(eachMachine(Schema.of("if", named).with("then", machine)));
            rules.add(
                    Schema.of(
                                    "if",
                                    names.contains(ClusterFileKeys.DEFAULT_PROVIDER)
                                            ? namedOrOmitted.with("not", HAS_ENVIRONMENTS)
                                            : named)
                            .with(
                                    "then",
                                    eachMachine(
                                            Schema.of("if", hasProvider).with("else", machine))));
        }
        return rules;
    }

    private static Schema eachMachine(Schema machine) {
        return Schema.property("machines", Schema.of("items", machine));
    }

    /// Suggests one name for each option, and accepts all spellings that {@link ProviderOption#isNamed} does.
    private static Schema options(ProviderType provider) {
        Schema properties = Schema.EMPTY;
        var spellings = new ArrayList<String>();
        var options = new ArrayList<>(provider.options());
        options.add(
                ProviderOption.of(
                        ClusterProviders.ACCOUNT, "name of the account whose credentials to use"));
        for (ProviderOption option : options) {
            if (option.secret()) {
                continue;
            }
            if (!option.key().endsWith(".*")) {
                String usual = option.usual().isEmpty() ? "" : " Default: " + option.usual() + ".";
                properties =
                        properties.with(
                                option.key(),
                                Syntax.STRING.describedAs(
                                        Words.capital(option.meaning()) + "." + usual));
            }
            Stream.of(option.key(), option.flag())
                    .filter(name -> !name.isEmpty())
                    .map(name -> name.replace("-", "[-_]").replace(".", "\\.").replace("*", ".*"))
                    .forEach(spellings::add);
        }
        return Schema.of("properties", properties)
                .with("patternProperties", Schema.of(whole(spellings), true))
                .with("additionalProperties", false);
    }

    private static String whole(List<String> patterns) {
        return "^(" + String.join("|", patterns) + ")$";
    }
}
