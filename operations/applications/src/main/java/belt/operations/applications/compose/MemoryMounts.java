package belt.operations.applications.compose;

import belt.core.ByteSize;
import belt.core.yaml.YamlNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// `tmpfs` and `shm_size`. A service has no such settings, but a mount of the type `tmpfs` does the same.
final class MemoryMounts {
    private static final String SHARED = "/dev/shm";

    private MemoryMounts() {}

    /// `/run`, or `/run:size=64m,mode=1770,exec`; as written, once it is known to be one.
    static Object read(YamlNode part) {
        return part.read(text -> {
            mount(text, Findings.none());
            return text;
        });
    }

    /// Turns both keys into mounts. One that `volumes` has at the same place wins.
    static void move(Map<String, Object> service, Findings findings) {
        var wanted = new ArrayList<Map<String, Object>>();
        if (service.remove("tmpfs") instanceof List<?> texts) {
            texts.reversed().forEach(text -> wanted.add(mount(String.valueOf(text), findings)));
            findings.unlikeStack().add("tmpfs");
        }
        if (service.remove("shm_size") instanceof String size && ByteSize.parse(size).bytes() > 0) {
            wanted.add(mount(SHARED + ":size=" + size, findings));
            findings.unlikeStack().add("shm_size");
        }
        var mounts =
                new ArrayList<Object>(
                        service.get("volumes") instanceof List<?> list ? list : List.of());
        int given = mounts.size();
        for (Map<String, Object> mount : wanted) {
            if (mounts.stream()
                    .noneMatch(each ->
                            String.valueOf(mount.get("target"))
                                    .equals(Layer.copy(each).get("target")))) {
                mounts.add(given, mount);
            }
        }
        if (mounts.size() > given) {
            service.put("volumes", mounts);
        }
    }

    private static Map<String, Object> mount(String text, Findings findings) {
        String[] parts = text.split(":", 2);
        var mount = new LinkedHashMap<String, Object>();
        mount.put("type", "tmpfs");
        mount.put("target", MountShape.absolute(parts[0]));
        var tmpfs = new LinkedHashMap<String, Object>();
        var options = new ArrayList<String>();
        for (String option : parts.length < 2 ? new String[0] : parts[1].split(",", -1)) {
            String value = option.substring(option.indexOf('=') + 1);
            switch (option.replaceFirst("=.*", "=")) {
                case "size=" -> {
                    ByteSize.parse(value);
                    tmpfs.put("size", value);
                }
                case "mode=" -> tmpfs.put("mode", Shape.octal(value));
                case "ro" -> mount.put("read_only", true);
                case "", "rw", "noexec", "nosuid", "nodev" -> {} // so it is anyway
                case "exec", "suid", "dev", "uid=", "gid=", "nr_inodes=", "noatime", "relatime" ->
                        options.add(option);
                default -> findings.ignored().add("tmpfs option " + option);
            }
        }
        if (!options.isEmpty()) {
            tmpfs.put("options", options);
        }
        if (!tmpfs.isEmpty()) {
            mount.put("tmpfs", tmpfs);
        }
        return mount;
    }
}
