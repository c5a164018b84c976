package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.StopRequest;
import belt.core.testkit.BeltClasses;
import belt.operations.access.AccessWiring;
import belt.operations.access.api.Apis;
import belt.operations.access.ssh.ClusterSsh;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.cluster.ClusterProviders;
import belt.operations.workspace.invocation.CommandSession;
import belt.operations.workspace.invocation.Connections;
import belt.operations.workspace.invocation.Environment;
import belt.operations.workspace.invocation.Invocation;
import belt.operations.workspace.invocation.Limits;
import belt.operations.workspace.invocation.Prompt;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.state.Access;
import belt.operations.workspace.state.ClusterState;
import belt.operations.workspace.state.Workspace;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The dependency rules inside `operations` (docs/design/operations.md).
class OperationsArchitectureTest {
    private static final String ROOT = "belt.operations";

    /// Each subject may depend on those before it.
    private static final List<String> SUBJECTS =
            List.of(
                    "workspace",
                    "access",
                    "machines",
                    "applications",
                    "data",
                    "membership",
                    "diagnosis",
                    "up");

    /// The context's own types.
    private static final Set<String> CONTEXT =
            names(Invocation.class, CommandSession.class, ClusterContext.class);

    /// The parts of the context that describe the command.
    private static final Set<String> COMMAND_PARTS =
            names(
                    Environment.class,
                    Reporter.class,
                    Prompt.class,
                    StopRequest.class,
                    Limits.class,
                    Access.class);

    /// The parts that give access to a cluster.
    private static final Set<String> CLUSTER_PARTS =
            names(
                    Workspace.class,
                    ClusterState.class,
                    ClusterProviders.class,
                    Connections.class,
                    Apis.class,
                    ClusterSsh.class);

    private static final int MAX_HELD = 4;
    private static final int MAX_HANDED_OUT = 2;

    private static final JavaClasses OPERATIONS =
            BeltClasses.MAIN.that(JavaClass.Predicates.resideInAPackage(ROOT + ".."));

    @Test
    void subjectsDependOnlyOnEarlierOnes() {
        assertThat(
                        OPERATIONS.stream()
                                .map(OperationsArchitectureTest::subject)
                                .filter(name -> !name.isEmpty())
                                .distinct())
                .containsExactlyInAnyOrderElementsOf(SUBJECTS);
        assertThat(
                        OPERATIONS.stream()
                                .flatMap(type ->
                                        dependencies(type)
                                                .filter(other -> rank(other) > rank(type))
                                                .map(other ->
                                                        type.getName()
                                                                + " uses "
                                                                + other.getName())))
                .isEmpty();
    }

    @Test
    void onlyWiringClassesKnowTheContextOrOtherWiringClasses() {
        assertThat(ordinary().filter(OperationsArchitectureTest::knowsContext))
                .as("take the needed collaborators through the constructor")
                .isEmpty();
    }

    @Test
    void noOtherClassHoldsMostOfTheContext() {
        assertThat(ordinary().filter(type -> held(type) > MAX_HELD))
                .as("split the class, or give it a higher-level collaborator")
                .isEmpty();
    }

    @Test
    void noOtherClassHandsOutPartsOfTheContext() {
        assertThat(ordinary().filter(type -> handedOut(type) > MAX_HANDED_OUT))
                .as("pass the parts to the classes that use them")
                .isEmpty();
    }

    record Bag(
            Environment environment,
            Reporter out,
            Prompt prompt,
            Limits limits,
            Supplier<StopRequest> stop) {}

    record Locator(Supplier<AccessWiring> wiring) {}

    @Test
    void theRulesDetectADisguisedContext() {
        JavaClasses samples =
                new ClassFileImporter().importClasses(Bag.class, Locator.class, UsesBag.class);

        assertThat(knowsContext(samples.get(Locator.class))).isTrue();
        assertThat(held(samples.get(Bag.class))).isGreaterThan(MAX_HELD);
        assertThat(handedOut(samples.get(Bag.class))).isGreaterThan(MAX_HANDED_OUT);
    }

    record UsesBag(Bag bag) {
        List<Object> parts() {
            return List.of(bag.out(), bag.limits(), bag.stop());
        }
    }

    private static Stream<JavaClass> ordinary() {
        return OPERATIONS.stream().filter(type -> !isContextOrWiring(outermost(type)));
    }

    private static boolean knowsContext(JavaClass type) {
        return dependencies(type).anyMatch(OperationsArchitectureTest::isContextOrWiring);
    }

    /// A subject has one wiring class, such as `access.AccessWiring`.
    private static boolean isContextOrWiring(JavaClass type) {
        String subject = subject(type);
        return CONTEXT.contains(type.getName())
                || type.getName().equalsIgnoreCase(ROOT + "." + subject + "." + subject + "Wiring");
    }

    private static long held(JavaClass type) {
        return type.getAllFields().stream()
                .flatMap(field -> field.getAllInvolvedRawTypes().stream())
                .map(JavaClass::getName)
                .filter(COMMAND_PARTS::contains)
                .distinct()
                .count();
    }

    /// The number of parts that other classes obtain from a type's fields and methods.
    private static long handedOut(JavaClass type) {
        return Stream.concat(
                        type.getAllFields().stream()
                                .filter(OperationsArchitectureTest::isUsedByOthers)
                                .map(field -> field.getType()),
                        type.getAllMethods().stream()
                                .filter(OperationsArchitectureTest::isUsedByOthers)
                                .map(method -> method.getReturnType()))
                .flatMap(result -> result.getAllInvolvedRawTypes().stream())
                .map(JavaClass::getName)
                .filter(name -> !name.equals(type.getName()))
                .filter(name -> COMMAND_PARTS.contains(name) || CLUSTER_PARTS.contains(name))
                .distinct()
                .count();
    }

    private static boolean isUsedByOthers(JavaMember member) {
        String owner = member.getOwner().getName();
        return member.getAccessesToSelf().stream()
                .map(JavaAccess::getOriginOwner)
                .map(JavaClass::getName)
                .anyMatch(user -> !user.equals(owner) && !user.startsWith(owner + "$"));
    }

    private static Stream<JavaClass> dependencies(JavaClass type) {
        return type.getDirectDependenciesFromSelf().stream()
                .map(dependency -> dependency.getTargetClass().getBaseComponentType())
                .distinct();
    }

    private static JavaClass outermost(JavaClass type) {
        return type.getEnclosingClass().map(OperationsArchitectureTest::outermost).orElse(type);
    }

    private static int rank(JavaClass type) {
        return SUBJECTS.indexOf(subject(type));
    }

    /// Empty for a class outside all subjects.
    private static String subject(JavaClass type) {
        String name = type.getPackageName();
        return name.startsWith(ROOT + ".")
                ? name.substring(ROOT.length() + 1).split("\\.", -1)[0]
                : "";
    }

    private static Set<String> names(Class<?>... types) {
        return Stream.of(types).map(Class::getName).collect(Collectors.toSet());
    }
}
