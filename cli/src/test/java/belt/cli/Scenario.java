package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.hosts.ChangeGate.Change;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/// An operation that can be made again and again in one cluster, and has the same end however it is interrupted.
///
/// @param prepare gives the cluster a reason for it
record Scenario(Function<HostedCluster, Attempt> prepare) {
    /// At the end of a line. belt leaves it out of what it recommends: whoever continues accepts the risk again.
    static final String COST = " --accept-risk cost";

    /// @param line the words behind `belt`
    /// @param node the one that the test's name for a change of a machine means by `NODE`
    /// @param check asserts the end, and takes back what would not leave the cluster whole
    record Attempt(String line, String node, Runnable check) {}

    /// Runs it undisturbed.
    ///
    /// @return its changes
    List<Change> run(HostedCluster cluster) {
        Attempt attempt = prepare.apply(cluster);
        cluster.gate().reset();
        cluster.belt(attempt.line());
        List<Change> changes = cluster.gate().changes();
        verify(cluster, attempt);
        return changes.stream().map(each -> renamed(each, attempt.node() + ":", "NODE:")).toList();
    }

    /// Interrupts it at a change, and continues as belt recommends.
    void run(HostedCluster cluster, Interruption how, Change at) {
        Attempt attempt = prepare.apply(cluster);
        String goOn = how.cut(cluster, attempt.line(), renamed(at, "NODE:", attempt.node() + ":"));
        cluster.belt(attempt.line().endsWith(COST) ? goOn + COST : goOn);
        verify(cluster, attempt);
    }

    /// A test for each change of an undisturbed run and each of these interruptions.
    Stream<DynamicTest> sweep(SharedCluster shared, Interruption... kinds) throws Throwable {
        var changes = new ArrayList<Change>();
        shared.use(cluster -> changes.addAll(run(cluster)));
        assertThat(changes).isNotEmpty();
        var tests = new ArrayList<DynamicTest>();
        for (Interruption how : kinds) {
            for (Change at : changes) {
                tests.add(
                        DynamicTest.dynamicTest(
                                how + " at " + at,
                                () -> shared.use(cluster -> run(cluster, how, at))));
            }
        }
        return tests.stream();
    }

    private static Change renamed(Change change, String name, String to) {
        return new Change(change.what().replace(name, to), change.time());
    }

    private static void verify(HostedCluster cluster, Attempt attempt) {
        attempt.check().run();
        cluster.assertWhole();
    }
}
