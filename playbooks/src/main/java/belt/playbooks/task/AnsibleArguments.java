package belt.playbooks.task;

import belt.core.BeltException;
import belt.core.Nearest;
import belt.core.yaml.Place;
import belt.playbooks.PlaybookProblem;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The arguments that Ansible's modules have, with their aliases and defaults; those that belt has are in [ModuleKind].
public final class AnsibleArguments {
    private static final String FILE = "arguments.txt";

    /// By module, then by name and by each alias.
    private static final Map<String, Map<String, Known>> ALL = read();

    /// @param name the main one
    /// @param usual its default; empty for none
    private record Known(String name, String usual) {}

    private AnsibleArguments() {}

    private static Map<String, Map<String, Known>> read() {
        Map<String, Map<String, Known>> all = new HashMap<>();
        Map<String, Known> module = new HashMap<>();
        for (String line : text().lines().filter(each -> !each.startsWith("#")).toList()) {
            if (!line.startsWith(" ")) {
                module = new HashMap<>();
                all.put(line, module);
                continue;
            }
            for (String written : line.strip().split(" ", -1)) {
                String[] parts = written.split("=", 2);
                String[] names = parts[0].split("\\|", -1);
                for (String name : names) {
                    module.put(name, new Known(names[0], parts.length == 2 ? parts[1] : ""));
                }
            }
        }
        return all;
    }

    private static String text() {
        try (InputStream in = AnsibleArguments.class.getResourceAsStream(FILE)) {
            return new String(
                    Objects.requireNonNull(in, FILE).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new BeltException.Bug(FILE + " cannot be read from the jar", e);
        }
    }

    /// `package` and `service` hand their arguments on to the module for the node's system.
    private static Optional<Known> find(ModuleKind module, String key) {
        List<String> words =
                switch (module) {
                    case PACKAGE -> List.of("package", "apt", "dnf");
                    case SERVICE -> List.of("service", "systemd");
                    default -> List.of(module.word());
                };
        return words.stream()
                .flatMap(word -> Stream.ofNullable(ALL.getOrDefault(word, Map.of()).get(key)))
                .findFirst();
    }

    /// The name under which belt's module takes an argument.
    ///
    /// @param key as written, maybe an alias
    /// @return empty if belt lacks the argument, and the value is what Ansible assumes without it
    /// @throws BeltException.InvalidInput if belt lacks it otherwise
    public static Optional<String> taken(
            ModuleKind module, String key, @Nullable Object value, Place place) {
        Optional<Known> known = find(module, key);
        String name =
                module.arguments().containsKey(key) ? key : known.map(Known::name).orElse(key);
        if (module.arguments().containsKey(name) || module.takesAnyName()) {
            return Optional.of(name);
        }
        if (known.isEmpty()) {
            String hint = Nearest.hint(key, module.arguments().keySet());
            throw place.wrong(
                    PlaybookProblem.UNKNOWN_KEY,
                    module.word()
                            + " has no argument "
                            + key
                            + (hint.isEmpty() ? " in belt" : "; " + hint));
        }
        String usual = known.get().usual();
        if (value == null || isSame(value, usual)) {
            return Optional.empty();
        }
        throw place.wrong(
                PlaybookProblem.NOT_SUPPORTED,
                "the argument "
                        + key
                        + " of "
                        + module.word()
                        + " is not supported by belt"
                        + (usual.isEmpty() ? "" : ", unless it is " + usual));
    }

    private static boolean isSame(Object value, String usual) {
        if (usual.matches("yes|no")) {
            return Keywords.truth(value).equals(Keywords.truth(usual));
        }
        return value.toString().equals(usual) || (usual.isEmpty() && value.equals(List.of()));
    }
}
