package belt.operations.membership.upgrade;

import belt.core.ProblemCode;

/// What keeps belt from upgrading a node.
public enum UpgradeProblem implements ProblemCode {
    NO_MANAGER("manager.not-a-manager", "Name managers: belt node ls shows them"),
    NO_NODE("upgrade.not-a-node", "Name nodes: belt node ls shows them"),
    RESERVED_SECRET(
            "upgrade.reserved-secret", "Give the service its own secret with belt service update"),
    QUORUM("manager.too-few", "Make more managers with belt node promote NODE");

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
