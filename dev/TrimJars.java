import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/// Copies jars without needless parts: native libraries of other systems, and signatures, since the AOT cache skips
/// classes of signed jars and the JVM verifies them one by one. Run from source by the packaging of `belt` and the node
/// bundle: `TrimJars.java ARCH TARGET-FOLDER JAR…`, ARCH as `uname -m` prints it.
public final class TrimJars {
    private static final List<String> NATIVE = List.of(".so", ".dll", ".dylib", ".jnilib", ".a");
    private static final String UNPACKED = "META-INF/native/";

    public static void main(String[] args) throws IOException {
        for (int i = 2; i < args.length; i++) {
            Path jar = Path.of(args[i]);
            copy(jar, Path.of(args[1]).resolve(jar.getFileName()), args[0]);
            unpackLibraries(jar, Path.of(args[1]), args[0]);
        }
    }

    /// Conscrypt, Netty and SQLite would unpack these in every process, which fails on a full disk or with `noexec`.
    private static void unpackLibraries(Path from, Path folder, String arch) throws IOException {
        try (var jar = new ZipFile(from.toFile())) {
            for (ZipEntry entry : jar.stream().toList()) {
                Optional<String> name = findUnpackedName(entry.getName(), arch);
                if (name.isPresent()) {
                    try (var in = jar.getInputStream(entry)) {
                        Files.copy(in, folder.resolve(name.get()));
                    }
                }
            }
        }
    }

    private static Optional<String> findUnpackedName(String name, String arch) {
        if (name.matches("org/sqlite/native/Linux(-Musl)?/" + arch + "/libsqlitejdbc\\.so")) {
            return Optional.of(name.contains("-Musl") ? "libsqlitejdbc-musl.so" : "libsqlitejdbc.so");
        }
        boolean needed =
                name.startsWith(UNPACKED) && name.endsWith(".so") && isFor(name, arch)
                        && !name.contains("tcnative"); // Ratis uses the JDK's TLS
        return needed ? Optional.of(name.substring(UNPACKED.length())) : Optional.empty();
    }

    private static void copy(Path from, Path to, String arch) throws IOException {
        try (var jar = new ZipFile(from.toFile())) {
            if (jar.stream().allMatch(entry -> wanted(entry.getName(), arch))) {
                Files.copy(from, to);
            } else {
                try (var out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(to)))) {
                    for (ZipEntry entry : jar.stream().filter(each -> wanted(each.getName(), arch)).toList()) {
                        copy(jar, entry, out);
                    }
                }
            }
        }
        // the AOT cache identifies a jar by its modification time
        Files.setLastModifiedTime(to, FileTime.from(Files.getLastModifiedTime(from).toInstant()));
    }

    private static void copy(ZipFile jar, ZipEntry entry, OutputStream out) throws IOException {
        var zip = (ZipOutputStream) out;
        var copy = new ZipEntry(entry.getName());
        copy.setTime(entry.getTime());
        zip.putNextEntry(copy);
        try (var in = jar.getInputStream(entry)) {
            if (entry.getName().equals(JarFile.MANIFEST_NAME)) {
                // A signed jar lists a digest for each class, and the JVM parses that list at every start.
                var manifest = new Manifest(in);
                manifest.getEntries().values().removeIf(section ->
                        section.keySet().stream().allMatch(name -> name.toString().endsWith("-Digest")));
                manifest.write(zip);
            } else {
                in.transferTo(zip);
            }
        }
        zip.closeEntry();
    }

    static boolean wanted(String name, String arch) {
        if (name.matches("META-INF/[^/]+\\.(SF|RSA|DSA|EC)")) {
            return false;
        }
        // nothing uses BouncyCastle's provider, which the JDK would create while it looks for one of its own: 0.2 s
        if (name.equals("META-INF/services/java.security.Provider")) {
            return false;
        }
        // HttpClient 5 only connects to the engine's Unix socket, but would keep this list in 0.8 MB of heap.
        if (name.equals("org/publicsuffix/list/effective_tld_names.dat")) {
            return false;
        }
        if (NATIVE.stream().noneMatch(name::endsWith)) {
            return true;
        }
        // The command's jars are the same on every system; only JLine has native libraries.
        if (name.startsWith("org/jline/")) {
            return name.matches(".*/(Linux|Linux-musl|Mac)/(x86_64|arm64)/.*");
        }
        return !name.startsWith(UNPACKED) && !name.startsWith("org/sqlite/") && isFor(name, arch);
    }

    /// File or folder names of native libraries vary in spelling: linux-x86-64, linux_x86_64, epoll_x86_64.
    private static boolean isFor(String name, String arch) {
        String plain = name.toLowerCase(Locale.ROOT).replace('_', '-');
        boolean foreign =
                List.of("win", "osx", "macos", "darwin", "kqueue", "sunos", "bsd", "aix").stream()
                        .anyMatch(plain::contains);
        boolean here =
                arch.equals("aarch64")
                        ? plain.contains("aarch64") || plain.contains("aarch-64")
                        : plain.contains("x86-64");
        return !foreign && here && !plain.contains("android");
    }
}
