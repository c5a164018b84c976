package belt.playbooks;

import belt.core.Nearest;
import belt.playbooks.jinja.Scope;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/// Finds the node on which a task runs: its own, or the one that `delegate_to` names.
///
/// @param hosts all nodes of the run, by name
record Delegation(Map<String, HostState> hosts) {
    NodeConnection node(Task task, HostState host, Scope scope) {
        Optional<String> wanted =
                task.inherited().delegateTo().map(text -> String.valueOf(host.fill(text, scope)));
        Path folder = task.inherited().playbookFolder();
        if (wanted.isEmpty() || wanted.get().equals(HostState.OMIT)) {
            return host.connection() instanceof LocalNode
                    ? host.operatorsMachine(folder)
                    : host.connection();
        }
        HostState other = hosts.get(wanted.get());
        if (other != null) {
            return other.connection();
        }
        if (HostPattern.OPERATOR.contains(wanted.get())) {
            return host.operatorsMachine(folder);
        }
        String hint = Nearest.hint(wanted.get(), hosts.keySet());
        throw task.place()
                .wrong(
                        PlaybookProblem.FORM,
                        "delegate_to names "
                                + wanted.get()
                                + ", which is not among the chosen nodes"
                                + (hint.isEmpty() ? "" : "; " + hint));
    }
}
