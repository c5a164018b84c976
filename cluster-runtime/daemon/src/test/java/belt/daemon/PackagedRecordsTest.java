package belt.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import belt.linux.Command;
import java.lang.classfile.ClassFile;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.reflect.Constructor;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Packaging rewrites `equals` and `hashCode` of records (`dev/RecordMethods.java`).
class PackagedRecordsTest {
    public record Sample(
            boolean z,
            byte b,
            char c,
            short s,
            int i,
            long j,
            float f,
            double d,
            @Nullable String text) {}

    @Test
    void behaveLikeTheOriginalsWithoutInvokedynamic(@TempDir Path directory) throws Exception {
        String name = Sample.class.getName().replace('.', '/') + ".class";
        Path jar = directory.resolve("sample.jar");
        try (var out = new ZipOutputStream(Files.newOutputStream(jar));
                var in = Objects.requireNonNull(Sample.class.getResourceAsStream("/" + name))) {
            out.putNextEntry(new ZipEntry(name));
            in.transferTo(out);
        }
        Path target = Files.createDirectory(directory.resolve("target"));
        // Command sets the POSIX locale, in which Java cannot open a non-ASCII path.
        Command.of(
                        "env",
                        "LC_ALL=C.UTF-8",
                        System.getProperty("java.home") + "/bin/java",
                        "-XX:TieredStopAtLevel=1",
                        "../../dev/TrimJars.java",
                        "x86_64",
                        target.toString(),
                        jar.toString())
                .within(Duration.ofMinutes(3))
                .output();

        try (var loader =
                        new URLClassLoader(
                                new URL[] {target.resolve("sample.jar").toUri().toURL()}, null);
                var in = Objects.requireNonNull(loader.getResourceAsStream(name))) {
            assertThat(ClassFile.of().parse(in.readAllBytes()).methods())
                    .filteredOn(method ->
                            method.code()
                                    .orElseThrow()
                                    .elementStream()
                                    .anyMatch(InvokeDynamicInstruction.class::isInstance))
                    .extracting(method -> method.methodName().stringValue())
                    .containsExactly("toString");
            compare(loader.loadClass(Sample.class.getName()).getConstructors()[0]);
        }
    }

    private static void compare(Constructor<?> packaged) throws Exception {
        List<Object> base =
                List.of(true, (byte) -1, 'a', (short) -2, 3, 1L << 40, Float.NaN, 0.0, "a");
        var others =
                new ArrayList<@Nullable Object>(
                        List.of(false, (byte) 1, 'b', (short) 2, 4, 1L << 41, 1f, -0.0));
        others.add(null);
        for (int i = 0; i < base.size(); i++) {
            var values = new ArrayList<@Nullable Object>(base);
            values.set(i, others.get(i));
            assertThat(packaged.newInstance(values.toArray()))
                    .isEqualTo(packaged.newInstance(values.toArray()))
                    .isNotEqualTo(packaged.newInstance(base.toArray()))
                    .isNotEqualTo("another type")
                    .hasSameHashCodeAs(
                            Sample.class.getConstructors()[0].newInstance(values.toArray()));
        }
    }
}
