package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.provision.ssh.TestSshd;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What the operator reads while a playbook runs, on this host as the machines web1 and web2.
class PlayIT {
    @TempDir private Path folder;
    private BeltRun run;
    private TestSshd sshd;

    @BeforeEach
    void begin() throws Exception {
        run = new BeltRun(folder);
        sshd = TestSshd.start(Files.createDirectory(folder.resolve("sshd")));
        for (String name : new String[] {"web1", "web2"}) {
            run.belt(
                    0,
                    "machine",
                    "create",
                    "--driver=generic",
                    "--generic-ip-address=127.0.0.1",
                    "--generic-ssh-port=" + sshd.port(),
                    "--generic-ssh-key=" + sshd.clientKey(),
                    "--bare",
                    name);
        }
        run.belt(0, "ssh", "web1", "true"); // pins the host key, which is reported once
    }

    @AfterEach
    void end() {
        if (sshd != null) {
            sshd.close();
        }
    }

    private void book(String tasks) throws IOException {
        Files.writeString(
                folder.resolve("site.yaml"),
                "- hosts: all\n  gather_facts: no\n  tasks:\n" + tasks.indent(4));
    }

    @Test
    void aSecondRunHasNothingToDo() throws IOException {
        Path page = folder.resolve("page-web1");
        book(
                "- {name: page, copy: {content: hello, dest: \"%s/page-{{ inventory_hostname }}\"}}"
                        .formatted(folder));

        run.belt(0, "play", "site.yaml", "web1", "--check");
        assertThat(run.err).isEqualTo("web1: changed  page\n      write " + page + " (0644)\n");
        assertThat(page).doesNotExist();

        run.belt(0, "play", "site.yaml", "web[1:2]");
        assertThat(run.out)
                .isEqualTo(
                        "NODE\tOK\tCHANGED\tSKIPPED\tFAILED\nweb1\t1\t1\t0\t0\nweb2\t1\t1\t0\t0\n");
        assertThat(page).hasContent("hello");

        run.belt(0, "play", "site.yaml", "web1", "-o", "json");
        assertThat(run.out).contains("\"changed\": 0,", "\"failed\": false");
        assertThat(run.err).isEqualTo("web1: ok  page\nnothing to do\n");
    }

    @Test
    void aTaskIsNotRunWhereNobodyCanBeAsked() throws IOException {
        book("- {name: page, copy: {content: hello, dest: \"" + folder + "/page\"}}");
        run.belt(10, "play", "site.yaml", "web1", "--step", "-y");
        assertThat(run.err).contains("no terminal on which to ask: Run the task 'page'?");
        assertThat(folder.resolve("page")).doesNotExist();
    }

    @Test
    void whoFailedIsSelectedByAWord() throws IOException {
        book(
                "- {name: odd, command: \"test {{ inventory_hostname }} = {{ good }}\"}\n- debug: {msg: then}");

        run.belt(9, "play", "site.yaml", "web[1:2]", "-e", "good=web1");
        assertThat(run.out).contains("web1\t2\t1\t0\t0\nweb2\t0\t0\t0\t1\n");
        assertThat(run.err)
                .contains("web2: failed  odd\n      run test web2 = web1: exit 1\n")
                .contains("task 'odd' failed at " + folder.resolve("site.yaml") + ":4:7");

        run.belt(0, "play", "site.yaml", "@last-failed", "-e", "good=web2");
        assertThat(run.out).contains("web2\t2\t1\t0\t0\n").doesNotContain("web1");
    }

    @Test
    void quotesAroundAValueAreNotPartOfIt() throws IOException {
        book("- debug: {msg: '<{{ a }}> <{{ b }}> <{{ c }}> <{{ d }}>'}");
        run.belt(
                0,
                "play",
                "site.yaml",
                "web1",
                "-e",
                "a='x y'",
                "-e",
                "b=\"it's\" c=f(\"1\")",
                "-e",
                "d=two words");
        assertThat(run.err).contains("<x y> <it's> <f(\"1\")> <two words>");
    }
}
