package belt.operations.membership.join;

import belt.core.ProblemCode;

/// What keeps machines from joining by themselves.
public enum JoinProblem implements ProblemCode {
    NOT_JOINED(
            "join.not-joined", "Check the join log: belt ssh NODE -- cat /var/log/belt/join.log"),
    WAITS("join.waits-for-approval", "Approve the node with belt node accept NODE"),
    PINNED("join.pinned-service", "Change the service's constraint, or scale it to 0"),
    OVERLAP(
            "join.sites-overlap",
            "Put the new machines in a VPC whose range does not overlap another site of the cluster"),
    NO_PUBLIC_ADDRESS(
            "join.site-unreachable",
            "Give the managers, and the nodes of all sites but one, a public address"),
    NO_ANSWER(
            "join.no-answer",
            "Open the port to the new node: run belt firewall apply for a cloud provider, or configure your router"),
    NOT_TOGETHER("join.not-together", "Omit one of the two options"),
    OTHER_ADDRESS(
            "join.other-address",
            "Verify the node's identity before you approve it, or reject it with belt node rm NODE");

    private final String id;
    private final String fix;

    JoinProblem(String id, String fix) {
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
