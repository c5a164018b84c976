package belt.operations.diagnosis.doctor;

import belt.core.probe.TestRequest.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Combines failed test requests with the findings of the single-packet probes. Those infer some causes from which probes are missing;
/// such a cause stays only if the captures agree with it. Pure functions.
record RequestVerdict(Diagnosis probed, List<RequestFailure> failures) {
    private static final int MAX_EXAMPLES = 2;

    /// The causes that can be inferred from missing probes alone.
    private static final Set<Cause> SYMPTOMS =
            Set.of(
                    Cause.UNREACHABLE,
                    Cause.SITE_UNREACHABLE,
                    Cause.DATA_PORT_CLOSED,
                    Cause.ENCRYPTED_PORT_CLOSED,
                    Cause.CHECKSUMS_WRONG,
                    Cause.PROBE_PORT_CLOSED,
                    Cause.MANAGER_PORT_CLOSED,
                    Cause.PACKETS_LOST,
                    Cause.LARGE_PACKETS_LOST,
                    Cause.PUBLISHED_PORT_CLOSED,
                    Cause.NO_WAY_OUT,
                    Cause.VIRTUAL_ADDRESS_SILENT,
                    Cause.TASK_SILENT,
                    Cause.TASK_REFUSES);

    /// Whether test requests can add anything. They cannot while a node is known to be misconfigured or too slow.
    static boolean isWorthTesting(Diagnosis probed) {
        return probed.findings().stream()
                .map(Finding::cause)
                .noneMatch(each ->
                        !SYMPTOMS.contains(each)
                                && (each.losesPackets()
                                        || each.repairable()
                                        || each == Cause.KERNEL_REFUSES
                                        || each == Cause.ADDRESS_CONFLICT
                                        || each == Cause.INCONCLUSIVE));
    }

    /// @param doubts findings about nodes that could not finish the test
    Diagnosis diagnosis(List<Finding> doubts, List<String> unknown, boolean firewall) {
        List<RequestFailure> relevant =
                failures.stream().filter(each -> !isAccessRestriction(each)).toList();
        List<RequestFailure> roots =
                relevant.stream()
                        .filter(each -> relevant.stream().noneMatch(other -> explains(other, each)))
                        .toList();
        var left = new ArrayList<>(roots);
        var findings = new ArrayList<>(doubts);
        for (Finding finding : probed.findings()) {
            List<RequestFailure> related =
                    relevant.stream()
                            .filter(each ->
                                    concerns(finding.cause(), each)
                                            && each.involves(finding.nodes()))
                            .toList();
            boolean byRule =
                    finding.mends()
                            || finding.cause() == Cause.FORWARD_BLOCKED
                            || finding.cause() == Cause.ENGINE_RULES_MISSING;
            if (related.isEmpty()) {
                findings.add(finding);
            } else if (byRule) {
                if (related.stream()
                        .noneMatch(each ->
                                each.isDiverted()
                                        && each.finding().nodes().containsAll(finding.nodes()))) {
                    findings.add(finding);
                    left.removeIf(each -> related.contains(each) && !each.isDiverted());
                }
            } else if (related.stream()
                    .allMatch(each -> roots.contains(each) && agrees(finding.cause(), each))) {
                left.removeAll(related);
                findings.add(
                        new Finding(
                                finding.cause(),
                                suspects(related),
                                Stream.concat(
                                                finding.evidence().stream(),
                                                related.getFirst().finding().evidence().stream())
                                        .toList(),
                                finding.command()));
            }
        }
        findings.addAll(summarize(left));
        List<Finding> merged = Finding.merge(findings, firewall);
        return new Diagnosis(
                probed.nodes(),
                probed.paths(),
                merged,
                Stream.concat(probed.unknown().stream(), unknown.stream()).toList(),
                deadPorts(relevant, merged),
                probed.complete());
    }

    /// A firewall may admit only some clients to a published port; {@link WayCauses} decides that.
    private boolean isAccessRestriction(RequestFailure failure) {
        CapturedRequest request = failure.request();
        RequestPath path = request.path();
        return path.kind() == Kind.PUBLISHED
                && !request.result().connected()
                && request.backend().isEmpty()
                && !failure.isDiverted()
                && (failure.isProven() || !request.reached(path.to()))
                && probed.deadPorts().stream()
                        .noneMatch(each ->
                                each.node().equals(path.to())
                                        && each.port().equals(path.port() + "/tcp"));
    }

    private static boolean explains(RequestFailure root, RequestFailure other) {
        return root.isProven()
                && (other.isProven()
                        ? root.finding().nodes().equals(other.finding().nodes())
                                && root.finding().cause().compareTo(other.finding().cause()) < 0
                        : other.involves(root.finding().nodes()));
    }

    /// Whether a cause would make this request fail.
    private static boolean concerns(Cause cause, RequestFailure failure) {
        Kind kind = failure.request().path().kind();
        return switch (cause) {
            case UNREACHABLE, SITE_UNREACHABLE, PACKETS_LOST, LARGE_PACKETS_LOST -> true;
            case DATA_PORT_CLOSED, CHECKSUMS_WRONG -> kind != Kind.NODE && kind != Kind.OUTSIDE;
            case PROBE_PORT_CLOSED -> kind == Kind.NODE || kind == Kind.OUTSIDE;
            case MANAGER_PORT_CLOSED -> kind == Kind.NODE && failure.isDiverted();
            case FORWARD_BLOCKED, ENGINE_RULES_MISSING ->
                    kind == Kind.PUBLISHED || kind == Kind.OUTSIDE;
            case PUBLISHED_PORT_CLOSED, TASK_SILENT, TASK_REFUSES -> kind == Kind.PUBLISHED;
            case NO_WAY_OUT -> kind == Kind.OUTSIDE;
            case VIRTUAL_ADDRESS_SILENT, ENCRYPTED_PORT_CLOSED ->
                    kind == Kind.VIRTUAL || kind == Kind.TASK;
            default -> false;
        };
    }

    private static boolean agrees(Cause cause, RequestFailure failure) {
        CapturedRequest request = failure.request();
        return !failure.isProven()
                && switch (cause) {
                    case LARGE_PACKETS_LOST,
                            SITE_UNREACHABLE,
                            ENCRYPTED_PORT_CLOSED,
                            PACKETS_LOST ->
                            true;
                    case CHECKSUMS_WRONG ->
                            request.lastSeen().filter(request::isReceiver).isPresent();
                    case UNREACHABLE, DATA_PORT_CLOSED, PROBE_PORT_CLOSED, PUBLISHED_PORT_CLOSED ->
                            failure.isLostBetweenNodes() && !request.result().connected();
                    default -> false;
                };
    }

    private static List<Finding> summarize(List<RequestFailure> failures) {
        var proven = new LinkedHashMap<String, Finding>();
        failures.stream()
                .filter(RequestFailure::isProven)
                .map(RequestFailure::finding)
                .forEach(each ->
                        proven.putIfAbsent(
                                each.cause().id() + each.nodes() + each.command(), each));
        var all = new ArrayList<>(proven.values());
        List<RequestFailure> unproven = failures.stream().filter(each -> !each.isProven()).toList();
        if (!unproven.isEmpty()) {
            var examples = new EnumMap<Kind, Finding>(Kind.class);
            unproven.forEach(
                    each -> examples.putIfAbsent(each.request().path().kind(), each.finding()));
            all.add(
                    new Finding(
                            Cause.REQUESTS_FAIL,
                            suspects(unproven),
                            examples.values().stream()
                                    .limit(MAX_EXAMPLES)
                                    .flatMap(each -> each.evidence().stream())
                                    .toList(),
                            Cause.REQUESTS_FAIL.command()));
        }
        return all;
    }

    /// The fewest nodes that border on all losses. Nodes that the evidence cannot tell apart are all named.
    private static List<String> suspects(List<RequestFailure> failures) {
        var left = new ArrayList<>(failures.stream().map(each -> each.finding().nodes()).toList());
        var suspects = new TreeSet<String>();
        while (!left.isEmpty()) {
            Map<String, Long> counts =
                    left.stream()
                            .flatMap(List::stream)
                            .collect(Collectors.groupingBy(each -> each, Collectors.counting()));
            long most = Collections.max(counts.values());
            counts.entrySet().stream()
                    .filter(each -> each.getValue() == most)
                    .forEach(each -> suspects.add(each.getKey()));
            left.removeIf(each -> !Collections.disjoint(each, suspects));
        }
        return List.copyOf(suspects);
    }

    private List<DeadPort> deadPorts(List<RequestFailure> relevant, List<Finding> findings) {
        var all = new ArrayList<>(probed.deadPorts());
        all.removeIf(dead -> findings.stream().noneMatch(each -> each.cause() == dead.cause()));
        for (RequestFailure failure : relevant) {
            RequestPath path = failure.request().path();
            findings.stream()
                    .filter(each ->
                            path.isBalanced()
                                    && failure.involves(each.nodes())
                                    && (each.cause().losesPackets()
                                            || concerns(each.cause(), failure)))
                    .findFirst()
                    .ifPresent(each ->
                            all.add(
                                    new DeadPort(
                                            path.entry(),
                                            path.kind() == Kind.PUBLISHED
                                                    ? path.port() + "/tcp"
                                                    : path.address(),
                                            failure.request().summary(),
                                            each.cause())));
        }
        return all;
    }
}
