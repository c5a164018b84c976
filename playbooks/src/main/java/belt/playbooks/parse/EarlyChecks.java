package belt.playbooks.parse;

import belt.core.BeltException;
import belt.core.yaml.Place;
import belt.playbooks.jinja.JinjaException;
import belt.playbooks.jinja.JinjaTemplate;
import belt.playbooks.module.control.ControlModules;
import belt.playbooks.module.file.FetchModules;
import belt.playbooks.task.Arguments;
import belt.playbooks.task.Inherited;
import belt.playbooks.task.SearchPath;
import belt.playbooks.task.Task;
import belt.playbooks.yaml.Mistakes;
import belt.playbooks.yaml.UnknownFacts;
import belt.playbooks.yaml.Vault;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/// Refuses while reading what a task would refuse when it runs. Only for tasks without `when`: others may never run.
public final class EarlyChecks {
    private EarlyChecks() {}

    /// @param literals those of its arguments that are no templates
    static void check(Task task, Arguments literals) {
        if (!task.inherited().when().isEmpty()) {
            return;
        }
        Inherited.Privileges privileges = task.inherited().privileges();
        Optional<String> user =
                privileges
                        .user()
                        .filter(name -> privileges.become() && !name.matches("root|.*\\{.*"));
        if (user.isPresent() && !task.module().harmless()) {
            throw task.needsRoot(user.get());
        }
        files(task, literals);
    }

    /// Checks the template or archive that a task names, and that a pause has a time.
    ///
    /// @param literals those of its arguments that are known
    public static void files(Task task, Arguments literals) {
        switch (task.module()) {
            case TEMPLATE ->
                    literals.find("src")
                            .flatMap(name -> SearchPath.of(task).find("templates", name))
                            .ifPresent(EarlyChecks::template);
            case UNARCHIVE ->
                    literals.find("src").ifPresent(src -> FetchModules.requireTar(task, src));
            case PAUSE -> {
                if (literals.values().keySet().containsAll(task.arguments().keySet())) {
                    ControlModules.pause(literals);
                }
            }
            default -> {}
        }
    }

    private static void template(Path file) {
        String text;
        try {
            text = Vault.read(file);
        } catch (IOException | BeltException _) {
            return; // the task reports it, if it still cannot be read then
        }
        try {
            JinjaTemplate.ofFile(text);
            UnknownFacts.checkTemplate(file.toString(), text);
        } catch (JinjaException e) {
            var mistakes = new Mistakes();
            mistakes.add(placed(file, text, e));
            for (Throwable other : e.getSuppressed()) {
                if (other instanceof JinjaException wrong) {
                    mistakes.add(placed(file, text, wrong));
                }
            }
            mistakes.raise();
        }
    }

    private static BeltException placed(Path file, String text, JinjaException e) {
        String before = text.substring(0, Math.clamp(e.offset(), 0, text.length()));
        int line = (int) before.chars().filter(c -> c == '\n').count() + 1;
        return new Place(file.toString(), line, before.length() - before.lastIndexOf('\n'))
                .wrong(e.problem(), String.valueOf(e.getMessage()));
    }
}
