package belt.operations.applications.compose;

import belt.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Replaces `volumes_from` with the mounts of the named services.
record VolumesFrom(Map<String, LocatedService> services) {
    static final String KEY = "volumes_from";

    void resolve() {
        services.values().forEach(this::resolve);
    }

    private void resolve(LocatedService service) {
        List<String> sources = service.keys().texts(KEY);
        service.keys().remove(KEY); // also ends a cycle
        if (sources.isEmpty()) {
            return;
        }
        var mounts = new LinkedHashMap<String, JsonObject>();
        for (String source : sources) {
            inherit(service, source).forEach(mount -> mounts.put(mount.text("target"), mount));
        }
        service.keys().objects("volumes").forEach(mount -> mounts.put(mount.text("target"), mount));
        service.keys().put(List.copyOf(mounts.values()), "volumes");
    }

    private List<JsonObject> inherit(LocatedService service, String source) {
        String name = source.replaceFirst(":r[ow]$", "");
        LocatedService owner = services.get(name);
        if (owner == null) {
            service.reject(KEY, name + " is not an enabled service; mount a named volume instead");
            return List.of();
        }
        resolve(owner);
        List<JsonObject> mounts =
                owner.keys().objects("volumes").stream()
                        .filter(mount -> !mount.text("type").equals("tmpfs"))
                        .toList();
        if (mounts.isEmpty() || mounts.stream().anyMatch(mount -> mount.text("source").isEmpty())) {
            service.reject(
                    KEY, "anonymous volumes cannot be shared; mount named volumes in " + name);
            return List.of();
        }
        service.dependOn(name);
        service.note(
                KEY,
                "shares the mounts that the file lists for "
                        + name
                        + ", but no volumes that only its image declares");
        if (source.endsWith(":ro")) {
            mounts.forEach(mount -> mount.put(true, "read_only"));
        }
        return mounts;
    }
}
