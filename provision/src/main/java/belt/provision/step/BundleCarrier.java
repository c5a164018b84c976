package belt.provision.step;

import belt.provision.ssh.SshSession;
import belt.provision.ssh.Upload;
import java.util.function.LongConsumer;

/// Transfers a node bundle's archive to a machine. The default sends it from here; another implementation may copy it
/// from a nearby machine that has it.
@FunctionalInterface
public interface BundleCarrier {
    /// @param path the archive's target path, where its checksum must match the bundle's
    /// @param progress receives the number of bytes transferred
    void bring(SshSession session, NodeBundle bundle, String path, LongConsumer progress)
            throws InterruptedException;

    /// Sends the archive from this machine.
    static BundleCarrier upload() {
        return (session, bundle, path, progress) ->
                session.upload(
                        Upload.of(bundle.archive(), bundle.sha256(), path)
                                .mode(0600)
                                .progress(progress));
    }
}
