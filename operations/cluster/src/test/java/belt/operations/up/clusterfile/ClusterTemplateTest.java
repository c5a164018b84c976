package belt.operations.up.clusterfile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import belt.core.BeltException;
import belt.core.NodePattern;
import belt.operations.workspace.file.FileProblem;
import belt.operations.workspace.file.OperatorFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `-Dseeds=N` runs the property tests with more texts.
class ClusterTemplateTest {
    private static final int SEEDS = Integer.getInteger("seeds", 40);
    private static final String HEAD = "cluster: a\nmachines:\n  - {name: m, role: manager}\n";
    private static final String PLAIN = "belt.yaml";
    private static final String PEBBLE = "belt.yaml.peb";

    /// What YAML, Compose or Pebble would interpret.
    private static final List<String> FRAGMENTS =
            List.of(
                    ("\n|\r\n|\r|\t| |  |: |- |#| #|'|\"|\\|\\n|{|}|[|]|,|&a|*a|!!str|<<|---|...|%|@|`|?|>|~|null|true|007|12"
                                    + "|$|$$|$A|${A}|${A:-b}|${|{{|}}|{{ A }}|{%|%}|{#|#}|\nrole: manager|x-a|\u0085|\u2028|\ufeff|\u0007|é|😀|a")
                            .split("\\|", -1));

    @TempDir private Path folder;
    private final Map<String, String> shell = new HashMap<>();

    private ClusterFile read(String name, String text) throws IOException {
        return ClusterFileReader.read(
                new ClusterTemplate(
                                write(name, text).toString(),
                                OperatorFile.text(folder.resolve(name)),
                                each -> Optional.ofNullable(shell.get(each)))
                        .instance(),
                NodePattern.LIMIT,
                Map.of());
    }

    private Path write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text);
    }

    private String error(String name, String text) {
        BeltException error =
                catchThrowableOfType(BeltException.InvalidInput.class, () -> read(name, text));
        assertThat(error).as(text).isNotNull();
        return (error.getMessage() + "\n" + error.detail().orElse("")).replace(folder + "/", "");
    }

    private static String anyText(int seed) {
        var random = new Random(seed);
        return random.ints(random.nextInt(7), 0, FRAGMENTS.size())
                .mapToObj(FRAGMENTS::get)
                .collect(Collectors.joining());
    }

    @Test
    void anyTextSurvivesAsOneValue() throws IOException {
        String file =
                HEAD
                        + """
                          - name: w
                            labels:
                              plain: VALUE
                              single: '<VALUE>'
                              double: "<VALUE>" # VALUE
                              block: |-
                                <VALUE>
                        services: {web: {image: hello, command: [run, "VALUE"], environment: {A: "VALUE"}}}
                        variables: {COPY: "${TEXT}"}
                        """;
        for (int seed = 0; seed < SEEDS; seed++) {
            String text = anyText(seed);
            shell.put("TEXT", text);
            String wrapped = "<" + text + ">";
            for (String value : List.of("${TEXT}", "${COPY}", "{{ TEXT }}", "{{ COPY }}")) {
                ClusterFile read =
                        read(value.startsWith("$") ? PLAIN : PEBBLE, file.replace("VALUE", value));

                assertThat(read.names()).containsExactly("m", "w");
                assertThat(read.managers()).isOne();
                assertThat(read.machines().getLast().labels())
                        .as("%s with seed %d", value, seed)
                        .isEqualTo(
                                Map.of(
                                        "plain", text, "single", wrapped, "double", wrapped,
                                        "block", wrapped));
                assertThat(read.services().getFirst().wanted().env()).containsExactly("A=" + text);
                assertThat(read.services().getFirst().wanted().container().args())
                        .containsExactly("run", text);
            }
        }
    }

    @Test
    void anyTextSurvivesAsAKey() throws IOException {
        for (int seed = 0; seed < SEEDS; seed++) {
            shell.put("TEXT", anyText(seed));
            ClusterFile read =
                    read(PEBBLE, HEAD + "  - name: w\n    labels:\n      {{ TEXT }}: a\n");

            assertThat(read.machines().getLast().labels())
                    .as("seed %d", seed)
                    .isEqualTo(Map.of(anyText(seed), "a"));
        }
    }

    @Test
    void filesSavedOnWindowsGiveTheSameResult() throws IOException {
        Map<String, String> files =
                Map.of(
                        "a.env",
                        "# comment\nA=one # comment\nB=\"two\nlines\"\nC='3'\n",
                        "part.peb",
                        "  - name: w{{ i }}\n    labels:\n      b: ${B}\n      t: |\n        {{ TEXT }}\n        {{ A }}\n",
                        PEBBLE,
                        "env_file: a.env\nvariables:\n  D: >\n    folded\n    text\n"
                                + HEAD
                                + "{% for i in range(1, C) %}\n{% include 'part.peb' %}\n{% endfor %}\nservices:\n  web:\n    image: hello\n    command: ${D}\n",
                        PLAIN,
                        "env_file: a.env\n"
                                + HEAD
                                + "services:\n  web:\n    image: ${A}\n    env:\n      B: |\n        ${B}\n        ${TEXT}\n");
        for (int seed = 0; seed < SEEDS / 4; seed++) {
            var random = new Random(seed);
            shell.put("TEXT", anyText(seed));
            for (String main : List.of(PLAIN, PEBBLE)) {
                Object unix = readAll(main, files);
                var windows = new HashMap<>(files);
                windows.replaceAll((_, text) ->
                        (random.nextBoolean() ? "\ufeff" : "") + text.replace("\n", "\r\n"));

                assertThat(readAll(main, windows)).as("seed %d", seed).isEqualTo(unix);
            }
        }
    }

    private Object readAll(String main, Map<String, String> files) throws IOException {
        for (var file : files.entrySet()) {
            write(file.getKey(), file.getValue());
        }
        ClusterFile read = read(main, files.getOrDefault(main, ""));
        return List.of(read.machines(), read.services(), read.source().rendered().data(true));
    }

    @Test
    void followsMergeKeysAndIgnoresExtensionsButNotNames() throws IOException {
        ClusterFile file =
                read(
                        PLAIN,
                        """
                        cluster: a
                        x-common: &common {size: 2gb, labels: {x-tier: "${TIER:-web}"}}
                        x-unused: ${UNSET}
                        machines:
                          - {<<: *common, name: m, role: manager, size: 4gb, x-note: a}
                          - {<<: *common, name: w, engine: {options: {debug: true}}}
                        engine:
                          options:
                            mtu: ${MTU:-1400}
                        services: {x-ray: {image: hello, x-note: a}}
                        """);

        assertThat(file.machines())
                .extracting(ClusterFile.Machines::size)
                .containsExactly("4gb", "2gb");
        assertThat(file.machines().getLast().labels()).isEqualTo(Map.of("x-tier", "web"));
        assertThat(file.machines().getFirst().engineOptions()).containsPattern("mtu\\W+1400[^\"]");
        assertThat(file.services()).extracting(ClusterFile.Service::name).containsExactly("x-ray");
    }

    @Test
    void theShellWinsOverVariablesAndThoseOverFiles() throws IOException {
        write(".env", "A=dot\nB=dot\nC=dot\nD=dot\n");
        write("a.env", "A=file\nB=file\nC=file\n");
        shell.put("A", "shell");
        String text =
                HEAD
                        + "  - {name: w, labels: {a: '${A} ${B} ${C} ${D:-none}'}}\nvariables: {A: own, B: 'own+${B}'}\n";

        assertThat(read(PLAIN, text).machines().getLast().labels())
                .containsEntry("a", "shell own+dot dot dot");
        assertThat(read(PLAIN, text + "env_file: a.env").machines().getLast().labels())
                .containsEntry("a", "shell own+file file none");
        assertThat(error(PLAIN, HEAD + "env_file: b.env")).contains("b.env does not exist");
    }

    @Test
    void aFileOfTheLastReleaseKeepsItsMeaningOrIsRefused() throws IOException {
        shell.putAll(Map.of("HOME", "/home/a", "word", "b"));
        String service = HEAD + "services: {web: {image: hello, env: {A: '%s'}}}\n";
        for (String value :
                List.of(
                        "echo $HOME",
                        "${HOME}",
                        "${PORT:-80}",
                        "pa$word",
                        "pa$$word",
                        "$2y$10$abc",
                        "${a.b}")) {
            assertThat(
                            catchThrowableOfType(
                                            BeltException.class,
                                            () -> read(PLAIN, service.formatted(value)))
                                    .code())
                    .isEqualTo(FileProblem.AMBIGUOUS_DOLLAR);
            assertThat(error(PLAIN, service.formatted(value)))
                    .contains("belt.yaml:4:41", "variables: {}", "$$")
                    .doesNotContain(value);
            String edited = service.formatted(value.replace("$", "$$")) + "variables: {}";
            assertThat(read(PLAIN, edited).services().getFirst().wanted().env())
                    .containsExactly("A=" + value);
        }
        for (String value : List.of("^a$", "$(date) $1", "{{.Task.Slot}}")) {
            assertThat(read(PLAIN, service.formatted(value)).services().getFirst().wanted().env())
                    .containsExactly("A=" + value);
        }
        shell.put("N", "2");
        assertThat(read(PLAIN, HEAD + "  - {name: 'w[1:${N}]'}").names()).hasSize(3);
        assertThat(read(PLAIN, HEAD + "  - {name: w, size: '${N}gb'}").machines().getLast().size())
                .isEqualTo("2gb");
    }

    @Test
    void credentialsMayStayUnsetAndOnlyTemplatesReadThemFromFiles() throws IOException {
        write(".env", "HOOK=http://stale.test\n");
        String text = HEAD + "alerts: {heartbeat: '${HOOK}', webhooks: {a: {url: '${UNSET}'}}}\n";

        assertThat(read(PLAIN, text).source().credentials().apply("HOOK")).isEmpty();
        ClusterFile template = read(PLAIN, text + "variables: {}");
        assertThat(template.source().credentials().apply("HOOK")).contains("http://stale.test");
        assertThat(template.alerts()).map(AlertEntry::variable).contains(Optional.of("UNSET"));
    }

    @Test
    void anEnvironmentTakesCredentialsFromTheShellOnlyIfItAsks() {
        String text =
                HEAD
                        + "environments: {a: {}, b: {cluster: b, variables: {HOOK: own}}, c: {cluster: c, variables: {HOOK: '${OTHER:-none}'}}, d: {cluster: d, variables: {HOOK: null}}}";
        var template = new ClusterTemplate(PLAIN, text, _ -> Optional.of("exported"));
        assertThat(template.instance("a").render().credentials().apply("HOOK")).isEmpty();
        Map.of("b", "own", "c", "none", "d", "exported")
                .forEach((environment, expected) ->
                        assertThat(
                                        template.instance(environment)
                                                .render()
                                                .credentials()
                                                .apply("HOOK"))
                                .contains(expected));
    }

    @Test
    void aLoopCanMakeFixedAndAutoscaledGroupsFromOneLine() throws IOException {
        ClusterFile file =
                read(
                        PEBBLE,
                        "variables: {regions: {east: {spare: true}, west: {spare: false}}}\n"
                                + HEAD
                                + """
                                {% for region in regions %}
                                  - {name: "{{ region.key }}[1:{{ loop.index + 2 }}]"{% if region.value.spare %}, min: 1{% endif %}}
                                {% endfor %}
                                """);

        assertThat(file.sized(Set.of()).names())
                .containsExactlyInAnyOrder("m", "east1", "west1", "west2", "west3");
    }

    @Test
    void errorsPointToTheLineThatWasWritten() throws IOException {
        String loop =
                HEAD
                        + "{# a\ncomment #}\n{% for i in 1..3 %}\n  - name: w{{ i }}\n%s\n{% endfor %}\n";
        write("part.peb", "\n    size: 1gb\n    sise: 1gb");
        Map.of(
                        "    role: boss", "belt.yaml.peb:8:11: role is 'boss'",
                        "    role: {{ 'a' ~ i }}", "belt.yaml.peb:8:11: role is 'a1'",
                        "    size: ${SIZE}", "belt.yaml.peb:8:11: the variable SIZE is not set",
                        "    size: {{ SIZE }}", "belt.yaml.peb:8:11: the variable SIZE is not set",
                        "{% if BIG %}{% endif %}", "belt.yaml.peb:8:1: the variable BIG is not set",
                        "    size: a: b", "belt.yaml.peb:8:12: mapping values",
                        "    size: {{ [1] }}", "belt.yaml.peb:8:11: only a text",
                        "    size: {{ 1 + }}", "belt.yaml.peb:8:",
                        "{% include 'part.peb' %}", "part.peb:3:5: unknown key sise",
                        "{%- if true -%}\n\n{% endif %}\n    sise: 1",
                                "belt.yaml.peb:11:5: unknown key")
                .forEach((line, expected) ->
                        assertThat(error(PEBBLE, loop.replace("%s", line))).startsWith(expected));
    }

    @Test
    void aTemplateReachesNeitherJavaNorFilesOutsideItsDirectory(@TempDir Path outside)
            throws IOException {
        Path other = Files.writeString(outside.resolve("other.peb"), "# nothing\n");
        Files.createSymbolicLink(folder.resolve("link.peb"), other);
        Map.of(
                        "{{ 'a'.class }}",
                        "no attribute class",
                        "{{ 'a'.getClass() }}",
                        "no attribute getClass",
                        "{{ template.name }}",
                        "no attribute name",
                        "{{ i18n('a', 'b') }}",
                        "i18n",
                        "{% include '" + other + "' %}",
                        "cannot include",
                        "{% include '" + folder.relativize(other) + "' %}",
                        "cannot include",
                        "{% include 'link.peb' %}",
                        "cannot include",
                        "{% extends 'link.peb' %}",
                        "extends",
                        "{% include 'belt.yaml.peb' %}",
                        "includes itself",
                        "{% for i in 1..2000000000 %}{% endfor %}",
                        "at most")
                .forEach((line, expected) ->
                        assertThat(error(PEBBLE, HEAD + line)).contains(expected));
    }

    @Test
    void pebbleCannotGenerateItsOwnVariables() {
        for (String text :
                List.of(
                        "variables: {A: '{{ 1 }}'}",
                        "project: {{ '.' }}",
                        "{% if true %}\nenv_file: a.env\n{% endif %}",
                        "variables:\n  A: 1\n{% if true %}\n  B: 2\n{% endif %}")) {
            assertThat(error(PEBBLE, HEAD + text)).contains("Pebble cannot generate the key");
        }
    }

    @Test
    void anUnbalancedTagIsReportedItself() {
        Map.of(
                        "{% for i in 1..2 %}", "4:1: {% for %} has no {% endfor %}",
                        "{% for i in 1..2 %}\n{% if true %}\n{% endfor %}",
                                "5:1: {% if %} has no {% endif %}",
                        "{% endif %}", "4:1: {% endif %} has no {% if %}")
                .forEach((tags, expected) ->
                        assertThat(error(PEBBLE, HEAD + tags + "\nproject: .\n"))
                                .startsWith(PEBBLE + ":" + expected));
        assertThat(error(PEBBLE, HEAD + "{% for i in 1..2 %}\n")).contains("endfor");
    }

    @Test
    void tagsInAPlainFileSuggestRenamingIt() {
        assertThat(error(PLAIN, HEAD + "{% if true %}\n{% endif %}")).contains("ends in .peb");
        assertThat(error(PLAIN, HEAD + "  - name: a{{.Task.Slot}}\n[")).doesNotContain(".peb");
    }

    @Test
    void theClusterIsKnownWithoutRendering() {
        shell.put("NAME", "a");
        assertThat(error(PEBBLE, HEAD.replace("cluster: a", "cluster: {{ NAME }}")))
                .contains("Pebble cannot generate the key cluster");
    }

    @Test
    void templatesThatGrowWithoutBoundsAreRejected() throws IOException {
        write("twice.peb", "{% include 'twice.peb' with {'s': \"#{s}#{s}\"} %}");
        String doubling = "{% set s = 'a' %}{% for i in 1..99 %}{% set s = VALUE %}{% endfor %}";
        for (String text :
                List.of(
                        "{% for i in 1..9999 %}{% for j in 1..9999 %}{% endfor %}{% endfor %}",
                        doubling.replace("VALUE", "s ~ s"),
                        doubling.replace("VALUE", "[s, s]"),
                        "{% set s = 'a' %}{% include 'twice.peb' %}",
                        "{% set s = range(1, 99999) | join %}{{ s | replace({'1': s}) }}",
                        "{{ '%2000000000s' | format('a') }}")) {
            assertThat(error(PEBBLE, HEAD + text)).as(text).contains("exceeds the limit of");
        }
        assertThat(
                        read(
                                        PEBBLE,
                                        HEAD
                                                + "  - name: w{{ UNSET | default(1 + 2) }}{{ 'a-b' | replace({'-': 'c'}) }}{{ '%02d' | format(7) }}{% if 1 < 2 and [1] contains 1 %}x{% endif %}")
                                .names())
                .contains("w3acb07x");
    }

    @Test
    void variablesThatGrowWithoutBoundsAreRejected() throws IOException {
        String file = HEAD + "  - {name: w, labels: {a: '${A40}'}}\n";
        var lines = new StringBuilder("  A0: ab\n");
        for (int i = 0; i < 40; i++) {
            lines.append("  A%d: ${A%d}${A%d}\n".formatted(i + 1, i, i));
        }
        write(".env", lines.toString());
        write("self.env", "A40=\n" + "A40=${A40}${A40}\n".repeat(40));
        for (String source :
                List.of(
                        "variables:\n" + lines,
                        "env_file: .env",
                        "env_file: self.env",
                        "variables: {}")) {
            assertThat(error(PLAIN, file + source)).contains("the limit of").hasSizeLessThan(300);
        }
    }

    @Test
    void thePrintedResultHidesWhatMayBeSecret() throws IOException {
        shell.putAll(Map.of("A", "hunter1", "API_TOKEN", "hunter2", "TAG", "7"));
        RenderedFile rendered =
                read(
                                PEBBLE,
                                HEAD
                                        + """
                                          - {name: w, labels: {a: "is ${API_TOKEN}", b: "${A}"}}
                                        alerts: {heartbeat: "https://a.test/hunter3", webhooks: {a: {url: "${HOOK}"}}}
                                        services:
                                          web:
                                            image: app:${TAG}
                                            labels: {auth: "${A}"}
                                            command: run {{ A | upper }}
                                            env: {A: "${A}", DB_PASSWORD: hunter4, MODE: $$fast}
                                        """)
                        .source()
                        .rendered();

        assertThat(rendered.data(false).toString())
                .doesNotContainIgnoringCase("hunter")
                .contains("app:7", "MODE=$$fast", "${HOOK}", "variables={}");
        assertThat(rendered.data(true).toString()).contains("run HUNTER1", "A=hunter1");
    }
}
