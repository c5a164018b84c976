package belt.playbooks.parse;

import belt.core.BeltException;
import belt.core.FileFailure;
import belt.core.TextFile;
import belt.core.yaml.Place;
import belt.core.yaml.YamlNode;
import belt.core.yaml.YamlNode.Mapping;
import belt.core.yaml.YamlNode.Scalar;
import belt.playbooks.PlaybookProblem;
import belt.playbooks.task.FileMode;
import belt.playbooks.task.Keywords;
import belt.playbooks.yaml.Mistakes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Ansible's settings, from `ansible.cfg` and from its variables in the environment, which win. One that changes what a
/// playbook means is followed or refused; one about logins gets a notice; the others concern only Ansible's own work.
public final class AnsibleConfig {
    public static final AnsibleConfig NONE = new AnsibleConfig(Map.of(), Path.of("/"));

    private static final Pattern SECTION = Pattern.compile("\\[(.+)].*");
    private static final Pattern ENTRY = Pattern.compile("([^=:\\s]+)\\s*[=:]\\s*(.*?)(\\s+;.*)?");
    private static final String ESCALATION = "privilege_escalation.";

    /// Those that mean the same as the keyword of that name in each play.
    private static final List<String> KEYWORDS =
            List.of(
                    ESCALATION + "become",
                    ESCALATION + "become_user",
                    ESCALATION + "become_method",
                    "any_errors_fatal",
                    "no_log");

    private static final List<String> FOLLOWED =
            List.of(
                    "roles_path",
                    "inventory",
                    "forks",
                    "force_handlers",
                    "gathering",
                    "vault_password_file",
                    "ansible_managed",
                    "tags.run",
                    "tags.skip",
                    "diff.always");

    /// With the values that belt behaves like.
    private static final Map<String, String> FIXED =
            Map.ofEntries(
                    Map.entry("hash_behaviour", "replace"),
                    Map.entry("jinja2_native", "false"),
                    Map.entry("jinja2_extensions", ""),
                    Map.entry("null_representation", ""),
                    Map.entry("error_on_undefined_vars", "true"),
                    Map.entry("error_on_missing_handler", "true"),
                    Map.entry("private_role_vars", "false"),
                    Map.entry("playbook_vars_root", "top"),
                    Map.entry("precedence", ""),
                    Map.entry("strategy", "linear|ansible.builtin.linear|mitogen_linear"),
                    Map.entry("executable", "/bin/sh"),
                    Map.entry("task_timeout", "0"),
                    Map.entry("transport", "smart|ssh|paramiko"),
                    Map.entry(ESCALATION + "become_exe", "sudo"),
                    Map.entry(ESCALATION + "become_flags", "-H -S -n|-H -S|-H"));

    private static final String LOGIN =
            "belt uses the SSH user, key and address recorded for each machine";
    private static final Map<String, String> NOTICED =
            Map.of(
                    "remote_user",
                    LOGIN,
                    "remote_port",
                    LOGIN,
                    "private_key_file",
                    LOGIN,
                    "ssh_connection.ssh_args",
                    LOGIN,
                    "fact_caching",
                    "belt does not cache facts between runs",
                    "inject_facts_as_vars",
                    "facts are always available as variables",
                    "vars_plugins_enabled",
                    "belt reads group_vars and host_vars",
                    "vault_identity_list",
                    "use --vault-password-file FILE");

    /// @param folder where relative paths in it begin
    private record Setting(String value, Place place, Path folder) {}

    /// By `section.key`; those of `[defaults]` by their key.
    private final Map<String, Setting> settings;

    private final Path home;

    private AnsibleConfig(Map<String, Setting> settings, Path home) {
        this.settings = settings;
        this.home = home;
    }

    /// Reads the first there is of `$ANSIBLE_CONFIG`, `ansible.cfg`, `~/.ansible.cfg` and `/etc/ansible/ansible.cfg`.
    ///
    /// @param directory the working directory
    /// @param warn is told of a file that is passed over
    public static AnsibleConfig read(
            Path directory, Path home, Map<String, String> environment, Consumer<String> warn) {
        var files = new ArrayList<Path>();
        String named = environment.getOrDefault("ANSIBLE_CONFIG", "");
        if (!named.isEmpty()) {
            Path path = path(named, directory, home);
            files.add(Files.isDirectory(path) ? path.resolve("ansible.cfg") : path);
        }
        Path here = directory.resolve("ansible.cfg");
        if (Files.exists(here) && isOpenToAll(directory)) {
            if (files.stream().noneMatch(Files::exists)) {
                warn.accept(here + " is ignored, as in Ansible: its directory is world-writable");
            }
        } else {
            files.add(here);
        }
        files.addAll(List.of(home.resolve(".ansible.cfg"), Path.of("/etc/ansible/ansible.cfg")));
        Map<String, Setting> settings = new LinkedHashMap<>();
        files.stream()
                .filter(Files::isRegularFile)
                .findFirst()
                .ifPresent(file -> read(file, settings));
        Stream.of(KEYWORDS, FOLLOWED, FIXED.keySet(), NOTICED.keySet())
                .flatMap(Collection::stream)
                .sorted()
                .forEach(key -> {
                    String value = environment.getOrDefault(variable(key), "");
                    if (!value.isEmpty()) {
                        settings.put(
                                key,
                                new Setting(
                                        value, new Place("$" + variable(key), 1, 1), directory));
                    }
                });
        return new AnsibleConfig(settings, home);
    }

    private static boolean isOpenToAll(Path folder) {
        try {
            return (FileMode.ofFile(folder) & 2) != 0;
        } catch (IOException _) {
            return false; // reading the file will tell
        }
    }

    private static String variable(String key) {
        return "ANSIBLE_"
                + switch (key) {
                    case "tags.run" -> "RUN_TAGS";
                    case "tags.skip" -> "SKIP_TAGS";
                    case "diff.always" -> "DIFF_ALWAYS";
                    case "fact_caching" -> "CACHE_PLUGIN";
                    case "inject_facts_as_vars" -> "INJECT_FACT_VARS";
                    case "vars_plugins_enabled" -> "VARS_ENABLED";
                    default -> word(key).toUpperCase(Locale.ROOT);
                };
    }

    private static String word(String key) {
        return key.substring(key.indexOf('.') + 1);
    }

    private static void read(Path file, Map<String, Setting> into) {
        List<String> lines;
        try {
            lines = TextFile.read(file).lines().toList();
        } catch (IOException e) {
            throw new BeltException.NotFound(
                    PlaybookProblem.UNREADABLE,
                    "cannot read " + file + ": " + FileFailure.reason(e),
                    e);
        }
        String prefix = "";
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i).strip();
            Matcher section = SECTION.matcher(line);
            Matcher entry = ENTRY.matcher(line);
            if (section.matches()) {
                prefix = section.group(1).equals("defaults") ? "" : section.group(1) + ".";
            } else if (entry.matches() && !line.startsWith("#") && !line.startsWith(";")) {
                String value = entry.group(2).replaceFirst("^(['\"])(.*)\\1$", "$2");
                into.put(
                        prefix + entry.group(1).toLowerCase(Locale.ROOT),
                        new Setting(
                                value,
                                new Place(file.toString(), i + 1, 1),
                                file.resolveSibling(".")));
            }
        }
    }

    private static Path path(String text, Path folder, Path home) {
        return folder.resolve(
                        text.strip()
                                .replaceFirst(
                                        "^(~|\\$HOME|\\$\\{HOME})(?=/|$)",
                                        Matcher.quoteReplacement(home.toString())))
                .normalize();
    }

    /// Refuses the settings with which Ansible would do something else than belt.
    void check(Mistakes mistakes) {
        settings.forEach((key, setting) ->
                mistakes.in(() -> {
                    String value = setting.value();
                    String same = FIXED.get(key);
                    boolean fits =
                            switch (key) {
                                case "ansible_managed" -> !value.matches(".*[{%].*");
                                case "forks" -> value.matches("\\d{1,6}");
                                default ->
                                        same == null
                                                || value.isEmpty()
                                                || value.matches(same)
                                                || (same.matches("true|false")
                                                        && Keywords.truth(value)
                                                                .equals(Keywords.truth(same)));
                            };
                    if (!fits) {
                        throw refusal(key, setting, "");
                    }
                }));
    }

    private static BeltException refusal(String key, Setting setting, String advice) {
        return setting.place()
                .wrong(
                        PlaybookProblem.NOT_SUPPORTED,
                        word(key) + " = " + setting.value() + " is not supported by belt" + advice);
    }

    /// A line for each setting that has no effect in belt, although the operator may expect one.
    public List<String> notices() {
        return settings.entrySet().stream()
                .filter(each -> NOTICED.containsKey(each.getKey()))
                .map(each ->
                        each.getValue().place()
                                + ": "
                                + word(each.getKey())
                                + " has no effect: "
                                + NOTICED.get(each.getKey()))
                .toList();
    }

    /// The keywords that hold around all plays.
    Mapping keywords() {
        var pairs = new ArrayList<YamlNode.Pair>();
        for (String key : KEYWORDS) {
            findSetting(key)
                    .ifPresent(setting -> {
                        var name = new Scalar(setting.place(), word(key), word(key), false, "");
                        pairs.add(new YamlNode.Pair(name, name.quoted(setting.value())));
                    });
        }
        return new Mapping(new Place("ansible.cfg", 1, 1), "", pairs);
    }

    private Optional<Setting> findSetting(String key) {
        return Optional.ofNullable(settings.get(key)).filter(setting -> !setting.value().isEmpty());
    }

    /// @param key `section.key`, or a key of `[defaults]`
    public Optional<String> find(String key) {
        return findSetting(key).map(Setting::value);
    }

    public boolean isOn(String key) {
        return find(key).flatMap(Keywords::truth).orElse(false);
    }

    /// The files or folders that a setting names.
    public List<Path> paths(String key) {
        return findSetting(key).stream()
                .flatMap(setting ->
                        Stream.of(setting.value().split(key.equals("inventory") ? "," : ":", -1))
                                .filter(text -> !text.isBlank())
                                .map(text -> path(text, setting.folder(), home)))
                .toList();
    }

    /// The inventory that it names, if that exists.
    ///
    /// @throws BeltException.InvalidInput for several, and for a folder
    public Optional<Path> findInventory() {
        List<Path> named = paths("inventory").stream().filter(Files::exists).toList();
        if (named.size() > 1 || named.stream().anyMatch(Files::isDirectory)) {
            throw refusal(
                    "inventory",
                    findSetting("inventory").orElseThrow(),
                    ": specify one file with -i");
        }
        return named.stream().findFirst();
    }

    /// Where roles are searched after the playbook's `roles`.
    List<Path> rolesPath() {
        return find("roles_path").isPresent()
                ? paths("roles_path")
                : List.of(
                        home.resolve(".ansible/roles"),
                        Path.of("/usr/share/ansible/roles"),
                        Path.of("/etc/ansible/roles"));
    }
}
