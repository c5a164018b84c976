package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.json.JsonObject;
import belt.core.json.JsonReader;
import belt.core.testkit.BeltClasses;
import belt.model.ServiceSpec;
import belt.spec.json.SpecCodec;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaParameterizedType;
import com.tngtech.archunit.core.domain.JavaType;
import com.tngtech.archunit.core.domain.JavaWildcardType;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.ConstantPool;
import java.lang.constant.ConstantDescs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Keeps untyped JSON at the edges of the operator's side. A class uses it if it depends on a JSON object or parser, or if it stores, accepts,
/// fetches or inspects a map of untyped values. Building such a map for a command's output is allowed.
class UntypedJsonArchitectureTest {
    private static final List<Class<?>> UNTYPED = List.of(JsonObject.class, JsonReader.class);

    /// Packages and classes, one per line, grouped by the reason for the exception.
    private static List<String> allowed() throws IOException {
        return Files.readAllLines(Path.of("src/test/resources/untyped-json.txt")).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
    }

    private static List<String> users() {
        return BeltClasses.MAIN.stream()
                .filter(type -> type.getName().matches("belt\\.(cli|operations)\\..*"))
                .filter(UntypedJsonArchitectureTest::usesUntypedJson)
                .map(type -> type.getName().replaceFirst("\\$.*", ""))
                .distinct()
                .sorted()
                .toList();
    }

    private static boolean covers(String entry, String type) {
        return type.equals(entry) || type.startsWith(entry + ".");
    }

    @Test
    void onlyReadersAndPassThroughCommandsUseUntypedJson() throws IOException {
        List<String> allowed = allowed();
        assertThat(users())
                .filteredOn(type -> allowed.stream().noneMatch(entry -> covers(entry, type)))
                .as("classes that must use the model's types instead of untyped JSON")
                .isEmpty();
    }

    @Test
    void everyExceptionIsNeeded() throws IOException {
        List<String> users = users();
        assertThat(allowed())
                .filteredOn(entry -> users.stream().noneMatch(type -> covers(entry, type)))
                .as("obsolete lines of untyped-json.txt")
                .isEmpty();
    }

    record Wrapper(List<JsonObject> documents) {}

    record Tree(Optional<Map<String, List<?>>> members) {}

    record Fetcher(ServiceSpec spec) {
        String name() {
            return String.valueOf(SpecCodec.SERVICE.encode(spec).get("Name"));
        }
    }

    record Inspector(Object value) {
        boolean named() {
            return value instanceof Map<?, ?> map && map.containsKey("Name");
        }
    }

    record Switcher(Object value) {
        int size() {
            return switch (value) {
                case Map<?, ?> map -> map.size();
                default -> 0;
            };
        }
    }

    @ParameterizedTest
    @ValueSource(
            classes = {Wrapper.class, Tree.class, Fetcher.class, Inspector.class, Switcher.class})
    void findsUntypedJsonUnderAnyName(Class<?> type) {
        assertThat(
                        usesUntypedJson(
                                new ClassFileImporter()
                                        .importClasses(type, SpecCodec.class)
                                        .get(type)))
                .isTrue();
    }

    private static boolean usesUntypedJson(JavaClass type) {
        return type.getDirectDependenciesFromSelf().stream()
                        .anyMatch(each -> isUntyped(each.getTargetClass()))
                || type.getInstanceofChecks().stream()
                        .anyMatch(check -> check.getRawType().isAssignableTo(Map.class))
                || switchesOnMaps(type)
                || type.getFields().stream().anyMatch(field -> isUntyped(field.getType()))
                || type.getCodeUnits().stream()
                        .flatMap(unit -> unit.getParameterTypes().stream())
                        .anyMatch(UntypedJsonArchitectureTest::isUntyped)
                || called(type)
                        .filter(unit -> !buildsOutput(unit))
                        .anyMatch(unit -> isUntyped(unit.getReturnType()));
    }

    /// ArchUnit does not report the type patterns of a switch, which are arguments of a bootstrap method.
    private static boolean switchesOnMaps(JavaClass type) {
        try (InputStream in = type.getSource().orElseThrow().getUri().toURL().openStream()) {
            ConstantPool pool = ClassFile.of().parse(in.readAllBytes()).constantPool();
            return IntStream.range(0, pool.bootstrapMethodCount())
                    .mapToObj(pool::bootstrapMethodEntry)
                    .flatMap(method -> method.arguments().stream())
                    .anyMatch(argument -> argument.constantValue().equals(ConstantDescs.CD_Map));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Stream<JavaCodeUnit> called(JavaClass type) {
        return type.getCodeUnitAccessesFromSelf().stream()
                .<JavaCodeUnit>flatMap(access -> access.getTarget().resolveMember().stream())
                .filter(unit -> unit.getOwner().getName().startsWith("belt."));
    }

    /// A command's method that returns a map which it has built from typed values.
    private static boolean buildsOutput(JavaCodeUnit unit) {
        return unit.getOwner().getName().startsWith("belt.cli.")
                && unit.getRawReturnType().isAssignableTo(Map.class)
                && unit.getParameterTypes().stream()
                        .noneMatch(UntypedJsonArchitectureTest::isUntyped);
    }

    private static boolean isUntyped(JavaType type) {
        if (type instanceof JavaParameterizedType generic) {
            List<JavaType> arguments = generic.getActualTypeArguments();
            return (type.toErasure().getName().matches("java\\.util\\..*Map")
                            && isAnyValue(arguments.getLast()))
                    || arguments.stream().anyMatch(UntypedJsonArchitectureTest::isUntyped);
        }
        if (type instanceof JavaWildcardType wildcard) {
            return wildcard.getUpperBounds().stream()
                    .anyMatch(UntypedJsonArchitectureTest::isUntyped);
        }
        return UNTYPED.stream().anyMatch(type.toErasure()::isEquivalentTo);
    }

    private static boolean isAnyValue(JavaType type) {
        if (type instanceof JavaParameterizedType generic) {
            return type.toErasure().isEquivalentTo(List.class)
                    && isAnyValue(generic.getActualTypeArguments().getFirst());
        }
        return (type instanceof JavaClass || type instanceof JavaWildcardType)
                && type.toErasure().isEquivalentTo(Object.class);
    }
}
