package belt.templates;

import io.pebbletemplates.pebble.PebbleEngine;
import io.pebbletemplates.pebble.attributes.AttributeResolver;
import io.pebbletemplates.pebble.attributes.ResolvedAttribute;
import io.pebbletemplates.pebble.error.AttributeNotFoundException;
import io.pebbletemplates.pebble.error.PebbleException;
import io.pebbletemplates.pebble.extension.Extension;
import io.pebbletemplates.pebble.extension.ExtensionCustomizer;
import io.pebbletemplates.pebble.extension.Filter;
import io.pebbletemplates.pebble.extension.Function;
import io.pebbletemplates.pebble.extension.core.AttributeResolverExtension;
import io.pebbletemplates.pebble.extension.core.DefaultFilter;
import io.pebbletemplates.pebble.extension.core.RangeFunction;
import io.pebbletemplates.pebble.node.ForNode;
import io.pebbletemplates.pebble.operator.BinaryOperator;
import io.pebbletemplates.pebble.template.EvaluationContext;
import io.pebbletemplates.pebble.template.PebbleTemplate;
import io.pebbletemplates.pebble.tokenParser.TokenParser;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Limits Pebble to loops, conditions and expressions on plain data. No attribute is resolved by reflection.
final class TemplateSandbox extends ExtensionCustomizer {
    /// The other tags capture rendered text as a value.
    private static final Set<String> TAGS = Set.of("for", "if", "set", "include");

    private static final int MAX_RANGE = 100_000;

    private final boolean resolves;
    private final TemplateBudget budget;

    private TemplateSandbox(Extension delegate, TemplateBudget budget) {
        super(delegate);
        this.budget = budget;
        this.resolves = delegate instanceof AttributeResolverExtension;
    }

    static PebbleEngine.Builder builder(TemplateBudget budget) {
        return new PebbleEngine.Builder()
                .autoEscaping(false)
                .registerExtensionCustomizer(extension -> new TemplateSandbox(extension, budget));
    }

    @Override
    public List<BinaryOperator> getBinaryOperators() {
        return Objects.requireNonNullElse(super.getBinaryOperators(), List.<BinaryOperator>of())
                .stream()
                .map(budget::charging)
                .toList();
    }

    @Override
    public Map<String, Filter> getFilters() {
        var filters =
                new HashMap<>(
                        Objects.requireNonNullElse(super.getFilters(), Map.<String, Filter>of()));
        // Pebble recognizes this one by its class, to let it accept unset variables.
        filters.replaceAll((name, filter) ->
                filter instanceof DefaultFilter ? filter : budget.charging(name, filter));
        return filters;
    }

    @Override
    public List<TokenParser> getTokenParsers() {
        return Objects.requireNonNullElse(super.getTokenParsers(), List.<TokenParser>of()).stream()
                .filter(parser -> TAGS.contains(parser.getTag()))
                .toList();
    }

    @Override
    public Map<String, Function> getFunctions() {
        var functions =
                new HashMap<>(
                        Objects.requireNonNullElse(
                                super.getFunctions(), Map.<String, Function>of()));
        functions.remove("i18n"); // reads the class path
        functions.replace(RangeFunction.FUNCTION_NAME, new BoundedRange());
        return functions;
    }

    @Override
    public List<AttributeResolver> getAttributeResolver() {
        if (!resolves) {
            return List.of();
        }
        return List.of((owner, key, arguments, _, _, file, line) -> {
            Object value = arguments == null ? findAttribute(owner, key) : null;
            if (value == null) {
                throw new AttributeNotFoundException(
                        null, "no such attribute", String.valueOf(key), line, file);
            }
            return new ResolvedAttribute(value);
        });
    }

    private static @Nullable Object findAttribute(Object owner, Object key) {
        String name = String.valueOf(key);
        return switch (owner) {
            case Map<?, ?> map -> map.get(name);
            case List<?> list when name.matches("\\d{1,9}") ->
                    Integer.parseInt(name) < list.size() ? list.get(Integer.parseInt(name)) : null;
            case Map.Entry<?, ?> entry when name.equals("key") -> entry.getKey();
            case Map.Entry<?, ?> entry when name.equals("value") -> entry.getValue();
            case ForNode.LoopVariables loop ->
                    switch (name) {
                        case "index" -> (Object) (long) loop.getIndex();
                        case "revindex" -> loop.getRevindex().longValue();
                        case "length" -> loop.getLength().longValue();
                        case "first" -> loop.isFirst();
                        case "last" -> loop.isLast();
                        default -> null;
                    };
            default -> null;
        };
    }

    private final class BoundedRange extends RangeFunction {
        @Override
        public Object execute(
                Map<String, Object> arguments,
                PebbleTemplate self,
                EvaluationContext context,
                int line) {
            if (arguments.get("start") instanceof Number start
                    && arguments.get("end") instanceof Number end
                    && Math.abs(end.doubleValue() - start.doubleValue()) > MAX_RANGE) {
                throw new PebbleException(
                        null, "a range can span at most " + MAX_RANGE, line, self.getName());
            }
            Object range = super.execute(arguments, self, context, line);
            budget.charge(range);
            return range;
        }
    }
}
