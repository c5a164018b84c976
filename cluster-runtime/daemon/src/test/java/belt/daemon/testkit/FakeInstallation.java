package belt.daemon.testkit;

import belt.agent.upgrade.Installation;
import belt.core.Sha256;
import belt.model.NodeBuild;
import belt.model.NodeBuild.Phase;
import belt.model.upgrade.Bundle;
import java.io.IOException;
import java.time.Duration;

/// Lets a {@link TestNode} upgrade itself: it downloads the archive, and restarts as the build with that digest.
public final class FakeInstallation implements Installation {

    public static final String SETUP = "setup";

    private final TestNode node;
    private volatile NodeBuild build = NodeBuild.of("a".repeat(64), SETUP);
    private volatile NodeBuild previous = build;
    private volatile String staged = "";
    private volatile boolean held;

    /// Restarts the node.
    public FakeInstallation(TestNode node) {
        this.node = node;
        node.machine().installedAs(this);
        node.restart();
    }

    /// Delays downloads.
    public void hold(boolean wanted) {
        held = wanted;
    }

    @Override
    public NodeBuild read() {
        return build;
    }

    @Override
    public void stage(Bundle bundle, Archive archive) throws IOException, InterruptedException {
        Await.until("the test lets it download", () -> !held);
        staged = Sha256.ofFile(archive.fetch());
    }

    @Override
    public void beginTrial(String upgrade, Bundle bundle, Duration timeout) {
        previous = build;
        restartAs(NodeBuild.of(staged, SETUP).at(upgrade, Phase.TRIAL));
    }

    @Override
    public void confirm() {
        build = build.at(build.upgrade(), Phase.DONE);
    }

    @Override
    public void revert() {
        restartAs(previous);
    }

    private void restartAs(NodeBuild next) {
        build = next;
        Thread.ofPlatform().start(node::restart);
    }
}
