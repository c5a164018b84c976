package belt.playbooks.jinja;

import belt.core.json.JsonReader;
import java.util.Map;
import java.util.Objects;

/// Reads a rendered text as data, as Ansible does: a list or a dictionary in Python's or JSON's form, `True`, `False`.
/// Only literals count, so nothing in the text is evaluated.
public final class PythonLiteral {
    private PythonLiteral() {}

    /// The text itself if it is none of these.
    public static Object of(String text) {
        if (text.equals("True") || text.equals("False")) {
            return text.equals("True");
        }
        if (!text.startsWith("[") && !text.startsWith("{")) {
            return text;
        }
        try {
            return Objects.requireNonNullElse(JsonReader.parse(text), text);
        } catch (JsonReader.Malformed _) {
            return python(text);
        }
    }

    private static Object python(String text) {
        try {
            Expr expr = ExprParser.parse(text, 0);
            var scope = new Scope(Map.of(), (value, _) -> value);
            scope.set("null", null);
            return isLiteral(expr)
                    ? Objects.requireNonNullElse(new Evaluator(scope).value(expr), text)
                    : text;
        } catch (JinjaException _) {
            return text;
        }
    }

    private static boolean isLiteral(Expr expr) {
        return switch (expr) {
            case Expr.Literal _ -> true;
            case Expr.Name(var _, String name) -> name.equals("null");
            case Expr.Negative(var _, Expr of) -> of instanceof Expr.Literal;
            case Expr.ListOf(var _, var items) -> items.stream().allMatch(PythonLiteral::isLiteral);
            case Expr.DictOf(var _, var entries) ->
                    entries.stream()
                            .allMatch(
                                    each -> isLiteral(each.getKey()) && isLiteral(each.getValue()));
            default -> false;
        };
    }
}
