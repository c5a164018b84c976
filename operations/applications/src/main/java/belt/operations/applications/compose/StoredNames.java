package belt.operations.applications.compose;

import belt.core.BeltException;
import belt.core.yaml.YamlNode;
import belt.model.SecretReferences;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Stream;

/// The names of a project's stored secrets during one reading of its files, and what that reading has done with them. A stored secret wins over
/// the operator's environment and files, and is filled in as a reference.
public final class StoredNames {
    private final Set<String> stored;
    private final boolean known;
    private final Set<String> assumable;
    private final Set<String> asked = ConcurrentHashMap.newKeySet();
    private final Set<String> assumed = ConcurrentHashMap.newKeySet();
    private final Set<String> overridden = new ConcurrentSkipListSet<>();
    private final Set<String> misplaced = ConcurrentHashMap.newKeySet();

    private StoredNames(Set<String> stored, boolean known, Set<String> assumable) {
        this.assumable = Set.copyOf(assumable);
        this.stored = Set.copyOf(stored);
        this.known = known;
    }

    public static StoredNames of(Set<String> names) {
        return new StoredNames(names, true, Set.of());
    }

    public static StoredNames none() {
        return of(Set.of());
    }

    /// For a cluster that may have more. Variables that are required and have no value count as stored too.
    public static StoredNames atLeast(Set<String> names) {
        return new StoredNames(names, false, Set.of());
    }

    /// For a preview that lacks the secrets of its source, and may not need them all.
    ///
    /// @param assumable count as stored if they are required and have no value
    public static StoredNames assuming(Set<String> names, Set<String> assumable) {
        return new StoredNames(names, true, assumable);
    }

    /// @param local the value that the operator has
    Optional<String> find(String name, Optional<String> local) {
        if (SecretReferences.isStorable(name)) {
            asked.add(name);
        }
        if (!stored.contains(name) && !assumed.contains(name)) {
            return local;
        }
        String reference = SecretReferences.to(name);
        if (stored.contains(name) && local.filter(value -> !value.equals(reference)).isPresent()) {
            overridden.add(name);
        }
        return Optional.of(reference);
    }

    boolean has(String name) {
        return stored.contains(name);
    }

    /// For a required variable without a value.
    ///
    /// @return whether it counts as stored from now on
    boolean assume(String name) {
        if ((!known && SecretReferences.isStorable(name)) || assumable.contains(name)) {
            assumed.add(name);
        }
        return assumed.contains(name);
    }

    /// Whether the files use a variable that could be stored.
    boolean matter() {
        return !asked.isEmpty();
    }

    boolean isProvisional() {
        return !known && matter();
    }

    /// Whether a reading with these names would have another result.
    boolean differFrom(Set<String> names) {
        return !known && (!assumed.isEmpty() || !Collections.disjoint(asked, names));
    }

    /// The stored names for which the operator has a value too.
    Set<String> overridden() {
        return overridden;
    }

    /// The names for which the reading was refused.
    public Set<String> misplaced() {
        return Set.copyOf(misplaced);
    }

    /// @param place such as `compose.yaml:4:12`
    /// @param use such as `image`
    /// @throws BeltException.InvalidInput if the text refers to a stored secret
    void refuseIn(String text, String place, String use) {
        List<String> names = SecretReferences.in(text);
        if (!names.isEmpty()) {
            misplaced.addAll(names);
            throw new BeltException.InvalidInput(
                            ComposeProblem.STORED_SECRET,
                            "%s: %s cannot use %s, which is a stored secret"
                                    .formatted(place, use, names.getFirst()))
                    .withDetail(
                            "stored secrets work in environment, command, entrypoint and healthcheck.test, and in secrets and configs")
                    .withRemedy("belt secret rm --stored " + names.getFirst());
        }
    }

    /// @param document with its variables filled in
    /// @throws BeltException.InvalidInput if a reference stands where the cluster would not resolve it
    void check(YamlNode document) {
        check(document, List.of());
    }

    private void check(YamlNode node, List<String> path) {
        switch (node) {
            case YamlNode.Mapping mapping ->
                    mapping.pairs().stream()
                            .filter(pair ->
                                    path.size() != 2
                                            || !pair.name().startsWith("x-")
                                            || pair.name().equals(ExtensionKeys.KEY))
                            .forEach(pair ->
                                    check(
                                            pair.value(),
                                            Stream.concat(path.stream(), Stream.of(pair.name()))
                                                    .toList()));
            case YamlNode.Sequence list -> list.items().forEach(item -> check(item, path));
            case YamlNode.Scalar scalar when !SecretReferences.in(scalar.text()).isEmpty() -> {
                String key =
                        String.join(".", path.size() > 2 ? path.subList(2, path.size()) : path);
                boolean service = path.getFirst().equals("services");
                if (service && key.equals("environment")) {
                    refuseIn(
                            scalar.text().split("=", 2)[0],
                            scalar.where(),
                            "the name of a variable");
                } else if (!(service
                        ? key.matches("(?s)environment\\..*|command|entrypoint|healthcheck\\.test")
                        : key.equals("content"))) {
                    refuseIn(scalar.text(), scalar.where(), key);
                }
            }
            case YamlNode.Scalar _ -> {}
        }
    }
}
