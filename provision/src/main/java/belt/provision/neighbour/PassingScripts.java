package belt.provision.neighbour;

import belt.core.Words;
import belt.core.shell.ShellScript;
import belt.provision.step.NodeBundle;
import belt.provision.system.NodePaths;

/// The shell scripts by which machines pass a file on. They run as root by `/bin/sh`.
final class PassingScripts {
    /// The port between nodes that firewalls open and nobody else uses: docs/design/contracts.md §2.
    static final int PORT = 7946;

    private PassingScripts() {}

    /// The archive that a machine serves.
    enum Source {
        /// The one that it has just received.
        INCOMING,
        /// The same, and the machine keeps it until it gets another bundle.
        KEEP,
        /// One that it has kept.
        KEPT
    }

    /// The first line of its input is the neighbour's address, the second the token: a process list shows neither. It
    /// prints the size of what has arrived, and gives up after five seconds without a byte. Alpine has `nc`, all others
    /// have bash.
    static String fetch(String path, String sha256) {
        return ShellScript.load(PassingScripts.class, "fetch-bundle.sh")
                .with("file", path)
                .with("port", PORT)
                .with("sha256", sha256)
                .text();
    }

    /// The archive is opened before it is unpacked and removed; its Java exists only after that.
    static String serve(NodeBundle bundle, Source source) {
        return ShellScript.load(PassingScripts.class, "serve-bundle.sh")
                .with("source", Words.lower(source))
                .with("kept", NodePaths.KEPT_ARCHIVE + bundle.sha256())
                .with("archive", NodePaths.incoming(bundle.version()))
                .with("installed", NodePaths.BUNDLES + "/" + bundle.version())
                .with("port", PORT)
                .text();
    }
}
