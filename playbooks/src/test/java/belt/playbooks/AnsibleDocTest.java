package belt.playbooks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import belt.core.BeltException;
import belt.core.yaml.Place;
import belt.core.yaml.YamlComposer;
import belt.playbooks.task.AnsibleArguments;
import belt.playbooks.task.ModuleKind;
import belt.playbooks.yaml.AnsibleYaml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Walks all arguments and aliases that `ansible-doc` lists for belt's modules.
@Tag("full")
class AnsibleDocTest {
    /// Names for the free text of a module, which no playbook writes.
    private static final Set<String> NO_ARGUMENTS = Set.of("free_form", "free-form", "key_value");

    private static final Place PLACE = new Place("site.yml", 1, 1);

    @TempDir Path folder;

    @Test
    void eachIsTakenOrRefusedByName() throws Exception {
        assumeTrue(
                Files.isExecutable(Path.of("/usr/bin/ansible-doc")),
                "Ansible is missing: apt-get install ansible");
        Map<?, ?> modules = documented();
        assertThat(modules).hasSize(ModuleKind.values().length - 1);
        var wrong = new ArrayList<String>();
        modules.forEach((full, page) -> {
            ModuleKind module = ModuleKind.find(full.toString()).orElseThrow();
            map(map(map(page).get("doc")).get("options"))
                    .forEach((name, about) -> {
                        if (!NO_ARGUMENTS.contains(name.toString())) {
                            compare(module, name.toString(), map(about), wrong);
                        }
                    });
        });
        assertThat(wrong).isEmpty();
    }

    private static void compare(
            ModuleKind module, String name, Map<?, ?> about, List<String> wrong) {
        boolean own = module.arguments().containsKey(name) || module.takesAnyName();
        String fate = fate(module, name, "unusual");
        if (!own && !fate.equals("play.not-supported") && !module.arguments().containsKey(fate)) {
            wrong.add(module + " " + name + ": " + fate);
        }
        if (about.get("aliases") instanceof List<?> aliases) {
            aliases.stream()
                    .map(String::valueOf)
                    .filter(alias ->
                            !module.arguments().containsKey(alias)
                                    && !fate(module, alias, "unusual").equals(fate))
                    .forEach(alias -> wrong.add(module + " " + alias + " is not " + name));
        }
        Object usual = about.get("default");
        if ((usual instanceof Boolean
                        || usual instanceof Number
                        || (usual instanceof String word && !word.contains(" ")))
                && fate(module, name, usual).startsWith("play.")) {
            wrong.add(module + " " + name + " is refused with its default " + usual);
        }
    }

    /// The name under which it is taken, or the code of its refusal.
    private static String fate(ModuleKind module, String name, Object value) {
        try {
            return AnsibleArguments.taken(module, name, value, PLACE).orElse("dropped");
        } catch (BeltException.InvalidInput e) {
            return e.code().id();
        }
    }

    private Map<?, ?> documented() throws Exception {
        var line = new ArrayList<>(List.of("ansible-doc", "--json"));
        for (String word : ModuleKind.words()) {
            if (!word.equals("belt")) {
                line.add(
                        Stream.of("ansible.posix.", "community.general.", "ansible.builtin.")
                                .map(collection -> collection + word)
                                .filter(full -> ModuleKind.find(full).isPresent())
                                .findFirst()
                                .orElseThrow());
            }
        }
        Path json = folder.resolve("modules.json");
        var builder =
                new ProcessBuilder(line)
                        .redirectOutput(json.toFile())
                        .redirectError(folder.resolve("errors").toFile());
        builder.environment().put("LC_ALL", "C.UTF-8");
        assertThat(builder.start().waitFor())
                .as(Files.readString(folder.resolve("errors")))
                .isZero();
        return map(AnsibleYaml.value(YamlComposer.compose("ansible-doc", Files.readString(json))));
    }

    private static Map<?, ?> map(@Nullable Object value) {
        return value instanceof Map<?, ?> map ? map : Map.of();
    }
}
