package belt.operations.applications.stack;

import belt.model.FileKind;
import java.util.Locale;

/// Identifies an object of a stack by its name in the cluster.
public record ObjectName(Kind kind, String name) {
    public enum Kind {
        SERVICE,
        NETWORK,
        VOLUME,
        SECRET,
        CONFIG;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public static ObjectName service(String name) {
        return new ObjectName(Kind.SERVICE, name);
    }

    /// One of a service's keys in its file, such as `dns`.
    public static ObjectName serviceKey(String service, String key) {
        return service(service + "/" + key);
    }

    public static ObjectName network(String name) {
        return new ObjectName(Kind.NETWORK, name);
    }

    public static ObjectName volume(String name) {
        return new ObjectName(Kind.VOLUME, name);
    }

    public static ObjectName file(FileKind kind, String name) {
        return new ObjectName(kind == FileKind.SECRET ? Kind.SECRET : Kind.CONFIG, name);
    }

    @Override
    public String toString() {
        return kind.word() + " " + name;
    }
}
