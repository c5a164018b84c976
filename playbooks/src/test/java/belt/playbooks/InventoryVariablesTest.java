package belt.playbooks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.BeltException;
import belt.core.StopRequest;
import belt.playbooks.inventory.InventoryFile;
import belt.playbooks.parse.Playbook;
import belt.playbooks.run.PlayRunner;
import belt.playbooks.task.TaskEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InventoryVariablesTest {
    @TempDir Path folder;

    private List<String> messages(String tasks) throws IOException, InterruptedException {
        Path inventory =
                Files.writeString(
                        folder.resolve("hosts.ini"),
                        "[web]\nweb1\nweb2 ansible_host=10.0.0.2 region=us site='{{ region }}-2'\n");
        Path playbook =
                Files.writeString(
                        folder.resolve("site.yml"), "- hosts: web\n  tasks:\n" + tasks.indent(4));
        var events = new ArrayList<TaskEvent>();
        PlayRunner.run(
                Playbook.read(playbook),
                List.of(new FakeNode("web1", "root")),
                new PlayRunner.Options(
                        false,
                        false,
                        Map.of(),
                        Set.of(),
                        Set.of(),
                        InventoryFile.read(inventory),
                        Map.of(),
                        1,
                        StopRequest.NEVER,
                        _ -> true),
                events::add);
        return events.stream().flatMap(event -> event.lines().stream()).toList();
    }

    @Test
    void machinesThatWereNotChosenAreKnown() throws Exception {
        assertThat(
                        messages(
                                """
                                - debug: msg="{{ groups['web'] | join(',') }}"
                                - debug: msg="{{ hostvars['web2'].ansible_host }} {{ hostvars.web2.site }}"
                                """))
                .containsExactly("web1,web2", "10.0.0.2 us-2");
    }

    @Test
    void aConditionMayBeAWordOfYaml() throws Exception {
        assertThat(
                        messages(
                                """
                                - debug: {msg: zero}
                                  failed_when: no
                                - debug: {msg: one}
                                  when: yes
                                - debug: {msg: two}
                                  when: off
                                """))
                .contains("one")
                .doesNotContain("two");
    }

    @Test
    void factsAreAMappingToo() throws Exception {
        assertThat(messages("- debug: msg=\"{{ ansible_facts.os_family }}\""))
                .containsExactly("Debian");
    }

    @Test
    void namesTheLineOfATemplateWithoutQuotes() {
        assertThatThrownBy(() -> messages("- debug:\n    msg: {{ inventory_hostname }}\n"))
                .isInstanceOf(BeltException.InvalidInput.class)
                .hasMessageEndingWith("site.yml:4:14: put quotes around {{ … }}");
    }
}
