package belt.cluster;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Tests that share a cluster to save time, and do not depend on each other: each one finds the cluster as {@link #make}
/// leaves it, and leaves it so. After a failure the next test gets a new cluster.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class SharedCluster {
    /// A test after which the cluster is of no use to others. It runs last.
    @Target(ElementType.METHOD)
    @Retention(RetentionPolicy.RUNTIME)
    @Order(Integer.MAX_VALUE)
    @interface UsesItUp {}

    /// Works in a new folder for each cluster.
    @SuppressWarnings("NullAway.Init") // set before each test
    Operator operator;

    private Path folders;

    /// The host before the cluster; null while there is none.
    private @Nullable HostState before;

    private @Nullable Throwable notMade;

    @RegisterExtension final AfterEachCallback afterTest = this::afterTest;

    /// Makes the cluster, with {@link #operator}.
    abstract void make() throws Exception;

    /// Removes it, or what a test has left of it.
    abstract void remove() throws Exception;

    /// The cluster's state and logs: it no longer exists when the report of a failed run is read.
    abstract String portrait() throws InterruptedException;

    /// Programs that the tests need, beside those of every cluster.
    List<String> programs() {
        return List.of();
    }

    @BeforeAll
    final void takeFolder(@TempDir Path folder) {
        folders = folder;
    }

    @BeforeEach
    final void needTheCluster() throws Exception {
        Needs.assumeMet();
        programs().forEach(Needs::assumeProgram);
        if (notMade != null) {
            throw new AssertionError("the cluster could not be made for an earlier test", notMade);
        }
        if (before == null) {
            operator = new Operator(Operator.CLONE, Files.createTempDirectory(folders, "work"));
            before = HostState.now();
            try {
                make();
            } catch (Exception | AssertionError e) {
                notMade = e;
                throw e;
            }
        }
    }

    private void afterTest(ExtensionContext test) throws Exception {
        if (before != null && test.getExecutionException().isPresent()) {
            System.err.println(portrait());
            before = null;
            remove();
        } else if (test.getRequiredTestMethod().isAnnotationPresent(UsesItUp.class)) {
            removeWithoutATrace();
        }
    }

    @AfterAll
    final void removeWithoutATrace() throws Exception {
        HostState then = before;
        before = null;
        if (then != null) {
            remove();
            Operator.becomes("what is left", () -> HostState.leftSince(then), Set.of());
        }
    }
}
