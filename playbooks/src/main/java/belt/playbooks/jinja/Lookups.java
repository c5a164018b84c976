package belt.playbooks.jinja;

import belt.core.Nearest;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// What `lookup` and `query` find, mostly on the operator's machine.
@FunctionalInterface
public interface Lookups {
    /// The kinds that there are.
    Set<String> KINDS =
            Set.of(
                    "file",
                    "fileglob",
                    "first_found",
                    "template",
                    "env",
                    "pipe",
                    "password",
                    "vars",
                    "varnames",
                    "items",
                    "list",
                    "dict",
                    "sequence",
                    "nested",
                    "cartesian",
                    "together",
                    "indexed_items",
                    "subelements");

    /// @param kind one of {@link #KINDS}
    /// @param terms what to look up; of each there may be several results
    /// @param options given by name
    /// @param scope the variables at that place
    /// @throws JinjaException if something is not there
    List<@Nullable Object> find(
            String kind,
            List<@Nullable Object> terms,
            Map<String, @Nullable Object> options,
            Scope scope);

    /// The name without Ansible's collection.
    static String plain(String kind) {
        return kind.replaceFirst("^(ansible\\.builtin|community\\.general)\\.", "");
    }

    static void requireKnown(String kind, int offset) {
        if (!KINDS.contains(plain(kind))) {
            String hint = Nearest.hint(kind, KINDS);
            throw JinjaException.unsupported(
                    offset,
                    "the lookup '" + kind + "'" + (hint.isEmpty() ? "" : " (" + hint + ")"));
        }
    }
}
