package belt.provision;

import belt.core.shell.ShellScript;
import belt.provision.ssh.RemoteCommand;
import belt.provision.ssh.SshSession;
import belt.provision.ssh.Upload;
import belt.provision.step.NodeBundle;
import belt.provision.system.NodePaths;
import java.util.List;

/// Uploads node bundles to a manager, which serves them to machines that join or upgrade by themselves.
public final class BundleCache {
    private BundleCache() {}

    /// Uploads a bundle, unless the manager has it.
    public static void put(SshSession session, NodeBundle bundle) throws InterruptedException {
        if (offer(session, bundle)) {
            return;
        }
        String file = NodePaths.SHELF + "/" + bundle.sha256();
        // an upload is renamed to its path after its checksum was verified
        session.upload(Upload.of(bundle.archive(), bundle.sha256(), file).mode(0600));
    }

    /// Uploads a bundle for an upgrade.
    public static void putForUpgrade(SshSession session, NodeBundle bundle)
            throws InterruptedException {
        String file = NodePaths.UPGRADES + "/" + bundle.sha256();
        session.upload(Upload.of(bundle.archive(), bundle.sha256(), file).mode(0600));
    }

    /// Serves a bundle for an upgrade without an upload, if the manager has an intact archive of it anywhere.
    ///
    /// @return whether it now serves the bundle
    public static boolean offerForUpgrade(SshSession session, NodeBundle bundle)
            throws InterruptedException {
        String script =
                ShellScript.load(BundleCache.class, "offer-upgrade.sh")
                        .with("directory", NodePaths.UPGRADES)
                        .with("sha256", bundle.sha256())
                        .withArguments(
                                List.of(
                                        NodePaths.KEPT_ARCHIVE + bundle.sha256(),
                                        NodePaths.SHELF + "/" + bundle.sha256()))
                        .text();
        return session.run(RemoteCommand.of(script).root()).ok();
    }

    /// Serves a bundle without an upload, if the manager has it or has kept the archive from its own installation.
    ///
    /// @return whether it now serves the bundle
    public static boolean offer(SshSession session, NodeBundle bundle) throws InterruptedException {
        String file = NodePaths.SHELF + "/" + bundle.sha256();
        return session.run(
                        RemoteCommand.of(
                                        "mkdir -p -m 700 "
                                                + NodePaths.SHELF
                                                + " && test -f "
                                                + file
                                                + " || ln "
                                                + NodePaths.KEPT_ARCHIVE
                                                + bundle.sha256()
                                                + " "
                                                + file)
                                .root())
                .ok();
    }
}
