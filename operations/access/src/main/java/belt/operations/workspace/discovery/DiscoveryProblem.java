package belt.operations.workspace.discovery;

import belt.core.ProblemCode;

/// What can go wrong when the engines of a classic Swarm are looked up.
public enum DiscoveryProblem implements ProblemCode {
    INVALID(
            "discovery.invalid",
            "Use nodes://HOST:PORT,…, file://PATH, consul://HOST/PATH, etcd://HOST/PATH or zk://HOST/PATH"),
    UNREADABLE("discovery.unreadable", "Check the address and path in the discovery URL");

    private final String id;
    private final String fix;

    DiscoveryProblem(String id, String fix) {
        this.id = id;
        this.fix = fix;
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public String fix() {
        return fix;
    }
}
