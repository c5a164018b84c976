package belt.simulator;

/// A service's spec.
///
/// @param release another one replaces the tasks, a tenth of them at a time
/// @param networks whether it is on an overlay network and publishes a port
record SimulatedService(String name, int replicas, int release, boolean networks) {
    static final String NETWORK = "simulated";

    SimulatedService(String name, int replicas) {
        this(name, replicas, 1, false);
    }

    SimulatedService next() {
        return new SimulatedService(name, replicas, release + 1, networks);
    }

    SimulatedService scaled(int other) {
        return new SimulatedService(name, other, release, networks);
    }

    String json() {
        return """
        {"Name":"%s","TaskTemplate":{"ContainerSpec":{"Image":"hello:%d"},"Networks":[%s]},
         "EndpointSpec":{"Ports":[%s]},"Mode":{"Replicated":{"Replicas":%d}},"UpdateConfig":{"Parallelism":%d}}
        """
                .formatted(
                        name,
                        release,
                        networks ? "{\"Target\":\"" + NETWORK + "\"}" : "",
                        networks ? "{\"TargetPort\":80}" : "",
                        replicas,
                        replicas / 10);
    }
}
