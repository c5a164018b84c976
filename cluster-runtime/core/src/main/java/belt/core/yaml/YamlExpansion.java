package belt.core.yaml;

import belt.core.yaml.YamlNode.Mapping;
import belt.core.yaml.YamlNode.Pair;
import belt.core.yaml.YamlNode.Scalar;
import belt.core.yaml.YamlNode.Sequence;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/// Follows merge keys (`<<`) and converts scalar values. Every node keeps its place in the file. Not thread-safe.
public final class YamlExpansion {
    private final UnaryOperator<Scalar> scalars;

    /// What an anchor names is expanded once, however many aliases there are.
    private final IdentityHashMap<YamlNode, YamlNode> done = new IdentityHashMap<>();

    public YamlExpansion(UnaryOperator<Scalar> scalars) {
        this.scalars = scalars;
    }

    /// The document without its extensions (`x-…`), whose content counts where it is referenced.
    public YamlNode document(YamlNode root) {
        if (!(root instanceof Mapping mapping)) {
            return root;
        }
        List<Pair> kept =
                mapping.pairs().stream().filter(pair -> !pair.name().startsWith("x-")).toList();
        return of(new Mapping(mapping.place(), mapping.key(), kept));
    }

    public YamlNode of(YamlNode node) {
        YamlNode known = done.get(node);
        if (known != null) {
            return known;
        }
        YamlNode made =
                switch (node) {
                    case Scalar scalar -> scalars.apply(scalar);
                    case Sequence list ->
                            new Sequence(
                                    list.place(),
                                    list.key(),
                                    list.items().stream().map(this::of).toList());
                    case Mapping mapping ->
                            new Mapping(mapping.place(), mapping.key(), merged(mapping));
                };
        done.put(node, made);
        return made;
    }

    /// The mapping's own keys, then those that it merges; of two the first.
    private List<Pair> merged(Mapping mapping) {
        var pairs = new ArrayList<Pair>();
        var names = new HashSet<String>();
        for (Pair pair : mapping.pairs()) {
            if (!pair.merges()) {
                names.add(pair.name());
                pairs.add(new Pair(pair.key(), of(pair.value()), pair.tag()));
            }
        }
        for (Pair pair : mapping.pairs()) {
            if (pair.merges()) {
                merge(of(pair.value()), names, pairs);
            }
        }
        return pairs;
    }

    private static void merge(YamlNode source, Set<String> names, List<Pair> pairs) {
        switch (source) {
            case Mapping mapping ->
                    mapping.pairs().stream()
                            .filter(pair -> names.add(pair.name()))
                            .forEach(pairs::add);
            case Sequence list -> list.items().forEach(each -> merge(each, names, pairs));
            case Scalar scalar ->
                    throw scalar.bad(
                            YamlProblem.BAD_VALUE,
                            "the merge key << requires a mapping, not a string");
        }
    }
}
