package belt.playbooks.task;

import belt.core.BeltException;
import belt.core.yaml.Place;
import belt.playbooks.jinja.JinjaException;
import belt.playbooks.jinja.JinjaTemplate;
import belt.playbooks.yaml.Mistakes;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Finds templates and expressions that cannot be parsed, before anything runs.
public final class TemplateCheck {
    private TemplateCheck() {}

    /// Checks every string in a value.
    public static void all(@Nullable Object value, Place place) {
        var mistakes = new Mistakes();
        switch (value) {
            case String text -> run(place, () -> JinjaTemplate.ofText(text));
            case List<?> list -> list.forEach(item -> mistakes.in(() -> all(item, place)));
            case Map<?, ?> map -> map.values().forEach(item -> mistakes.in(() -> all(item, place)));
            case null, default -> {}
        }
        mistakes.raise();
    }

    /// Turns a parser's exception into a failure with its place in the playbook.
    static void run(Place place, Runnable parse) {
        try {
            parse.run();
        } catch (JinjaException e) {
            BeltException first = place.wrong(e.problem(), String.valueOf(e.getMessage()));
            for (Throwable other : e.getSuppressed()) {
                first.addSuppressed(place.wrong(e.problem(), String.valueOf(other.getMessage())));
            }
            throw first;
        }
    }
}
