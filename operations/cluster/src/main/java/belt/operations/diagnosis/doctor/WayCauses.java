package belt.operations.diagnosis.doctor;

import belt.client.WayReport.Attempt;
import belt.net.probe.Purpose;
import belt.operations.diagnosis.doctor.DropRule.Packet;
import belt.operations.diagnosis.doctor.DropRule.Tool;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What is wrong along the ways of one node's users and tasks. A finding needs packets that were lost; rules only explain it.
/// Pure functions.
///
/// @param node the one whose ways these are
/// @param nodes all examined nodes
/// @param callers those that tested published ports at its address
/// @param disturbed whether something else is wrong in the cluster that loses packets, and so explains what no rule does
record WayCauses(
        ExaminedNode node,
        List<ExaminedNode> nodes,
        List<ExaminedNode> callers,
        boolean disturbed) {
    /// Stands in a line of what is not known for all nodes that have the same line.
    static final String NODES = "{nodes}";

    /// @param unknown what could not be judged, a line each
    record Verdict(List<Finding> findings, List<String> unknown, List<DeadPort> deadPorts) {
        Verdict() {
            this(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        }
    }

    /// The addresses at which a node tested published ports.
    static Stream<String> calledBy(ExaminedNode node) {
        return node.ways()
                .attempts(Purpose.PUBLISHED)
                .map(each -> each.to().substring(0, Math.max(0, each.to().lastIndexOf(':'))));
    }

    Verdict verdict() {
        var verdict = new Verdict();
        var ports = new TreeMap<String, List<Client>>();
        for (ExaminedNode from : callers) {
            from.ways()
                    .attempts(Purpose.PUBLISHED)
                    .filter(each ->
                            each.to().startsWith(node.facts().dataPath() + ":")
                                    && from.facts().site().equals(node.facts().site()))
                    .filter(each -> from.equals(node) || !keepsIn(from))
                    .forEach(each ->
                            ports.computeIfAbsent(
                                            each.to().replaceFirst(".*:", ""),
                                            _ -> new ArrayList<>())
                                    .add(new Client(from, each)));
        }
        ports.forEach((port, clients) -> published(port, clients, verdict));
        outside(verdict);
        virtual(verdict);
        names(verdict);
        return verdict;
    }

    /// A node that may not connect to other machines' ports is no witness against them.
    private static boolean keepsIn(ExaminedNode client) {
        return client.ways().rules().stream()
                .anyMatch(rule ->
                        rule.dropped(each ->
                                each.purpose() == Purpose.PUBLISHED && each.in().isEmpty()));
    }

    private record Client(ExaminedNode node, Attempt attempt) {
        boolean isInside() {
            return !attempt.from().isEmpty();
        }

        Loss loss() {
            return Loss.of(attempt);
        }

        boolean isRefused() {
            return new Loss(attempt.refused(), attempt.sent()).isCertain();
        }

        boolean fails() {
            return loss().isCertain() || isRefused();
        }

        String text(String target) {
            return (isInside() ? "a container" : node.name())
                    + " → "
                    + target
                    + ": "
                    + (loss().isCertain()
                            ? loss().text("connections")
                            : attempt.refused()
                                    + " of "
                                    + attempt.sent()
                                    + " connections are refused");
        }
    }

    private void published(String port, List<Client> clients, Verdict verdict) {
        String target = node.name() + ":" + port;
        int number = Ways.port(clients.getFirst().attempt());
        Knock knock = port.endsWith("/tcp") ? node.ways().operator().get(number) : null;
        boolean operatorFails = knock != null && knock != Knock.ACCEPTED;
        List<Client> failing = clients.stream().filter(Client::fails).toList();
        var seen = new ArrayList<>(failing.stream().map(each -> each.text(target)).toList());
        if (operatorFails) {
            seen.add(
                    "this machine → "
                            + target
                            + ": "
                            + (knock == Knock.REFUSED ? "refused" : "no response"));
        }
        if (knock == Knock.ACCEPTED
                && !failing.isEmpty()
                && failing.stream().allMatch(each -> each.loss().isTotal())) {
            verdict.unknown()
                    .add(target + " allows this machine, but not every client: " + seen.getFirst());
            return;
        }
        // strangers' packets may look like probes
        Predicate<Packet> probe =
                each ->
                        each.purpose() == Purpose.PUBLISHED
                                && port.endsWith(each.protocol())
                                && (each.isForwarded() || each.answer() || each.port() == number)
                                && (operatorFails
                                        || each.answer()
                                        || each.in().startsWith("docker")
                                        || isNode(each.source()));
        if (port.endsWith("/udp")
                && node.ways().rules().stream().anyMatch(each -> each.dropped(probe))) {
            seen.add("datagrams to " + target + " are lost");
        }
        if (seen.isEmpty()) {
            return;
        }
        Optional<Finding> finding =
                byRule(Cause.PUBLISHED_PORT_CLOSED, probe, seen, !failing.isEmpty());
        if (finding.isEmpty() && !disturbed) {
            finding = byClientsRule(failing, seen);
        }
        if (finding.isEmpty() && !disturbed) {
            finding = unexplained(port, clients, knock, seen);
            if (finding.isEmpty()) {
                verdict.unknown()
                        .add(
                                seen.getFirst()
                                        + "; the node forwards the port, so a firewall in front of it may be blocking this client");
            }
        }
        finding.ifPresent(each -> {
            verdict.findings().add(each);
            verdict.deadPorts().add(new DeadPort(node.name(), port, seen.getFirst(), each.cause()));
        });
    }

    /// A client may lose the answers itself.
    private static Optional<Finding> byClientsRule(List<Client> failing, List<String> seen) {
        Predicate<Packet> answer =
                each ->
                        each.purpose() == Purpose.PUBLISHED
                                && each.answer()
                                && each.out().isEmpty();
        return failing.stream()
                .filter(each -> !each.isInside())
                .flatMap(each -> each.node().ways().rules().stream())
                .filter(rule -> rule.dropped(answer))
                .findFirst()
                .map(rule -> rule.only(answer).blamed(Cause.PACKETS_LOST, seen));
    }

    private Optional<Finding> unexplained(
            String port, List<Client> clients, @Nullable Knock knock, List<String> seen) {
        String explain = "belt net explain " + port + " --from " + node.name();
        List<Client> inside = clients.stream().filter(Client::isInside).toList();
        List<Client> witnesses = inside.isEmpty() ? clients : inside;
        if (witnesses.stream().allMatch(Client::isRefused)) {
            return Optional.of(
                    new Finding(
                            Cause.TASK_REFUSES,
                            List.of(node.name()),
                            List.of(seen.getFirst()),
                            explain));
        }
        if (!inside.isEmpty() && clients.stream().allMatch(Client::fails)) {
            return Optional.of(
                    new Finding(
                            Cause.TASK_SILENT,
                            List.of(node.name()),
                            List.of(seen.getFirst()),
                            explain));
        }
        // a firewall admits all of a client's connections or none
        if (clients.stream().anyMatch(each -> each.loss().isCertain() && !each.loss().isTotal())) {
            return Optional.of(
                    new Finding(Cause.PACKETS_LOST, List.of(node.name()), seen, explain));
        }
        boolean peerFails = clients.stream().anyMatch(each -> !each.isInside() && each.fails());
        return peerFails
                ? Optional.of(
                                new Finding(
                                        Cause.PUBLISHED_PORT_CLOSED,
                                        List.of(node.name()),
                                        seen,
                                        Cause.FIREWALL))
                        .filter(_ -> knock != Knock.ACCEPTED)
                : Optional.empty();
    }

    private boolean isNode(String address) {
        return nodes.stream()
                .flatMap(each -> each.facts().addresses().stream())
                .anyMatch(each -> each.address().startsWith(address + "/"));
    }

    /// @param counted whether so many packets were lost that a counter of a rule must have seen them
    private Optional<Finding> byRule(
            Cause cause, Predicate<Packet> probe, List<String> seen, boolean counted) {
        return node.ways().rules().stream()
                // what drops the frames of tunnels too is the cause of a broken path
                .filter(each ->
                        each.isTraced()
                                ? each.dropped(probe)
                                        && !(disturbed
                                                && each.dropped(packet -> packet.purpose() == null))
                                : counted
                                        && each.mayMatch("tcp")
                                        && (each.filtersForwarding() || !disturbed))
                .findFirst()
                .map(rule -> {
                    if (!rule.filtersForwarding()) {
                        return rule.only(probe).blamed(cause, seen);
                    }
                    boolean policy =
                            rule.text().equals(DropRule.POLICY)
                                    && rule.tool() != Tool.NFT
                                    && rule.tool() != Tool.FIREWALLD;
                    return policy && cause == Cause.NO_WAY_OUT
                            ? engine(
                                    seen,
                                    "the policy of FORWARD drops them, and no rule of the engine accepts them")
                            : rule.blamed(Cause.FORWARD_BLOCKED, seen);
                });
    }

    private Finding engine(List<String> seen, String why) {
        Cause cause = Cause.ENGINE_RULES_MISSING;
        return new Finding(
                cause,
                List.of(node.name()),
                Stream.concat(seen.stream(), Stream.of(node.name() + ": " + why)).toList(),
                cause.command());
    }

    private void outside(Verdict verdict) {
        Ways ways = node.ways();
        List<Attempt> tried =
                ways.attempts(Purpose.OUTSIDE).filter(each -> !each.from().isEmpty()).toList();
        List<Attempt> judged = tried.stream().filter(each -> !ways.isOutOfReach(each)).toList();
        if (!tried.isEmpty() && judged.isEmpty() && !disturbed) {
            verdict.unknown()
                    .add(
                            "outbound access from containers on "
                                    + NODES
                                    + ", because no neighbor, router or name server responds");
        }
        List<Attempt> failing = judged.stream().filter(each -> Loss.of(each).isCertain()).toList();
        if (failing.isEmpty()) {
            return;
        }
        Attempt first = failing.getFirst();
        List<String> seen =
                List.of(
                        "a container on "
                                + first.from()
                                + " of "
                                + node.name()
                                + " → "
                                + first.to()
                                + ": "
                                + Loss.of(first).text("connections"));
        boolean nodeLoses =
                ways.attempts(Purpose.OUTSIDE)
                        .anyMatch(each ->
                                each.from().isEmpty()
                                        && each.to().equals(first.to())
                                        && Loss.of(each).lost() > 0);
        // a rule that drops what the node forwards explains this too, even if the trace has missed
        // it
        boolean blocked =
                verdict.findings().stream().anyMatch(each -> each.cause() == Cause.FORWARD_BLOCKED);
        byRule(
                        Cause.NO_WAY_OUT,
                        each ->
                                each.purpose() == Purpose.OUTSIDE
                                        && (each.isForwarded() || !nodeLoses),
                        seen,
                        true)
                .or(() ->
                        failing.stream()
                                .filter(each ->
                                        Loss.of(each).isTotal()
                                                && ways.report()
                                                        .unmasqueraded()
                                                        .contains(each.from()))
                                .findFirst()
                                .map(each ->
                                        engine(
                                                seen,
                                                "no rule masquerades the range of " + each.from())))
                .or(() ->
                        Optional.of(
                                        new Finding(
                                                Cause.NO_WAY_OUT,
                                                List.of(node.name()),
                                                seen,
                                                Cause.NO_WAY_OUT.command()))
                                .filter(_ -> !disturbed && !nodeLoses && !blocked))
                .ifPresent(verdict.findings()::add);
    }

    /// One silent service among others may have a firewall of its own.
    private void virtual(Verdict verdict) {
        Map<String, List<Attempt>> byNetwork =
                node.ways()
                        .attempts(Purpose.VIRTUAL)
                        .filter(_ -> !disturbed)
                        .collect(
                                Collectors.groupingBy(
                                        Attempt::from, TreeMap::new, Collectors.toList()));
        byNetwork.forEach((network, all) -> {
            List<Attempt> failing = all.stream().filter(each -> Loss.of(each).isCertain()).toList();
            for (Attempt each : failing) {
                String seen =
                        "a task on "
                                + network
                                + " of "
                                + node.name()
                                + " → "
                                + each.service()
                                + ": "
                                + Loss.of(each).text("connections");
                Cause cause = Cause.VIRTUAL_ADDRESS_SILENT;
                if (failing.size() == all.size() || !Loss.of(each).isTotal()) {
                    verdict.findings()
                            .add(
                                    new Finding(
                                            cause,
                                            List.of(node.name()),
                                            List.of(seen),
                                            cause.command()
                                                    .replace("SERVICE", each.service())
                                                    .replace("NODE", node.name())));
                } else {
                    verdict.unknown().add(seen + "; its tasks may have a firewall of their own");
                }
            }
        });
    }

    /// If no node gets an answer, the cluster may have no name servers on purpose.
    private static boolean resolves(ExaminedNode node) {
        return node.ways()
                .attempts(Purpose.NAMES)
                .anyMatch(each -> each.from().isEmpty() && each.answered() > each.refused());
    }

    private void names(Verdict verdict) {
        for (Attempt each :
                node.ways()
                        .attempts(Purpose.NAMES)
                        .filter(each -> each.answered() - each.refused() < each.sent())
                        .toList()) {
            if (each.from().isEmpty()) {
                String seen =
                        "the name servers of " + node.name() + " are not responding: " + each.to();
                byRule(
                                Cause.NAMES_FAIL,
                                packet -> packet.purpose() == Purpose.NAMES,
                                List.of(seen),
                                false)
                        .or(() ->
                                Optional.of(
                                                Finding.of(
                                                        Cause.RESOLVER_FAILS,
                                                        List.of(node.name()),
                                                        seen))
                                        .filter(_ ->
                                                each.answered() == each.refused()
                                                        && !disturbed
                                                        && nodes.stream()
                                                                .anyMatch(WayCauses::resolves)))
                        .ifPresentOrElse(
                                verdict.findings()::add,
                                () ->
                                        verdict.unknown()
                                                .add(
                                                        "names outside the cluster, because no name server responds to "
                                                                + NODES
                                                                + ": "
                                                                + each.to()));
            } else if (node.facts().differences().isEmpty()) {
                String what =
                        each.answered() == 0
                                ? " gets no DNS response for "
                                : " gets no DNS record for ";
                verdict.findings()
                        .add(
                                Finding.of(
                                        Cause.NAMES_FAIL,
                                        List.of(node.name()),
                                        "a task on "
                                                + each.from()
                                                + " of "
                                                + node.name()
                                                + what
                                                + each.to()));
            }
        }
    }
}
