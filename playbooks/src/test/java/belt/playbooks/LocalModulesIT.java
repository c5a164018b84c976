package belt.playbooks;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.testkit.Needs;
import belt.playbooks.connection.AnsibleFacts;
import belt.playbooks.connection.DetailedFacts;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The modules whose scripts compare and change by themselves, with real programs: git, curl, tar.
class LocalModulesIT {
    @TempDir private Path folder;
    private HttpServer server;

    @BeforeEach
    void serve() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/file",
                exchange -> {
                    byte[] body = "served\n".getBytes(StandardCharsets.UTF_8);
                    exchange.sendResponseHeaders(200, body.length);
                    exchange.getResponseBody().write(body);
                    exchange.close();
                });
        server.createContext(
                "/echo",
                exchange -> {
                    byte[] body = exchange.getRequestBody().readAllBytes();
                    exchange.getResponseHeaders().add("Content-Type", "application/json");
                    exchange.sendResponseHeaders(201, body.length);
                    exchange.getResponseBody().write(body);
                    exchange.close();
                });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private List<String> play(String tasks) throws InterruptedException {
        String url = "http://127.0.0.1:" + server.getAddress().getPort();
        return new LocalPlay(folder, Map.of("url", url)).run(tasks);
    }

    private void sh(String script) throws Exception {
        new LocalPlay(folder, Map.of()).sh(script);
    }

    @Test
    void aCommandGoesOnInTheBackground() throws Exception {
        sh("mkfifo go");
        String asked =
                "- {async_status: {jid: '{{ job.ansible_job_id }}'%s}, environment: {HOME: '{{ d }}'}%s}\n";
        assertThat(
                        play(
                                """
                                - {shell: "read word <go; echo $word; exit 3", args: {chdir: "{{ d }}"}, register: job,
                                   async: 60, poll: 0, environment: {HOME: "{{ d }}"}}
                                """
                                        + asked.formatted("", ", register: r")
                                        + "- {debug: {msg: '{{ r.finished }} {{ r is finished }}'}}\n"
                                        + "- {shell: 'echo on >{{ d }}/go'}\n"
                                        + asked.formatted(
                                                "",
                                                ", register: r, until: r is finished, retries: 600, delay: 0,"
                                                        + " ignore_errors: yes")
                                        + "- {debug: {msg: '{{ r.rc }} {{ r.stdout }}'}}\n"
                                        + asked.formatted(", mode: cleanup", "")
                                        + asked.formatted("", "")))
                .map(line -> line.replaceAll("job \\w+", "job ID"))
                .containsExactly(
                        "shell: CHANGED",
                        "async_status: OK",
                        "debug: OK 0 False",
                        "shell: CHANGED",
                        "async_status: IGNORED the job ID: exit 3 · on",
                        "debug: OK 3 on",
                        "async_status: OK",
                        "async_status: FAILED could not find job ID");
        assertThat(folder.resolve(".belt_async")).isEmptyDirectory();
    }

    @Test
    void gitFollowsABranchATagAndACommit() throws Exception {
        sh(
                """
                git init -q -b main r; cd r
                git config user.name t; git config user.email t@example.org
                echo 1 >f; git add f; git commit -qm 1; git tag v1; echo 2 >f; git commit -qam 2
                """);
        String task = "- {git: {repo: '{{ d }}/r', dest: '{{ d }}/c'%s}, register: r}\n";
        assertThat(play(task.formatted(""))).containsExactly("git: CHANGED");
        assertThat(folder.resolve("c/f")).hasContent("2");
        assertThat(play(task.formatted(""))).containsExactly("git: OK");
        sh("cd r; echo 3 >f; git commit -qam 3");
        assertThat(play(task.formatted(", update: no"))).containsExactly("git: OK");
        assertThat(play(task.formatted(", version: main"))).containsExactly("git: CHANGED");
        assertThat(folder.resolve("c/f")).hasContent("3");
        assertThat(play(task.formatted(", version: v1"))).containsExactly("git: CHANGED");
        assertThat(folder.resolve("c/f")).hasContent("1");
        Files.writeString(folder.resolve("c/f"), "mine");
        assertThat(play(task.formatted("")))
                .first()
                .asString()
                .endsWith("/c has local modifications; force: yes drops them");
        assertThat(play(task.formatted(", force: yes"))).containsExactly("git: CHANGED");
        assertThat(folder.resolve("c/f")).hasContent("3");
    }

    @Test
    void getUrlReplacesWhatDiffers() throws Exception {
        Needs.program("curl", "curl");
        String task = "- get_url: {url: '{{ url }}/file', dest: '{{ d }}/%s'%s}\n";
        assertThat(play(task.formatted("f", ", mode: '0600'"))).containsExactly("get_url: CHANGED");
        assertThat(folder.resolve("f")).hasContent("served");
        assertThat(play(task.formatted("f", ", mode: '0600'"))).containsExactly("get_url: OK");
        assertThat(play(task.formatted("f", ", mode: '0644'"))).containsExactly("get_url: CHANGED");
        assertThat(play(task.formatted("", ""))).containsExactly("get_url: CHANGED");
        assertThat(folder.resolve("file")).hasContent("served");
        assertThat(play(task.formatted("g", ", checksum: 'sha1:abc'")))
                .first()
                .asString()
                .contains("get_url: FAILED", "the checksum of ");
        assertThat(folder.resolve("g")).doesNotExist();
        String local = "- get_url: {url: 'file://{{ d }}/f', dest: '{{ d }}/a copy'}";
        assertThat(play(local)).containsExactly("get_url: CHANGED");
        assertThat(play(local)).containsExactly("get_url: OK");
        assertThat(folder.resolve("a copy")).hasContent("served");
        assertThat(play("- get_url: {url: '{{ url }}/none', dest: '{{ d }}/g'}"))
                .first()
                .asString()
                .contains("404");
    }

    @Test
    void uriJudgesTheAnswer() throws Exception {
        Needs.program("curl", "curl");
        assertThat(
                        play(
                                """
                                - {uri: {url: "{{ url }}/file", return_content: yes}, register: r}
                                - {debug: {msg: "{{ r.status }} {{ r.content | trim }}"}}
                                - uri: {url: "{{ url }}/echo", method: POST, body: {a: [1]}, body_format: json, status_code: [200, 201]}
                                  register: r
                                - {debug: {msg: "{{ r.json.a[0] }}"}}
                                - uri: {url: "{{ url }}/none"}
                                """))
                .startsWith("uri: OK", "debug: OK 200 served", "uri: OK", "debug: OK 1")
                .last()
                .asString()
                .matches("uri: FAILED unexpected status 404 from .*/none");
    }

    @Test
    void passwordsAreInNoProcessList() throws Exception {
        Needs.program("curl", "curl");
        assertThat(
                        play(
                                """
                                - shell: cat /proc/[0-9]*/cmdline >"{{ d }}/seen" 2>/dev/null || true
                                  environment: {PASSWORD: hidden-7}
                                """))
                .containsExactly("shell: CHANGED");
        assertThat(folder.resolve("seen")).content().contains("eval").doesNotContain("hidden-7");
    }

    @Test
    void archivesAreUnpackedWhereTheyDiffer() throws Exception {
        Needs.program("curl", "curl");
        sh("mkdir a out; echo x >a/x; echo y >a/y; tar -czf a.tgz a");
        String task = "- unarchive: {src: a.tgz, dest: '{{ d }}/out'%s}\n";
        assertThat(play(task.formatted(""))).containsExactly("unarchive: CHANGED");
        assertThat(folder.resolve("out/a/y")).hasContent("y");
        assertThat(play(task.formatted(""))).containsExactly("unarchive: OK");
        Files.delete(folder.resolve("out/a/y"));
        assertThat(play(task.formatted(", exclude: [a/y]"))).containsExactly("unarchive: OK");
        assertThat(
                        play(
                                "- unarchive: {src: '{{ d }}/a.tgz', dest: '{{ d }}/out', remote_src: yes}"))
                .containsExactly("unarchive: CHANGED");
        assertThat(play("- unarchive: {src: 'file://{{ d }}/a.tgz', dest: '{{ d }}/out'}"))
                .containsExactly("unarchive: OK");
        assertThat(play(task.formatted(", mode: '0700'"))).containsExactly("unarchive: CHANGED");
        assertThat(play(task.formatted(", mode: '0700'"))).containsExactly("unarchive: OK");
    }

    @Test
    void scriptsRunWithTheirArguments() throws Exception {
        Files.writeString(folder.resolve("s.sh"), "#!/bin/sh\necho \"$2 in $PWD\"\n");
        assertThat(
                        play(
                                """
                                - {script: s.sh a 'b c', args: {chdir: /}, register: r}
                                - {debug: {msg: "{{ r.stdout }}"}}
                                - {script: s.sh, args: {creates: "{{ d }}/s.sh"}}
                                """))
                .containsExactly(
                        "script: CHANGED",
                        "debug: OK b c in /",
                        "script: SKIPPED already done according to creates or removes");
    }

    @Test
    void aCheckCountsACommandThatIsDue() throws Exception {
        String tasks =
                "- {command: 'touch {{ d }}/f', args: {creates: '{{ d }}/f'}, check_mode: yes}\n";
        assertThat(play(tasks + tasks))
                .hasSize(2)
                .allMatch(line -> line.startsWith("command: CHANGED"));
        sh("touch f");
        assertThat(play(tasks)).noneMatch(line -> line.contains("CHANGED"));
    }

    @Test
    void statTellsWhatIsThere() throws Exception {
        sh("echo x >f; chmod 640 f; ln -s f l");
        assertThat(
                        play(
                                """
                                - {stat: {path: "{{ d }}/f"}, register: r}
                                - {debug: {msg: "{{ r.stat.mode }} {{ r.stat.size }} {{ r.stat.isreg }} {{ r.stat.checksum }}"}}
                                - {stat: {path: "{{ d }}/l"}, register: r}
                                - {debug: {msg: "{{ r.stat.islnk }} {{ r.stat.lnk_target }}"}}
                                - {stat: {path: "{{ d }}/none"}, register: r}
                                - {debug: {msg: "{{ r.stat.exists }}"}}
                                """))
                .containsExactly(
                        "stat: OK",
                        "debug: OK 0640 2 True 6fcf9dfbd479ed82697fee719b9f8c610a11ff2a",
                        "stat: OK",
                        "debug: OK True f",
                        "stat: OK",
                        "debug: OK false");
    }

    @Test
    void factsAreThoseOfTheHost() throws Exception {
        Process shell = new ProcessBuilder("/bin/sh", "-c", AnsibleFacts.SCRIPT).start();
        String printed = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        Map<String, Object> facts = AnsibleFacts.parse(printed).all();
        assertThat(facts)
                .containsEntry("ansible_kernel", System.getProperty("os.version"))
                .containsKeys("ansible_hostname", "ansible_pkg_mgr", "ansible_os_family");
        assertThat(String.valueOf(facts.get("ansible_memtotal_mb"))).matches("[1-9]\\d*");

        shell = new ProcessBuilder("/bin/sh", "-c", DetailedFacts.SCRIPT).start();
        printed = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        Map<String, Object> detailed = DetailedFacts.parse(printed);
        assertThat(detailed)
                .containsEntry("ansible_user_id", System.getProperty("user.name"))
                .containsKeys("ansible_fqdn", "ansible_processor_cores", "ansible_date_time");
    }

    @Test
    void aVariableThatYamlReadAsOctalIsAMode() throws Exception {
        assertThat(
                        play("""
                        - {copy: {content: a, dest: a, mode: "{{ m }}"}, vars: {m: 0640}}
                        - {copy: {content: a, dest: b, mode: "{{ m.x }}"}, vars: {m: {x: 600}}}
                        - {copy: {content: a, dest: c, mode: "{{ m }}"}, vars: {m: 644}}
                        """)
                                .getLast())
                .contains("FAILED", "mode is the decimal number 644: write '0644'");
        sh("[ $(stat -c %a a) = 640 ] && [ $(stat -c %a b) = 600 ] && [ ! -e c ]");
    }
}
