package belt.simulator;

import belt.core.Secret;
import belt.daemon.NativeCrypto;
import belt.model.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// Real managers with an API over TLS, and simulated nodes that join them with tickets.
public final class PreparedNodes {
    private final Path folder;
    private final Path beltd;
    private final int port;
    private final SimulatedNodes nodes = new SimulatedNodes();
    private final List<ManagerProcess> managers = Collections.synchronizedList(new ArrayList<>());

    /// @param folder of the managers' state
    /// @param beltd start script of a node bundle
    /// @param port of all APIs
    public PreparedNodes(Path folder, Path beltd, int port) {
        NativeCrypto.register();
        this.folder = folder;
        this.beltd = beltd;
        this.port = port;
    }

    /// Starts beltd, and waits until it answers.
    public void startManager(String name, String address, NodeTls tls)
            throws IOException, InterruptedException, SimulationFailed {
        Path own = folder.resolve(name);
        tls.write(own.resolve("tls"));
        managers.add(ManagerProcess.start(name, address, own, address + ":" + port, beltd, ""));
    }

    /// Lets a worker join the first manager, as its first boot would.
    ///
    /// @return ends it
    public Runnable join(String name, Secret ticket) throws InterruptedException, SimulationFailed {
        NodeId node = nodes.join(name, "127.0.0.1", managers.getFirst().address(), ticket);
        return () -> nodes.end(node);
    }

    /// The first manager's.
    public ManagerApi api() {
        return managers.getFirst().api();
    }

    /// Ends the processes. The workers end with this one.
    public void endManagers() {
        managers.forEach(ManagerProcess::close);
    }
}
