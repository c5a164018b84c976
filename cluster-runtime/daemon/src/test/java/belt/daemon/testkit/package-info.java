/// A real cluster in one process, for the tests of several modules: start at {@link belt.daemon.testkit.TestCluster}.
@NullMarked
package belt.daemon.testkit;

import org.jspecify.annotations.NullMarked;
