package belt.playbooks.task;

import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A role as one place of a playbook uses it.
///
/// @param name as the playbook names it
/// @param folder with `tasks`, `handlers`, `defaults`, `vars`, `files`, `templates` and `meta`
/// @param defaults its variables that lose against all others, with those of the roles that it depends on
/// @param vars its other variables
/// @param params the values that the playbook gives it beside its name, which win over results
public record Role(
        String name,
        Path folder,
        Map<String, @Nullable Object> defaults,
        Map<String, @Nullable Object> vars,
        Map<String, @Nullable Object> params) {}
