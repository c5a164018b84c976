package belt.farm;

import belt.agent.upgrade.Installation;
import belt.core.Sha256;
import belt.model.NodeBuild;
import belt.model.NodeBuild.Phase;
import belt.model.upgrade.Bundle;
import java.io.IOException;
import java.time.Duration;
import java.util.function.UnaryOperator;

/// The effects of a worker's own upgrade, and of its watchdog. No bytes travel between machines.
record SimulatedInstallation(SimulatedMachine machine, NodeBuild build) implements Installation {

    /// What a machine remembers of its last trial.
    ///
    /// @param outcome completes the build that runs afterward
    record Trial(String previous, UnaryOperator<NodeBuild> outcome) {
        static final Trial NONE = new Trial("", UnaryOperator.identity());
    }

    @Override
    public NodeBuild read() {
        return machine.trial.outcome().apply(build);
    }

    @Override
    public void stage(Bundle bundle, Archive archive) {
        machine.bundles.put(bundle.version(), bundle.digest());
    }

    @Override
    public void beginTrial(String upgrade, Bundle bundle, Duration timeout) {
        String previous = machine.linkedVersion;
        inBackground(() -> {
            restart(bundle.version(), new Trial(previous, each -> each.at(upgrade, Phase.TRIAL)));
            if (!machine.isBeltdRunning()) {
                String error = "the new beltd did not start; rolled back to beltd " + previous;
                restart(previous, new Trial(previous, each -> each.failed(upgrade, error)));
            }
        });
    }

    @Override
    public void confirm() throws IOException {
        String upgrade = read().upgrade();
        machine.trial = new Trial(machine.trial.previous(), each -> each.at(upgrade, Phase.DONE));
        MachineDisk disk = machine.disk;
        String inputs =
                build.digest()
                        + disk.read("/etc/belt/beltd.yaml")
                        + disk.read("/etc/systemd/system/beltd.service");
        disk.write("/etc/belt/.applied", Sha256.ofText(inputs) + "\n");
    }

    @Override
    public void revert() {
        inBackground(() -> restart(machine.trial.previous(), Trial.NONE));
    }

    private void restart(String version, Trial trial) throws Exception {
        machine.stopBeltd();
        machine.linkedVersion = version;
        machine.trial = trial;
        machine.startBeltd();
    }

    private interface Work {
        void run() throws Exception;
    }

    /// Stopping beltd interrupts the caller.
    private void inBackground(Work work) {
        Thread.startVirtualThread(() -> {
            try {
                work.run();
            } catch (Exception e) {
                System.err.println(machine.name + " failed to restart beltd: " + e);
            }
        });
    }
}
