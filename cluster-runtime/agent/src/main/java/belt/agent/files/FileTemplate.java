package belt.agent.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import belt.agent.problem.AgentProblem;
import belt.agent.task.TaskTemplate;
import belt.agent.task.TaskWork;
import belt.core.BeltException;
import belt.core.Bytes;
import belt.model.FileReference;
import belt.model.SecretReferences;
import belt.model.SecretValues;
import belt.model.TemplateField;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;

/// Fills in the content of a secret or config for one task (swarm-semantics §1.5): the fields of {@link TaskTemplate},
/// `{{secret "target"}}`, `{{config "target"}}` and `{{env "NAME"}}`. Everything else is kept byte for byte.
///
/// @param work the task
/// @param contents the content of its secrets and configs, by id
record FileTemplate(TaskWork work, Map<String, Bytes> contents, SecretValues stored) {
    Bytes fill(FileReference file, Bytes content) {
        // one character per byte: the content may be binary
        Matcher action = TemplateField.ACTION.matcher(new String(content.toArray(), ISO_8859_1));
        var filled = new StringBuilder();
        while (action.find()) {
            String expression = new String(action.group(1).getBytes(ISO_8859_1), UTF_8);
            String value =
                    find(expression)
                            .orElseThrow(() ->
                                    new BeltException.InvalidInput(
                                            AgentProblem.TEMPLATE,
                                            // never include the text: it may be a secret
                                            "the template of "
                                                    + file.name()
                                                    + " refers to a secret, config or field that service "
                                                    + work.spec().name()
                                                    + " does not have"));
            action.appendReplacement(filled, Matcher.quoteReplacement(value));
        }
        return Bytes.of(action.appendTail(filled).toString().getBytes(ISO_8859_1));
    }

    private Optional<String> find(String expression) {
        Matcher function = TemplateField.FUNCTION.matcher(expression);
        if (!function.matches()) {
            return new TaskTemplate(work).find(expression).map(FileTemplate::bytewise);
        }
        var container = work.spec().task().container();
        String argument = function.group(2);
        return switch (function.group(1)) {
            case "secret" -> content(container.secrets(), argument);
            case "config" -> content(container.configs(), argument);
            default -> variable(container.env(), argument);
        };
    }

    private Optional<String> content(List<FileReference> references, String target) {
        return references.stream()
                .filter(each -> each.target().equals(target))
                .findFirst()
                .map(each -> contents.getOrDefault(each.id(), Bytes.empty()))
                .map(found -> new String(found.toArray(), ISO_8859_1));
    }

    /// An unset variable is empty, as in Go.
    private Optional<String> variable(List<String> environment, String name) {
        String value =
                environment.stream()
                        .filter(each -> each.startsWith(name + "="))
                        .reduce((_, last) -> last)
                        .map(each -> each.substring(name.length() + 1))
                        .orElse("");
        return Optional.of(
                bytewise(
                        SecretReferences.resolve(
                                new TaskTemplate(work).fill(value), stored::require)));
    }

    private static String bytewise(String text) {
        return new String(text.getBytes(UTF_8), ISO_8859_1);
    }
}
