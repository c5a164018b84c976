package belt.playbooks.run;

import static belt.core.ShellWords.quote;

import belt.playbooks.module.NodePath;
import belt.playbooks.module.NodeProbe;
import belt.playbooks.module.control.CommandModules;
import belt.playbooks.task.Arguments;
import belt.playbooks.task.ModuleKind;
import belt.playbooks.task.TaskEvent;
import belt.playbooks.task.TaskResult;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// The fields that Ansible's results have beside `changed` and `failed`. Most take a look at the node, so they are read
/// only for a task with `register`.
///
/// @param begun when the module began, by the operator's clock
record RegisteredFields(Arguments args, NodeProbe probe, Instant begun) {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSSSSS", Locale.ROOT)
                    .withZone(ZoneOffset.UTC);

    TaskResult addTo(TaskResult done) throws InterruptedException {
        boolean sound =
                done.outcome() == TaskEvent.Outcome.OK
                        || done.outcome() == TaskEvent.Outcome.CHANGED;
        ModuleKind module = args.task().module();
        Map<String, Object> fields = new LinkedHashMap<>();
        if (module == ModuleKind.COMMAND || module == ModuleKind.SHELL) {
            command(done, fields);
        } else if (sound) {
            switch (module) {
                case COPY, TEMPLATE, GET_URL -> file(destination(done), "dest", fields);
                case FILE ->
                        file(
                                args.path("path"),
                                args.choice("state", "file").matches("link|touch")
                                        ? "dest"
                                        : "path",
                                fields);
                case USER -> user(fields);
                case GROUP -> group(fields);
                case SERVICE, SYSTEMD -> unit(fields);
                default -> {}
            }
            backup(done, fields);
        }
        fields.forEach(done.values()::putIfAbsent);
        return done;
    }

    /// The copy that `backup: yes` has just made: the last by its name, which ends with the time.
    private void backup(TaskResult done, Map<String, Object> fields) throws InterruptedException {
        ModuleKind module = args.task().module();
        String name = "";
        if (done.outcome() == TaskEvent.Outcome.CHANGED
                && module.arguments().containsKey("backup")
                && args.flag("backup").orElse(false)) {
            String path =
                    fields.get("dest") instanceof String dest
                            ? dest
                            : args.find("path").isPresent() ? args.path("path") : "";
            name =
                    probe.look(
                            "for b in "
                                    + quote(path)
                                    + ".*@*~; do :; done; [ ! -e \"$b\" ] || printf %s \"$b\"");
        }
        if (module == ModuleKind.LINEINFILE) {
            fields.put("backup", name);
        } else if (!name.isEmpty()) {
            fields.put("backup_file", name);
        }
    }

    private void command(TaskResult done, Map<String, Object> fields) {
        fields.put(
                "cmd",
                args.task().module() == ModuleKind.SHELL
                        ? args.require("cmd")
                        : CommandModules.words(args));
        fields.put("msg", done.outcome() == TaskEvent.Outcome.FAILED ? "non-zero return code" : "");
        Instant ended = Instant.now();
        Duration took = Duration.between(begun, ended).abs();
        fields.put("start", TIME.format(begun));
        fields.put("end", TIME.format(ended));
        fields.put(
                "delta",
                String.format(
                        Locale.ROOT,
                        "%d:%02d:%02d.%06d",
                        took.toHours(),
                        took.toMinutesPart(),
                        took.toSecondsPart(),
                        took.toNanosPart() / 1000));
        if (done.outcome() == TaskEvent.Outcome.OK) { // because of creates or removes
            String why =
                    args.find("creates")
                            .map(path -> path + " exists")
                            .orElseGet(() -> args.find("removes").orElse("") + " does not exist");
            String said = "skipped, since " + why; // Ansible's text
            fields.putAll(
                    Map.of(
                            "rc",
                            0L,
                            "stdout",
                            said,
                            "stdout_lines",
                            List.of(said),
                            "stderr",
                            "",
                            "stderr_lines",
                            List.of()));
        }
    }

    private String destination(TaskResult done) throws InterruptedException {
        if (done.values().get("dest") instanceof String known) {
            return known;
        }
        String dest = args.path("dest");
        Optional<String> src = args.find("src");
        boolean inside =
                src.isPresent()
                        && (dest.endsWith("/") || NodePath.follow(dest, probe).is("folder"));
        if (!inside) {
            return dest;
        }
        return dest.replaceFirst("/*$", "/") + src.get().replaceFirst(".*/", "");
    }

    private void file(String path, String key, Map<String, Object> fields)
            throws InterruptedException {
        fields.put(key, path);
        String sum =
                args.task().module() == ModuleKind.FILE
                        ? ""
                        : "\n[ ! -f \"$p\" ] || sha1sum <\"$p\"";
        List<String> lines =
                probe.look(
                                "p="
                                        + quote(path)
                                        + "\nLC_ALL=C stat -c '%a %s %u %g %U %G %F' \"$p\""
                                        + sum)
                        .lines()
                        .toList();
        if (lines.isEmpty()) {
            fields.put("state", "absent");
            return;
        }
        String[] words = lines.getFirst().split(" ", 7);
        fields.put("mode", String.format("%04o", Integer.parseInt(words[0], 8)));
        fields.put("size", Long.valueOf(words[1]));
        fields.put("uid", Long.valueOf(words[2]));
        fields.put("gid", Long.valueOf(words[3]));
        fields.put("owner", words[4]);
        fields.put("group", words[5]);
        fields.put(
                "state",
                words[6].equals("directory")
                        ? "directory"
                        : words[6].endsWith("link") ? "link" : "file");
        if (lines.size() > 1) {
            fields.put("checksum", lines.get(1).replaceFirst(" .*", ""));
        }
    }

    private void user(Map<String, Object> fields) throws InterruptedException {
        String[] entry = account("passwd", fields);
        if (entry.length < 7) {
            return;
        }
        fields.putAll(
                Map.of(
                        "uid",
                        Long.valueOf(entry[2]),
                        "group",
                        Long.valueOf(entry[3]),
                        "comment",
                        entry[4],
                        "home",
                        entry[5],
                        "shell",
                        entry[6]));
        if (args.flag("generate_ssh_key").orElse(false)) {
            String name =
                    args.find("ssh_key_file")
                            .orElse(".ssh/id_" + args.find("ssh_key_type").orElse("rsa"));
            String file = name.startsWith("/") ? name : entry[5] + "/" + name;
            fields.put("ssh_key_file", file);
            fields.put("ssh_public_key", probe.look("cat " + quote(file + ".pub")));
        }
    }

    private void group(Map<String, Object> fields) throws InterruptedException {
        String[] entry = account("group", fields);
        if (entry.length > 2) {
            fields.put("gid", Long.valueOf(entry[2]));
        }
    }

    /// Its entry in a database, by fields.
    private String[] account(String database, Map<String, Object> fields)
            throws InterruptedException {
        fields.put("name", args.require("name"));
        fields.put("state", args.choice("state", "present"));
        return probe.look("getent " + database + " " + quote(args.require("name"))).split(":", -1);
    }

    private void unit(Map<String, Object> fields) throws InterruptedException {
        Optional<String> name = args.find("name");
        if (name.isEmpty()) {
            return;
        }
        Map<String, String> status = new LinkedHashMap<>();
        probe.look("systemctl show " + quote(name.get()))
                .lines()
                .map(line -> line.split("=", 2))
                .filter(parts -> parts.length == 2)
                .forEach(parts -> status.put(parts[0], parts[1]));
        fields.put("name", name.get());
        fields.put("status", status);
    }
}
