package belt.simulator;

import belt.core.Secret;
import belt.daemon.NativeCrypto;

/// Simulated nodes in a cluster that exists already, until the process is ended. `ExtraNodes HOST:PORT COUNT`; the
/// workers' token is the first line of the input.
public final class ExtraNodes {
    private ExtraNodes() {}

    public static void main(String[] args) throws InterruptedException, SimulationFailed {
        System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "warn");
        NativeCrypto.register();
        try (var nodes = new SimulatedNodes()) {
            nodes.grow(Integer.parseInt(args[1]), args[0], Secret.of(IO.readln()), () -> {});
            System.out.println(nodes.size() + " nodes have joined");
            Thread.currentThread().join();
        }
    }
}
