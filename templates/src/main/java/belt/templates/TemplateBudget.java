package belt.templates;

import io.pebbletemplates.pebble.error.PebbleException;
import io.pebbletemplates.pebble.extension.Filter;
import io.pebbletemplates.pebble.extension.NodeVisitor;
import io.pebbletemplates.pebble.node.expression.BinaryExpression;
import io.pebbletemplates.pebble.node.expression.Expression;
import io.pebbletemplates.pebble.operator.BinaryOperator;
import io.pebbletemplates.pebble.operator.BinaryOperatorImpl;
import io.pebbletemplates.pebble.operator.BinaryOperatorType;
import io.pebbletemplates.pebble.template.EvaluationContext;
import io.pebbletemplates.pebble.template.EvaluationContextImpl;
import io.pebbletemplates.pebble.template.PebbleTemplate;
import io.pebbletemplates.pebble.template.PebbleTemplateImpl;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Limits the time and memory of one rendering. The size of a value is the number of its characters and elements. Not thread-safe.
final class TemplateBudget {
    private static final int MAX_STEPS = 1_000_000;
    private static final int MAX_SIZE = 1_000_000;
    private static final int MAX_TOTAL_SIZE = 100_000_000;
    private static final Pattern WIDE_FIELD = Pattern.compile("%[^a-zA-Z%]{0,20}?\\d{4}");

    private int steps;
    private long total;

    /// Counts a tag, a text or an iteration.
    void step() {
        if (++steps > MAX_STEPS) {
            throw exceeded(MAX_STEPS + " steps");
        }
    }

    /// Counts a value that the template computes or uses.
    void charge(@Nullable Object value) {
        long size = size(value, MAX_SIZE);
        if (size > MAX_SIZE) {
            throw tooLarge();
        }
        total += size;
        if (total > MAX_TOTAL_SIZE) {
            throw exceeded(MAX_TOTAL_SIZE + " characters or elements in all values");
        }
    }

    private static PebbleException tooLarge() {
        return exceeded(MAX_SIZE + " characters or elements in a value");
    }

    private static PebbleException exceeded(String limit) {
        return new PebbleException(null, "the template exceeds the limit of " + limit);
    }

    /// Stops counting beyond `limit`.
    private static long size(@Nullable Object value, long limit) {
        return switch (value) {
            case CharSequence text -> text.length() + 1;
            case Map<?, ?> map -> size(map.entrySet(), limit);
            case Map.Entry<?, ?> entry ->
                    size(Arrays.asList(entry.getKey(), entry.getValue()), limit);
            case Object[] array -> size(Arrays.asList(array), limit);
            case Iterable<?> elements -> {
                long size = 1;
                for (var each = elements.iterator(); each.hasNext() && size <= limit; ) {
                    size += size(each.next(), limit - size);
                }
                yield size;
            }
            case null, default -> 1;
        };
    }

    Expression<?> charging(Expression<?> expression) {
        return new Expression<@Nullable Object>() {
            @Override
            public @Nullable Object evaluate(
                    PebbleTemplateImpl self, EvaluationContextImpl context) {
                Object value = expression.evaluate(self, context);
                charge(value);
                return value;
            }

            @Override
            public int getLineNumber() {
                return expression.getLineNumber();
            }

            @Override
            public void accept(NodeVisitor visitor) {
                expression.accept(visitor);
            }
        };
    }

    /// Charges the operands. The right side of a filter or test is not a value.
    BinaryOperator charging(BinaryOperator operator) {
        if (operator.getType() != BinaryOperatorType.NORMAL) {
            return operator;
        }
        return new BinaryOperatorImpl(
                operator.getSymbol(),
                operator.getPrecedence(),
                () ->
                        new BinaryExpression<@Nullable Object>() {
                            @Override
                            public @Nullable Object evaluate(
                                    PebbleTemplateImpl self, EvaluationContextImpl context) {
                                BinaryExpression<?> operation = operator.createInstance();
                                operation.setLeft(charging(getLeftExpression()));
                                operation.setRight(charging(getRightExpression()));
                                operation.setLineNumber(getLineNumber());
                                return operation.evaluate(self, context);
                            }
                        },
                operator.getType(),
                operator.getAssociativity());
    }

    Filter charging(String name, Filter filter) {
        return new Filter() {
            @Override
            public @Nullable List<String> getArgumentNames() {
                return filter.getArgumentNames();
            }

            @Override
            public @Nullable Object apply(
                    @Nullable Object input,
                    Map<String, Object> arguments,
                    PebbleTemplate self,
                    EvaluationContext context,
                    int line) {
                charge(input);
                charge(arguments.values());
                requireBoundedResult(name, input, arguments);
                Object result = filter.apply(input, arguments, self, context, line);
                charge(result);
                return result;
            }
        };
    }

    /// These filters multiply sizes, so they could exhaust the memory before their result is charged.
    private static void requireBoundedResult(
            String filter, @Nullable Object input, Map<String, Object> arguments) {
        long size = size(input, MAX_SIZE);
        boolean large =
                switch (filter) {
                    case "join", "format" ->
                            size * size(arguments.values(), MAX_SIZE) > MAX_TOTAL_SIZE
                                    || (input instanceof String format
                                            && WIDE_FIELD.matcher(format).find());
                    case "replace" ->
                            arguments.get("replace_pairs") instanceof Map<?, ?> pairs
                                    && growsTooLarge(String.valueOf(input), pairs);
                    default -> false;
                };
        if (large) {
            throw tooLarge();
        }
    }

    private static boolean growsTooLarge(String input, Map<?, ?> pairs) {
        String text = input;
        for (Map.Entry<?, ?> pair : pairs.entrySet()) {
            String from = String.valueOf(pair.getKey());
            String to = String.valueOf(pair.getValue());
            long count =
                    from.isEmpty()
                            ? text.length() + 1
                            : (text.length() - text.replace(from, "").length()) / from.length();
            if (text.length() + count * (to.length() - from.length()) > MAX_SIZE) {
                return true;
            }
            text = text.replace(from, to);
        }
        return false;
    }
}
