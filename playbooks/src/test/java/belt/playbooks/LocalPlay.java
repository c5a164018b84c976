package belt.playbooks;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.StopRequest;
import belt.playbooks.parse.Playbook;
import belt.playbooks.run.PlayRunner;
import belt.playbooks.task.TaskEvent;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/// Runs tasks on this machine, in the way of `delegate_to: localhost`: their scripts meet real programs.
///
/// @param folder the playbook's folder, in tasks the variable `d`
/// @param vars other variables
record LocalPlay(Path folder, Map<String, String> vars) {
    /// @param tasks a list of them in YAML
    /// @return one line for each that ran: its name, its outcome, and unless it changed something what it said
    List<String> run(String tasks) throws InterruptedException {
        Queue<TaskEvent> events = new ConcurrentLinkedQueue<>();
        var book = new StringBuilder("- hosts: all\n  gather_facts: no\n  vars:\n");
        book.append("    d: '").append(folder).append("'\n");
        vars.forEach((name, value) ->
                book.append("    ").append(name).append(": '").append(value).append("'\n"));
        book.append("  tasks:\n  - delegate_to: localhost\n    block:\n").append(tasks.indent(6));
        PlayRunner.run(
                Playbook.parse("site.yml", book.toString(), folder),
                List.of(new FakeNode("web1", "root")),
                new PlayRunner.Options(false, Map.of(), 1, StopRequest.NEVER),
                events::add);
        return events.stream()
                .map(event ->
                        event.task()
                                + ": "
                                + event.outcome()
                                + (event.outcome() == TaskEvent.Outcome.CHANGED
                                        ? ""
                                        : " " + String.join(" · ", event.lines())))
                .map(String::strip)
                .toList();
    }

    /// Runs a script in the folder.
    void sh(String script) throws Exception {
        Process process =
                new ProcessBuilder("/bin/sh", "-ec", script)
                        .directory(folder.toFile())
                        .inheritIO()
                        .start();
        assertThat(process.waitFor()).as(script).isZero();
    }
}
