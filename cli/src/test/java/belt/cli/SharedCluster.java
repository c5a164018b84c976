package belt.cli;

import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.function.ThrowingConsumer;

/// One {@link HostedCluster} for the tests of a run, one test at a time. A test leaves it whole; after one that failed the next gets
/// a new one.
final class SharedCluster implements AutoCloseable {
    /// Gives it to tests that have a parameter of its type.
    static final class Resolver implements ParameterResolver {
        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == SharedCluster.class;
        }

        @Override
        public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return context.getRoot()
                    .getStore(ExtensionContext.Namespace.GLOBAL)
                    .computeIfAbsent(SharedCluster.class, _ -> new SharedCluster());
        }
    }

    private @Nullable HostedCluster cluster;

    void use(ThrowingConsumer<HostedCluster> test) throws Throwable {
        if (cluster == null) {
            cluster = HostedCluster.start();
        }
        boolean passed = false;
        try {
            cluster.gate().reset();
            test.accept(cluster);
            passed = true;
        } finally {
            if (!passed) {
                close();
            }
        }
    }

    @Override
    public void close() throws IOException {
        if (cluster != null) {
            HostedCluster ending = cluster;
            cluster = null;
            ending.close();
        }
    }
}
