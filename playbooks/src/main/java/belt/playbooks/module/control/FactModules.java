package belt.playbooks.module.control;

import static belt.core.ShellWords.quote;

import belt.core.shell.ShellScript;
import belt.playbooks.connection.AnsibleFacts;
import belt.playbooks.connection.DetailedFacts;
import belt.playbooks.module.ModulePlan;
import belt.playbooks.module.NodeProbe;
import belt.playbooks.task.Arguments;
import belt.playbooks.task.Wildcard;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Modules that read facts of a node: `setup`, `getent`, `service_facts`, `package_facts`.
public final class FactModules {
    /// `list-units` marks the bad ones with a word or a sign in front.
    private static final Pattern BAD = Pattern.compile("not-found|masked|failed");

    private FactModules() {}

    /// The names that Ansible has for them. A filter may leave out `ansible_`.
    public static ModulePlan setup(Arguments args, AnsibleFacts facts, DetailedFacts detailed)
            throws InterruptedException {
        List<Pattern> wanted =
                args.list("filter").stream()
                        .filter(text -> !text.isEmpty())
                        .map(Wildcard::compile)
                        .toList();
        Map<String, @Nullable Object> chosen = new LinkedHashMap<>();
        Map<String, Object> all = facts.all();
        all.putAll(detailed.all());
        all.forEach((name, value) -> {
            String plain = name.replaceFirst("^ansible_", "");
            if (wanted.isEmpty()
                    || wanted.stream()
                            .anyMatch(pattern ->
                                    pattern.matcher(name).matches()
                                            || pattern.matcher(plain).matches())) {
                chosen.put(name, value);
            }
        });
        return new ModulePlan.Facts(chosen);
    }

    /// Entries of a database such as `passwd`, by their first field.
    public static ModulePlan getent(Arguments args, NodeProbe probe) throws InterruptedException {
        String database = args.require("database");
        String key = args.find("key").orElse("");
        String split =
                args.find("split")
                        .orElse(database.matches("passwd|shadow|group|gshadow") ? ":" : "");
        String script =
                "getent"
                        + args.find("service").map(name -> " -s " + quote(name)).orElse("")
                        + " "
                        + quote(database)
                        + (key.isEmpty() ? "" : " " + quote(key))
                        + "\necho $?";
        List<String> lines = probe.look(script).lines().toList();
        String code = lines.isEmpty() ? "" : lines.getLast();
        Map<String, @Nullable Object> entries = new LinkedHashMap<>();
        if (code.equals("2") && !args.flag("fail_key").orElse(true)) {
            entries.put(key, null);
        } else if (!code.equals("0")) {
            return new ModulePlan.Failure(
                    code.equals("2")
                            ? database + " has no entry " + key
                            : "the node cannot list " + database);
        }
        for (String line : lines.subList(0, lines.size() - 1)) {
            List<String> fields =
                    List.of(
                            split.isEmpty()
                                    ? line.strip().split("\\s+")
                                    : line.split(Pattern.quote(split), -1));
            add(entries, fields.getFirst(), fields.subList(1, fields.size()));
        }
        return new ModulePlan.Facts(Map.of("getent_" + database, entries));
    }

    /// With several entries of one name, their fields become a list of lists.
    private static void add(
            Map<String, @Nullable Object> entries, String name, List<String> fields) {
        Object before = entries.get(name);
        if (!(before instanceof List<?> list)) {
            entries.put(name, fields);
            return;
        }
        boolean several = !list.isEmpty() && list.getFirst() instanceof List<?>;
        var all = new ArrayList<Object>(several ? list : List.of(list));
        all.add(fields);
        entries.put(name, all);
    }

    public static ModulePlan services(NodeProbe probe) throws InterruptedException {
        String printed = probe.look(ShellScript.load(FactModules.class, "list-services.sh").text());
        Map<String, @Nullable Object> services = new LinkedHashMap<>();
        boolean files = false;
        for (String line : printed.lines().toList()) {
            String[] words = line.strip().split("\\s+");
            if (line.equals(",")) {
                files = true;
            } else if (files && words.length > 1) {
                file(services, words[0], words[1]);
            } else if (words.length > 3) {
                boolean lost = BAD.matcher(words[1]).matches();
                boolean failed = words[2].equals("failed");
                services.put(
                        words[0],
                        service(
                                words[0],
                                words[3].equals("running") ? "running" : "stopped",
                                lost ? words[1] : failed ? "failed" : words[2]));
            }
        }
        return new ModulePlan.Facts(Map.of("services", services));
    }

    private static void file(Map<String, @Nullable Object> services, String name, String status) {
        if (!(services.get(name) instanceof Map<?, ?> known)) {
            services.put(name, service(name, "inactive", status));
        } else if (!BAD.matcher(String.valueOf(known.get("status"))).matches()) {
            services.put(name, service(name, String.valueOf(known.get("state")), status));
        }
    }

    private static Map<String, String> service(String name, String state, String status) {
        return Map.of("name", name, "state", state, "status", status, "source", "systemd");
    }

    /// Under each name the list of its installed versions.
    public static ModulePlan packages(NodeProbe probe) throws InterruptedException {
        String printed = probe.look(ShellScript.load(FactModules.class, "list-packages.sh").text());
        Map<String, @Nullable Object> packages = new LinkedHashMap<>();
        for (String line : printed.lines().toList()) {
            String[] words = line.split(" ");
            Map<String, Object> one = new LinkedHashMap<>();
            List<String> names = List.of("source", "name", "version", "release", "arch");
            for (int i = 0; i < Math.min(words.length, names.size()); i++) {
                if (!words[i].equals("-")) {
                    one.put(names.get(i), words[i]);
                }
            }
            var all = new ArrayList<Object>();
            if (packages.get(words[1]) instanceof List<?> others) {
                all.addAll(others);
            }
            all.add(one);
            packages.put(words[1], all);
        }
        return new ModulePlan.Facts(Map.of("packages", packages));
    }
}
