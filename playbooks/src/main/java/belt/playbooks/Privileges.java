package belt.playbooks;

import belt.playbooks.jinja.JinjaTemplate;
import belt.playbooks.jinja.Scope;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// Decides as whom a task runs, and refuses what that account cannot do.
final class Privileges {
    private Privileges() {}

    static Actor actor(Task task, HostState host, NodeConnection node, Scope scope) {
        Inherited.Privileges wanted = task.inherited().privileges();
        String login = node.target().user();
        Optional<String> user =
                wanted.become()
                        ? wanted.user()
                                .map(text -> String.valueOf(host.fill(text, scope)))
                                .filter(name -> !name.equals("root"))
                        : Optional.empty();
        ModuleKind module = task.module();
        boolean root = wanted.become() || node.target().isRoot();
        if (!root && !module.harmless() && !(node instanceof LocalNode)) {
            throw task.place()
                    .wrong(
                            PlaybookProblem.FORM,
                            module.word() + " changes the system: the task needs become: yes");
        }
        if (user.isPresent() && !module.harmless()) {
            throw task.place()
                    .wrong(
                            PlaybookProblem.NOT_SUPPORTED,
                            module.word()
                                    + " as "
                                    + user.get()
                                    + " is not supported by belt: it changes the system, run it as root");
        }
        Map<String, String> environment = environment(task, host, scope);
        return user.filter(name -> name.equals(login)).isPresent()
                ? new Actor(false, Optional.empty(), environment)
                : new Actor(root, user, environment);
    }

    private static Map<String, String> environment(Task task, HostState host, Scope scope) {
        Map<String, String> environment = new LinkedHashMap<>();
        for (Object written : task.inherited().environment()) {
            if (!(host.fill(written, scope) instanceof Map<?, ?> values)) {
                throw task.place()
                        .wrong(PlaybookProblem.FORM, "environment is no mapping: " + written);
            }
            values.forEach((name, value) -> {
                if (!String.valueOf(name).matches("[A-Za-z_][A-Za-z0-9_]*")) {
                    throw task.place()
                            .wrong(
                                    PlaybookProblem.FORM,
                                    "environment has '" + name + "', which is no variable's name");
                }
                environment.put(String.valueOf(name), JinjaTemplate.text(value));
            });
        }
        return environment;
    }
}
