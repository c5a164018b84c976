package belt.playbooks.run;

import belt.playbooks.jinja.Scope;
import belt.playbooks.parse.Playbook;
import belt.playbooks.parse.RoleParser;
import belt.playbooks.parse.TaskListParser;
import belt.playbooks.task.Inherited;
import belt.playbooks.task.Keywords;
import belt.playbooks.task.ModuleKind;
import belt.playbooks.task.Task;
import belt.playbooks.yaml.Mistakes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// What a node includes.
///
/// @param name the file or the role
/// @param files those of a role that are read instead of `main`, by their kind
/// @param vars of the include, with the loop's item, rendered
record Included(String name, Map<String, String> files, Map<String, @Nullable Object> vars) {
    /// @throws JinjaException if a name cannot be rendered
    static Included of(Task task, HostState host, Scope scope, Map<String, @Nullable Object> vars) {
        String key = task.module() == ModuleKind.INCLUDE_ROLE ? "name" : ModuleKind.FREE_TEXT;
        Object written = task.arguments().getOrDefault(key, task.arguments().get("file"));
        Map<String, String> files = new HashMap<>();
        for (String kind : RoleParser.FROM) {
            Object file = host.fill(task.arguments().get(kind + "_from"), scope);
            if (file != null && !HostState.OMIT.equals(file)) {
                files.put(kind, file.toString());
            }
        }
        return new Included(String.valueOf(host.fill(written, scope)), files, vars);
    }

    /// The variables that an include has of its own, as written.
    static Map<String, @Nullable Object> ownVars(Task task) {
        Map<String, @Nullable Object> own = new HashMap<>(task.inherited().vars());
        own.entrySet()
                .removeIf(each ->
                        Objects.equals(task.around().vars().get(each.getKey()), each.getValue()));
        return own;
    }

    /// Whether the play's later tasks see the variables of the role.
    static boolean isPublic(Task task) {
        return Keywords.truth(task.arguments().get("public")).orElse(false);
    }

    /// @param mistakes receives those of single tasks
    /// @throws BeltException.InvalidInput if it is not there or cannot be read at all
    RoleParser.Loaded read(Task task, Playbook.Play play, Mistakes mistakes) {
        var lists = new TaskListParser(play.context(), mistakes);
        Inherited inside = task.around().with(vars);
        return task.module() == ModuleKind.INCLUDE_TASKS
                ? new RoleParser.Loaded(
                        List.of(),
                        lists.file(inRole(task).orElse(name), inside, task.place()),
                        List.of())
                : lists.roles()
                        .load(
                                new RoleParser.Use(name, files, Map.of(), Map.of()),
                                inside,
                                task.place());
    }

    /// Unlike an import, an include looks into its role's "tasks" before it looks beside itself.
    private Optional<String> inRole(Task task) {
        return task.inherited()
                .role()
                .map(role -> role.folder().resolve("tasks").resolve(name).toAbsolutePath())
                .filter(Files::isRegularFile)
                .map(Path::toString);
    }
}
