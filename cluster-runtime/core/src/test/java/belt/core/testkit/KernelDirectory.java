package belt.core.testkit;

import belt.core.kernel.KernelProfile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// A directory that stands for a machine's `/proc` and `/etc`, so that no test changes the real kernel.
public record KernelDirectory(Path root) {
    public static final String DROP_IN = "etc/sysctl.d/90-belt.conf";

    /// A machine with its own kernel, in which every setting of the profile is 128.
    public static KernelDirectory create(Path root) {
        var kernel = new KernelDirectory(root);
        KernelProfile.of(1000, 0).minimums().keySet().forEach(key -> kernel.set(key, 128));
        kernel.set("vm.max_map_count", 65_530);
        return kernel.inPidNamespace(4_026_531_836L);
    }

    public KernelDirectory inPidNamespace(long inode) {
        Path link = root.resolve("proc/self/ns/pid");
        try {
            Files.createDirectories(link.resolveSibling(""));
            Files.deleteIfExists(link);
            Files.createSymbolicLink(link, Path.of("pid:[" + inode + "]"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return this;
    }

    /// Turns it into a container with its own network and PID namespaces.
    public KernelDirectory contained() {
        remove(file("net.core.netdev_max_backlog"));
        remove(file("net.ipv4.neigh.default.gc_thresh3"));
        return inPidNamespace(4_026_532_500L);
    }

    public String get(String key) {
        return read(file(key));
    }

    public void set(String key, Object value) {
        write(file(key), value.toString());
    }

    /// Empty if the file does not exist.
    public String read(String name) {
        try {
            return exists(name) ? Files.readString(root.resolve(name)) : "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public boolean exists(String name) {
        return Files.exists(root.resolve(name));
    }

    public void write(String name, String text) {
        try {
            Files.createDirectories(root.resolve(name).resolveSibling(""));
            Files.writeString(root.resolve(name), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public void remove(String name) {
        try {
            Files.delete(root.resolve(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String file(String key) {
        return "proc/sys/" + key.replace('.', '/');
    }
}
