package belt.cli.command.service;

import belt.client.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the docker CLI's syntax for elements of a spec's lists, such as `type=bind,source=/srv,target=/srv,readonly`.
/// Each method throws {@link IllegalArgumentException} with the reason.

final class SpecElements {
    private static final long READABLE_BY_ALL = 0444;

    /// A field of a line of CSV: in quotes it may have commas.
    private static final Pattern FIELD =
            Pattern.compile("\\G(?:\"((?:[^\"]|\"\")*+)\"|([^,\"][^,]*))(?:,(?!$)|$)");

    private SpecElements() {}

    /// @param each gets the key in lower case, and the value; `true` for a key alone
    private static void fields(String text, BiConsumer<String, String> each) {
        Matcher field = FIELD.matcher(text);
        int end = 0;
        while (field.find()) {
            String[] pair =
                    (field.group(1) == null ? field.group(2) : field.group(1).replace("\"\"", "\""))
                            .split("=", 2);
            each.accept(
                    pair[0].strip().toLowerCase(Locale.ROOT), pair.length == 2 ? pair[1] : "true");
            end = field.end();
        }
        if (end < text.length() || text.isEmpty()) {
            throw new IllegalArgumentException("it is not KEY=VALUE with commas between");
        }
    }

    private static IllegalArgumentException unknown(String key, String known) {
        return new IllegalArgumentException("there is no key '" + key + "'; the keys are " + known);
    }

    private static boolean flag(String value) {
        return switch (value.toLowerCase(Locale.ROOT)) {
            case "true", "1" -> true;
            case "false", "0" -> false;
            default ->
                    throw new IllegalArgumentException("'" + value + "' is neither true nor false");
        };
    }

    private static long octal(String value) {
        if (!value.matches("0?[0-7]{1,4}")) {
            throw new IllegalArgumentException("'" + value + "' is no mode such as 0440");
        }
        return Long.parseLong(value, 8);
    }

    private static void putPair(JsonObject object, String pair, String... path) {
        Map<String, String> map = object.textMap(path);
        map.putAll(KeyValues.of(List.of(pair)));
        object.put(map, path);
    }

    private static JsonObject requiring(JsonObject object, String member, String key) {
        if (object.text(member).isEmpty()) {
            throw new IllegalArgumentException("it has no " + key);
        }
        return object;
    }

    static JsonObject mount(String text) {
        if (!text.contains("=")) {
            throw new IllegalArgumentException("write it as type=volume,source=NAME,target=PATH");
        }
        JsonObject mount = JsonObject.empty().put("volume", "Type");
        fields(
                text,
                (key, value) -> {
                    switch (key) {
                        case "type" -> mount.put(value.toLowerCase(Locale.ROOT), "Type");
                        case "source", "src" -> mount.put(value, "Source");
                        case "target", "dst", "destination" -> mount.put(value, "Target");
                        case "readonly", "ro" -> mount.put(flag(value), "ReadOnly");
                        case "consistency" -> mount.put(value, "Consistency");
                        case "bind-propagation" -> mount.put(value, "BindOptions", "Propagation");
                        case "bind-nonrecursive" ->
                                mount.put(flag(value), "BindOptions", "NonRecursive");
                        case "volume-nocopy" -> mount.put(flag(value), "VolumeOptions", "NoCopy");
                        case "volume-subpath" -> mount.put(value, "VolumeOptions", "Subpath");
                        case "volume-driver" ->
                                mount.put(value, "VolumeOptions", "DriverConfig", "Name");
                        case "volume-opt" ->
                                putPair(mount, value, "VolumeOptions", "DriverConfig", "Options");
                        case "volume-label" -> putPair(mount, value, "VolumeOptions", "Labels");
                        case "tmpfs-size" ->
                                mount.put(Numbers.bytes(value), "TmpfsOptions", "SizeBytes");
                        case "tmpfs-mode" -> mount.put(octal(value), "TmpfsOptions", "Mode");
                        default ->
                                throw unknown(
                                        key,
                                        "type, source, target, readonly, bind-propagation, bind-nonrecursive, volume-driver,"
                                                + " volume-opt, volume-label, volume-nocopy, volume-subpath, tmpfs-size, tmpfs-mode");
                    }
                });
        String type = mount.text("Type");
        if (!List.of("volume", "bind", "tmpfs").contains(type)) {
            throw new IllegalArgumentException(
                    "the type is volume, bind or tmpfs, not '" + type + "'");
        }
        for (String other : List.of("Volume", "Bind", "Tmpfs")) {
            if (mount.has(other + "Options") && !other.equalsIgnoreCase(type)) {
                throw new IllegalArgumentException(
                        "a " + type + " has no " + other.toLowerCase(Locale.ROOT) + "-… keys");
            }
        }
        if (type.equals("bind") && !mount.text("Source").startsWith("/")) {
            throw new IllegalArgumentException(
                    "the source of a bind is an absolute path on the nodes");
        }
        return requiring(mount, "Target", "target");
    }

    /// @param kind `Secret` or `Config`
    static JsonObject file(String kind, String text) {
        String name = kind + "Name";
        JsonObject file =
                JsonObject.empty()
                        .put("0", "File", "UID")
                        .put("0", "File", "GID")
                        .put(READABLE_BY_ALL, "File", "Mode");
        fields(
                text.contains("=") ? text : "source=" + text,
                (key, value) -> {
                    switch (key) {
                        case "source", "src" -> file.put(value, name);
                        case "target" -> file.put(value, "File", "Name");
                        case "uid" -> file.put(value, "File", "UID");
                        case "gid" -> file.put(value, "File", "GID");
                        case "mode" -> file.put(octal(value), "File", "Mode");
                        default -> throw unknown(key, "source, target, uid, gid, mode");
                    }
                });
        requiring(file, name, "source");
        return file.text("File", "Name").isEmpty()
                ? file.put(file.text(name), "File", "Name")
                : file;
    }

    static JsonObject network(String text) {
        JsonObject network = JsonObject.empty();
        var aliases = new ArrayList<String>();
        fields(
                text.contains("=") ? text : "name=" + text,
                (key, value) -> {
                    switch (key) {
                        case "name" -> network.put(value, "Target");
                        case "alias" -> aliases.add(value);
                        case "driver-opt" -> putPair(network, value, "DriverOpts");
                        default -> throw unknown(key, "name, alias, driver-opt");
                    }
                });
        return requiring(
                aliases.isEmpty() ? network : network.put(aliases, "Aliases"), "Target", "name");
    }

    private static Matcher matching(String pattern, String text, String example) {
        Matcher parts = Pattern.compile(pattern).matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException("write it as " + example);
        }
        return parts;
    }

    static JsonObject ulimit(String text) {
        Matcher parts =
                matching("([a-z]+)=(-1|\\d{1,18})(?::(-1|\\d{1,18}))?", text, "nofile=1024:4096");
        long soft = Long.parseLong(parts.group(2));
        long hard = parts.group(3) == null ? soft : Long.parseLong(parts.group(3));
        if (Long.compareUnsigned(soft, hard) > 0) {
            throw new IllegalArgumentException("the soft limit is above the hard one");
        }
        return JsonObject.empty().put(parts.group(1), "Name").put(soft, "Soft").put(hard, "Hard");
    }

    static JsonObject preference(String text) {
        return JsonObject.empty()
                .put(
                        matching("spread=(.+)", text, "spread=node.labels.zone").group(1),
                        "Spread",
                        "SpreadDescriptor");
    }

    static JsonObject genericResource(String text) {
        Matcher parts = matching("([^=]+)=(\\d{1,18})", text, "gpu=1");
        return JsonObject.empty()
                .put(parts.group(1), "DiscreteResourceSpec", "Kind")
                .put(Long.parseLong(parts.group(2)), "DiscreteResourceSpec", "Value");
    }

    /// As a line of `/etc/hosts`.
    static String host(String text) {
        Matcher parts = matching("([^:=\\s]+)[:=]\\[?([^\\s\\]]+)]?", text, "db:192.0.2.7");
        return parts.group(2) + " " + parts.group(1);
    }

    static String capability(String text) {
        String name = text.strip().toUpperCase(Locale.ROOT);
        return name.equals("ALL") || name.startsWith("CAP_") ? name : "CAP_" + name;
    }
}
