package belt.operations.machines.firewall;

import belt.core.ProblemCode;

/// Problems with the operators' access through a cloud's firewall.
public enum FirewallProblem implements ProblemCode {
    LOCKED_OUT("firewall.locked-out", "Allow your address with belt firewall apply"),
    STILL_OPEN("firewall.still-open", "Run the command again with the provider's credentials");

    private final String id;
    private final String fix;

    FirewallProblem(String id, String fix) {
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
