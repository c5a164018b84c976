package belt.playbooks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.BeltException;
import belt.playbooks.parse.Playbook;
import belt.playbooks.task.Task;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlaybookParserTest {
    private static Playbook parse(String text) {
        return Playbook.parse("site.yml", text, Path.of("/"));
    }

    private static Task task(String yaml) {
        String indented = yaml.indent(6).stripTrailing().substring(6);
        return parse("- hosts: all\n  tasks:\n    - " + indented + "\n")
                .plays()
                .getFirst()
                .tasks()
                .getFirst();
    }

    @Test
    void knowsThePlaysThatMatchNoNode() {
        Playbook playbook =
                parse(
                        "- hosts: all\n  tasks: []\n- hosts: wbe[1:2]\n  tasks: []\n- hosts: db\n  tasks: []\n");
        assertThat(playbook.unmatched(List.of("web1", "db"))).containsExactly("wbe[1:2]");
        assertThat(playbook.unmatched(List.of())).containsExactly("all", "wbe[1:2]", "db");
    }

    /// Those in `examples`, and those that are compared with Ansible.
    @Test
    void readsThePlaybooksOfTheRepository() throws IOException {
        for (Path folder :
                List.of(
                        Path.of("../examples/playbooks"),
                        Path.of("../dev/bench/playbooks/cases"))) {
            try (Stream<Path> files = Files.list(folder)) {
                List<Path> playbooks =
                        files.filter(file -> file.toString().matches(".*\\.ya?ml"))
                                .filter(file -> !file.endsWith("variables.yml"))
                                .toList();
                assertThat(playbooks).hasSizeGreaterThan(6);
                for (Path file : playbooks) {
                    assertThat(Playbook.read(file).tasks()).as(file.toString()).isNotEmpty();
                }
            }
        }
    }

    @Test
    void tellsOfAllLevelsAtOnce() {
        String text =
                """
                - hosts: all
                  order: sorted
                  port: 22
                  strategy: free
                  vars: {key: !unsafe abc}
                  tasks:
                    - command: "{{ a | nope }} {{ ansible_lvm.vgs }}"
                      timeout: 1
                      when: b | neither
                    - debug: {msg: "{{ ansible_devices | default({}) }}"}
                """;
        assertThatThrownBy(() -> parse(text))
                .isInstanceOfSatisfying(
                        BeltException.InvalidInput.class,
                        e ->
                                assertThat(
                                                (e.getMessage() + "\n" + e.detail().orElseThrow())
                                                        .lines())
                                        .extracting(line -> line.replaceFirst("^\\S+ ", ""))
                                        .containsExactlyInAnyOrder(
                                                "the tag !unsafe is not supported by belt",
                                                "the fact ansible_lvm is not supported by belt",
                                                "order of a play is not supported by belt",
                                                "port of a play is not supported by belt",
                                                "the strategy free is not supported by belt",
                                                "timeout of a task is not supported by belt",
                                                "the filter 'nope' is not supported by belt",
                                                "the filter 'neither' is not supported by belt"));
    }

    @Test
    void readsArgumentsOfOneLine() {
        assertThat(task("copy: src=a.conf dest='/etc/a b' mode=0644").arguments())
                .isEqualTo(Map.of("src", "a.conf", "dest", "/etc/a b", "mode", "0644"));
        assertThat(task("copy: src={{ a | default('x y') }} dest=/etc/{{ b }}.conf").arguments())
                .isEqualTo(Map.of("src", "{{ a | default('x y') }}", "dest", "/etc/{{ b }}.conf"));
    }

    @Test
    void takesOptionsOutOfACommand() {
        assertThat(task("shell: make x=1 >log creates='/srv/a b' chdir={{ d }}").arguments())
                .isEqualTo(
                        Map.of("cmd", "make x=1 >log", "creates", "/srv/a b", "chdir", "{{ d }}"));
        assertThat(task("command: echo 'a creates=b'").arguments())
                .isEqualTo(Map.of("cmd", "echo 'a creates=b'"));
    }

    @Test
    void readsHandlersAndFilesOfVariables(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("vars.yml"), "port: 8080\n");
        Playbook.Play play =
                Playbook.parse(
                                "site.yml",
                                """
                                - hosts: all
                                  vars: {port: 80, name: web}
                                  vars_files: [vars.yml]
                                  tasks:
                                    - command: x
                                      notify: [restart, all of them]
                                  handlers:
                                    - {name: restart, command: y}
                                    - {name: reload, listen: all of them, command: z}
                                """,
                                folder)
                        .plays()
                        .getFirst();
        assertThat(play.vars()).isEqualTo(Map.of("port", 8080L, "name", "web"));
        assertThat(play.handlers().all())
                .extracting(Task::name)
                .containsExactly("restart", "reload");
    }

    @Test
    void readsAWholePlay() {
        Playbook playbook =
                parse(
                        """
                        - name: web servers
                          hosts: web[1:3]
                          become: yes
                          gather_facts: no
                          vars:
                            port: 80
                            modes: [a, "b"]
                          tasks:
                            - name: install
                              apt: {name: [nginx, curl], state: present}
                              when:
                                - port == 80
                                - ansible_os_family == "Debian"
                              register: apt_result
                            - ansible.builtin.command: echo {{ item }}
                              args:
                                creates: /tmp/x
                              loop: "{{ modes }}"
                              changed_when: false
                        """);

        Playbook.Play play = playbook.plays().getFirst();
        assertThat(play.hosts().text()).isEqualTo("web[1:3]");
        assertThat(play.gatherFacts()).isFalse();
        assertThat(play.vars()).isEqualTo(Map.of("port", 80L, "modes", List.of("a", "b")));
        Task install = play.tasks().getFirst();
        assertThat(install.inherited().when()).hasSize(2);
        assertThat(install.control().register()).hasValue("apt_result");
        assertThat(install.inherited().privileges().become()).isTrue();
        assertThat(install.arguments()).containsEntry("name", List.of("nginx", "curl"));
        Task echo = play.tasks().getLast();
        assertThat(echo.arguments())
                .isEqualTo(Map.of("cmd", "echo {{ item }}", "creates", "/tmp/x"));
        assertThat(playbook.tasks())
                .extracting(each -> each.play() + ": " + each.task())
                .containsExactly("web servers: install", "web servers: command");
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = " => ",
            quoteCharacter = '`',
            value = {
                "yes => true",
                "No => false",
                "on => true",
                "0644 => 420",
                "12 => 12",
                "1.5 => 1.5",
                "'yes' => yes",
                "a b => a b",
                "0 => 0",
                "v1.2.3 => v1.2.3",
                "10.0.0.1 => 10.0.0.1"
            })
    void readsPlainWordsAsAnsibleDoes(String yaml, String value) {
        Playbook.Play play =
                parse("- hosts: all\n  vars:\n    x: " + yaml + "\n").plays().getFirst();

        assertThat(String.valueOf(play.vars().get("x"))).isEqualTo(value);
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = " => ",
            quoteCharacter = '`',
            value = {
                "copi: {dest: /x} => site.yml:3:7: belt has no module copi; did you mean copy?",
                "copy: {dst: /x} => site.yml:3:14: copy has no argument dst; did you mean dest?",
                "copy: {src: x} => site.yml:3:7: copy needs dest",
                "copy: {dest: /x, mode: 644} => site.yml:3:30: mode 644 without quotes would be a decimal number: write '0644'",
                "command: x warn=no => site.yml:3:16: command has no argument warn in belt",
                "copy: dest=/x y => site.yml:3:13: copy: 'y' is not a key=value argument",
                "copy: dest='/x => site.yml:3:13: copy has an unclosed quote",
                "{copy: {dest: /x}, file: {path: /x}} => site.yml:3:26: the task calls two modules: copy and file",
                "{name: lonely} => site.yml:3:7: the task calls no module",
                "{command: x, notify: y} => site.yml:3:7: the play has no handler 'y'",
                "{command: x, timeout: 5} => site.yml:3:20: timeout of a task is not supported by belt",
                "{block: x} => site.yml:3:15: block must be a list",
                "{block: [], loop: [a]} => site.yml:3:19: loop of a block is not supported by belt",
                "{import_tasks: none.yml} => site.yml:3:8: there is no file none.yml in /",
                "{import_tasks: a.yml, loop: [a]} => site.yml:3:29: loop of an import is not supported by belt",
                "{meta: refresh_inventory} => site.yml:3:8: meta: refresh_inventory is not supported by belt; supported values: flush_handlers, end_host, end_play, reset_connection, noop",
                "{command: x, become_method: su} => site.yml:3:20: become_method su is not supported by belt",
                "{command: x, wen: y} => site.yml:3:20: unknown key wen in a task; did you mean when?",
                "{command: x, when: '{{ y | nope }}'} => site.yml:3:26: the filter 'nope' is not supported by belt",
                "{command: x, when: a ==} => site.yml:3:26: unexpected end of expression",
                "{command: 'echo {{ x | upper( }}'} => site.yml:3:8: unexpected end of expression",
                "{command: 'echo {{ x | defualt(1) }}'} => site.yml:3:8: the filter 'defualt' (did you mean default?) is not supported by belt",
                "{command: x, when: a is defned} => site.yml:3:26: the test 'defned' (did you mean defined?) is not supported by belt",
                "{command: x, loop: 3} => site.yml:3:26: loop must be a list or an expression",
                "{command: x, with_dict: [a]} => site.yml:3:31: with_dict must be a mapping or an expression",
                "{command: x, loop: [a], with_items: [a]} => site.yml:3:31: loop and with_items are mutually exclusive",
                "{command: 'echo {{ lookup(\"hashi_vault\", 1) }}'} => site.yml:3:8: the lookup 'hashi_vault' is not supported by belt",
                "local_action: {src: x} => site.yml:3:7: local_action must be a module name followed by its arguments",
                "{command: x, become: perhaps} => site.yml:3:28: become must be yes or no",
                "{copy: {dest: /x, content: !unsafe abc}} => site.yml:3:34: the tag !unsafe is not supported by belt",
                "{sysctl: {name: a.b, value: 1:30}} => site.yml:3:35: 1:30 means different things to YAML 1.1 and 1.2: write it in quotes",
                "{command: x, command: y} => site.yml:3:20: duplicate key \"command\""
            })
    void namesThePlaceOfWhatIsWrong(String yaml, String message) {
        assertThatThrownBy(() -> task(yaml))
                .isInstanceOf(BeltException.InvalidInput.class)
                .hasMessage(message);
    }

    @Test
    void tellsAllMistakes() {
        assertThatThrownBy(() ->
                        parse(
                                """
                                - hosts: all
                                  gather_fact: no
                                  tasks:
                                    - copy: {dst: /x}
                                    - command: echo {{ a | uper }}
                                      notify: nobody
                                    - block:
                                        - {file: {path: /x, state: gone}}
                                    - debug: {msg: good}
                                - {tasks: []}
                                """))
                .isInstanceOfSatisfying(
                        BeltException.InvalidInput.class,
                        e ->
                                assertThat(e.getMessage() + "\n" + e.detail().orElseThrow())
                                        .isEqualTo(
                                                """
                                                site.yml:2:3: unknown key gather_fact in a play; did you mean gather_facts?
                                                site.yml:4:14: copy has no argument dst; did you mean dest?
                                                site.yml:5:7: the filter 'uper' (did you mean upper?) is not supported by belt
                                                site.yml:8:11: file with state gone is not supported by belt; supported values: file, directory, absent, link, touch
                                                site.yml:10:3: the play has no hosts\
                                                """));
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = " => ",
            quoteCharacter = '`',
            value = {
                "hosts: all => site.yml:1:1: a playbook must be a list of plays, each starting with '-'",
                "- tasks: [] => site.yml:1:3: the play has no hosts",
                "- {hosts: []} => site.yml:1:11: hosts is empty, which specifies no nodes",
                "- {hosts: ' , '} => site.yml:1:11: hosts is empty, which specifies no nodes",
                "- hosts: => site.yml:1:9: hosts is empty, which specifies no nodes",
                "- {hosts: null} => site.yml:1:11: hosts is empty, which specifies no nodes",
                "- {hosts: all, roles: [none]} => site.yml:1:24: role none not found in /roles",
                "- {hosts: all, strategy: free} => site.yml:1:16: the strategy free is not supported by belt",
                "- {hosts: all, serial: some} => site.yml:1:16: serial is 'some', expected a number or a percentage",
                "- {hosts: 'web[1'} => site.yml:1:11: hosts: 'web[1' is not a node pattern: '[' is never closed",
                "- {hosts: all, vars_files: [none.yml]} => site.yml:1:29: the file /none.yml cannot be read: no such file",
                "- {hosts: all, task: []} => site.yml:1:16: unknown key task in a play; did you mean tasks?",
                "- {hosts: all, tasks: x} => site.yml:1:23: tasks must be a list",
                "- {hosts: [all, => site.yml:1:16: expected the node content, but found '<stream end>'"
            })
    void namesThePlaceInAPlay(String yaml, String message) {
        assertThatThrownBy(() -> parse(yaml))
                .isInstanceOf(BeltException.InvalidInput.class)
                .hasMessage(message);
    }
}
