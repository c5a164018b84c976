package belt.provision;

import belt.provision.ssh.RemoteCommand;
import belt.provision.ssh.SshSession;
import belt.provision.ssh.Upload;
import belt.provision.step.NodeBundle;
import belt.provision.system.NodePaths;

/// Uploads node bundles to a manager, which serves them to machines that join by themselves.
public final class BundleCache {
    private BundleCache() {}

    /// Uploads a bundle, unless the manager has it.
    public static void put(SshSession session, NodeBundle bundle) throws InterruptedException {
        String file = NodePaths.SHELF + "/" + bundle.sha256();
        var look =
                RemoteCommand.of("mkdir -p -m 700 " + NodePaths.SHELF + " && test -f " + file)
                        .root();
        if (session.run(look).ok()) {
            return;
        }
        // an upload is renamed to its path after its checksum was verified
        session.upload(Upload.of(bundle.archive(), bundle.sha256(), file).mode(0600));
    }
}
