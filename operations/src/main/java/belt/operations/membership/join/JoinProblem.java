package belt.operations.membership.join;

import belt.core.ProblemCode;

/// What keeps machines from joining by themselves.
public enum JoinProblem implements ProblemCode {
    NOT_JOINED(
            "join.not-joined",
            "Read what the machine did: belt ssh NODE -- cat /var/log/belt/join.log"),
    WAITS("join.waits-for-approval", "Let the node in with belt node accept NODE"),
    PINNED("join.pinned-service", "Change the service's constraint, or scale it to 0"),
    OVERLAP(
            "join.sites-overlap",
            "Put the new machines into a VPC whose range no other site of the cluster has"),
    NO_PUBLIC_ADDRESS(
            "join.site-unreachable",
            "Give the managers, and the nodes of all sites but one, a public address"),
    TOO_OLD(
            "join.nodes-too-old",
            "Run belt manager upgrade and belt node upgrade, then join again"),
    NO_ANSWER(
            "join.no-answer",
            "Open the port to the new node: belt firewall apply at a cloud, else in the router"),
    NOT_TOGETHER("join.not-together", "Leave one of the two options out"),
    OTHER_ADDRESS(
            "join.other-address",
            "Find out who that is before letting it in; belt node rm NODE throws it out");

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
