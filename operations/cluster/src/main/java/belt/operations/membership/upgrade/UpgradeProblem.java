package belt.operations.membership.upgrade;

import belt.core.ProblemCode;

/// What keeps belt from upgrading a node.
public enum UpgradeProblem implements ProblemCode {
    NO_MANAGER("manager.not-a-manager", "Specify managers, as listed by belt node ls"),
    NO_NODE("upgrade.not-a-node", "Specify nodes, as listed by belt node ls"),
    NODE_DOWN("upgrade.node-down", "Start or repair the node, then run the upgrade again"),
    WORKER_FAILED(
            "upgrade.worker-failed",
            "Examine the node with belt doctor NODE, then run the upgrade again"),
    QUORUM("manager.too-few", "Add managers with belt node promote NODE");

    private final String id;
    private final String fix;

    UpgradeProblem(String id, String fix) {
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
