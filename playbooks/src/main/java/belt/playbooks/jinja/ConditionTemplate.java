package belt.playbooks.jinja;

import belt.playbooks.PlaybookProblem;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A condition with templates in it, `'{{ item }}' in names`: Ansible renders them and evaluates the text. What they give
/// may come from a node, so it must not be able to call anything.
final class ConditionTemplate {
    private static final Pattern PART = Pattern.compile("\\{\\{.*?}}", Pattern.DOTALL);
    private static final Pattern HARMLESS = Pattern.compile("[\\w .,:/@=<>!+-]*");

    private ConditionTemplate() {}

    static @Nullable Object value(String condition, Scope scope) {
        Object whole = JinjaTemplate.ofText(condition.strip()).value(scope);
        if (!(whole instanceof String text)) {
            return whole;
        }
        List<String> parts =
                condition.contains("{%")
                        ? List.of(text)
                        : PART.matcher(condition)
                                .results()
                                .map(part -> JinjaTemplate.ofText(part.group()).render(scope))
                                .toList();
        if (!parts.stream().allMatch(HARMLESS.asMatchPredicate())) {
            throw new JinjaException(
                    PlaybookProblem.NOT_SUPPORTED,
                    0,
                    "a template in a condition gives quotes, brackets or other signs, which is not supported by belt: leave the {{ }} out");
        }
        return text.isBlank() ? false : JinjaTemplate.evaluate(text, scope);
    }
}
