package belt.operations.applications.compose;

import belt.core.yaml.YamlNode;
import belt.core.yaml.YamlProblem;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/// What a service mounts: `/data`, `data:/data`, `./site:/srv:ro`, or keys and values. The result is the long form; where a
/// folder of the node is meant its `type` is `bind`.
final class MountShape {
    private static final Set<String> PROPAGATION =
            Set.of("private", "rprivate", "shared", "rshared", "slave", "rslave");

    /// Options that only other programs or systems support.
    private static final Set<String> WITHOUT_MEANING =
            Set.of("z", "Z", "U", "cached", "delegated", "consistent", "copy");

    private static final Shape LONG =
            Shape.keys(
                    Map.of(
                            "type",
                            Shape.oneOf("volume", "bind", "tmpfs", "npipe", "cluster", "image"),
                            "source",
                            Shape.TEXT,
                            "target",
                            part -> part.read(MountShape::absolute),
                            "read_only",
                            Shape.FLAG,
                            "consistency",
                            Shape.TEXT,
                            ExtensionKeys.KEY,
                            ExtensionReader.shape(ExtensionKeys.MOUNT),
                            "bind",
                            Shape.keys(
                                    Map.of(
                                            "propagation",
                                            Shape.oneOf(PROPAGATION.toArray(String[]::new)),
                                            "create_host_path",
                                            Shape.IGNORED,
                                            "selinux",
                                            Shape.TEXT,
                                            "recursive",
                                            Shape.IGNORED)),
                            "volume",
                            Shape.keys(
                                    Map.of(
                                            "nocopy",
                                            Shape.FLAG,
                                            "subpath",
                                            Shape.TEXT,
                                            "labels",
                                            Shape.IGNORED)),
                            "tmpfs",
                            Shape.keys(Map.of("size", Shape.SIZE, "mode", Shape.IGNORED)),
                            "image",
                            Shape.keys(Map.of("subpath", Shape.TEXT))));

    private MountShape() {}

    static Object read(YamlNode part) {
        if (!part.isMapping()) {
            return part.read(MountShape::shortForm);
        }
        Map<?, ?> mount = (Map<?, ?>) LONG.read(part);
        String type = String.valueOf(mount.get("type"));
        if (!mount.containsKey("type") || !mount.containsKey("target")) {
            String missing = mount.containsKey("type") ? "target" : "type";
            throw part.bad(YamlProblem.MISSING_KEY, "the key " + missing + " is missing");
        }
        boolean source = !String.valueOf(mount.get("source")).isEmpty();
        boolean named = mount.containsKey("source") && source;
        if (named == type.equals("tmpfs") && !type.equals("volume")) {
            throw part.bad(
                    YamlProblem.BAD_VALUE,
                    "a mount of type "
                            + type
                            + (named ? " cannot have a source" : " needs a source"));
        }
        boolean anonymousBackup =
                type.equals("volume")
                        && !named
                        && !Layer.copy(mount.get(ExtensionKeys.KEY)).containsKey("bind");
        if (mount.containsKey(ExtensionKeys.KEY) && !type.equals("bind") && !anonymousBackup) {
            throw part.bad(
                    YamlProblem.UNKNOWN_KEY,
                    "x-belt must be directly under a service, a volume or a mount of type bind; an anonymous volume accepts only x-belt.backup and x-belt.snapshot");
        }
        for (String other : Set.of("bind", "volume", "tmpfs", "image")) {
            if (mount.containsKey(other) && !other.equals(type)) {
                throw part.bad(
                        YamlProblem.BAD_VALUE,
                        "the key " + other + " cannot be used with the type " + type);
            }
        }
        return mount;
    }

    static Object shortForm(String text) {
        String[] parts = text.split(":", -1);
        if (parts.length > 3) {
            throw new IllegalArgumentException("too many colons for SOURCE:TARGET:OPTIONS");
        }
        for (String part : parts) {
            if (part.isEmpty()) {
                throw new IllegalArgumentException("expected a value on both sides of each colon");
            }
        }
        var mount = new LinkedHashMap<String, Object>();
        String source = parts.length == 1 ? "" : parts[0];
        mount.put("type", isPath(source) ? "bind" : "volume");
        if (!source.isEmpty()) {
            mount.put("source", source);
        }
        mount.put("target", absolute(parts[parts.length == 1 ? 0 : 1]));
        if (parts.length == 3) {
            for (String option : parts[2].split(",")) {
                add(option, mount);
            }
        }
        return mount;
    }

    static String absolute(String target) {
        if (!target.startsWith("/")) {
            throw new IllegalArgumentException(
                    "expected an absolute container path instead of '" + target + "'");
        }
        return target;
    }

    private static boolean isPath(String source) {
        return !source.isEmpty() && "./~".indexOf(source.charAt(0)) >= 0;
    }

    private static void add(String option, Map<String, Object> mount) {
        if (option.equals("ro")) {
            mount.put("read_only", true);
        } else if (option.equals("rw")) {
            mount.remove("read_only");
        } else if (option.equals("nocopy")) {
            mount.put("volume", Map.of("nocopy", true));
        } else if (PROPAGATION.contains(option)) {
            addBindOption(mount, "propagation", option);
        } else if (option.matches("[zZ]") && "bind".equals(mount.get("type"))) {
            addBindOption(mount, "selinux", option);
        } else if (!WITHOUT_MEANING.contains(option)) {
            mount.put("option '" + option + "'", Shape.Ignored.HERE); // as Docker does
        }
    }

    private static void addBindOption(Map<String, Object> mount, String key, String value) {
        Map<String, Object> bind = Layer.copy(mount.get("bind"));
        bind.put(key, value);
        mount.put("bind", bind);
    }
}
