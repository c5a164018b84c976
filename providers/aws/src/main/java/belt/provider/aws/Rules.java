package belt.provider.aws;

import belt.provider.ClusterRules;
import belt.provider.FirewallRule;
import belt.provider.FirewallRule.Members;
import belt.provider.FirewallRule.Protocol;
import belt.provider.FirewallRule.Source;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.ec2.model.IpPermission;
import software.amazon.awssdk.services.ec2.model.IpRange;
import software.amazon.awssdk.services.ec2.model.Ipv6Range;
import software.amazon.awssdk.services.ec2.model.SecurityGroup;
import software.amazon.awssdk.services.ec2.model.UserIdGroupPair;

/// Converts firewall rules to EC2's form and back. EC2 identifies a rule by protocol, ports and one source; the
/// description holds its purpose.
final class Rules {
    private static final int ALL_ICMP = -1;

    /// The rules of a new cluster until `belt firewall` replaces them: traffic between members, SSH and the API from
    /// the operator's addresses, and the operator's own ports.
    static List<FirewallRule> initial(AwsSettings settings) {
        var rules =
                new ArrayList<>(
                        ClusterRules.of(
                                settings.adminCidrs(), List.of(settings.sshPort()), List.of()));
        rules.addAll(openPorts(settings));
        return rules;
    }

    /// The rules of the option `open-port`.
    static List<FirewallRule> openPorts(AwsSettings settings) {
        return settings.ports().stream()
                .map(port ->
                        new FirewallRule(
                                Protocol.valueOf(port.protocol().toUpperCase(Locale.ROOT)),
                                port.number(),
                                port.number(),
                                Members.ALL,
                                new Source.Range("0.0.0.0/0"),
                                "open-port"))
                .toList();
    }

    /// The same rules for a group that all members share, where managers cannot be distinguished.
    static List<FirewallRule> forAll(List<FirewallRule> rules) {
        return rules.stream()
                .map(rule ->
                        new FirewallRule(
                                rule.protocol(),
                                rule.fromPort(),
                                rule.toPort(),
                                Members.ALL,
                                rule.from() instanceof Source.Cluster
                                        ? new Source.Cluster(Members.ALL)
                                        : rule.from(),
                                rule.why()))
                .toList();
    }

    private Rules() {}

    /// The rule as EC2 identifies it, without its description.
    static FirewallRule key(FirewallRule rule) {
        return new FirewallRule(
                rule.protocol(), rule.fromPort(), rule.toPort(), rule.to(), rule.from(), "");
    }

    /// A rule in EC2's form.
    static IpPermission permission(FirewallRule rule, SecurityGroupRules.Ids ids) {
        boolean all =
                rule.protocol() == Protocol.ICMP && rule.fromPort() == 0 && rule.toPort() == 0;
        var permission =
                IpPermission.builder()
                        .ipProtocol(rule.protocol().name().toLowerCase(Locale.ROOT))
                        .fromPort(all ? ALL_ICMP : rule.fromPort())
                        .toPort(all ? ALL_ICMP : rule.toPort());
        String why = description(rule.why());
        switch (rule.from()) {
            case Source.Cluster(var members) ->
                    permission.userIdGroupPairs(
                            UserIdGroupPair.builder()
                                    .groupId(ids.of(members))
                                    .description(why)
                                    .build());
            case Source.Range(String cidr) when cidr.contains(":") ->
                    permission.ipv6Ranges(
                            Ipv6Range.builder().cidrIpv6(cidr).description(why).build());
            case Source.Range(String cidr) ->
                    permission.ipRanges(IpRange.builder().cidrIp(cidr).description(why).build());
        }
        return permission.build();
    }

    /// EC2 accepts 255 characters of a small set.
    private static String description(String why) {
        String plain = why.replaceAll("[^a-zA-Z0-9. _:/()#,@\\[\\]+=&;{}!$*-]", " ");
        return plain.substring(0, Math.min(255, plain.length()));
    }

    /// The rules of a group; kinds of rules that belt does not create are left out, and so stay unchanged.
    ///
    /// @param to the members that the group is for
    /// @param ids the cluster's groups, to recognise them as sources
    static Set<FirewallRule> of(SecurityGroup group, Members to, SecurityGroupRules.Ids ids) {
        var rules = new LinkedHashSet<FirewallRule>();
        for (IpPermission each : group.ipPermissions()) {
            protocol(each.ipProtocol())
                    .ifPresent(protocol ->
                            sources(each, ids)
                                    .forEach((source, why) ->
                                            rules.add(rule(each, protocol, to, source, why))));
        }
        return rules;
    }

    /// Source → the rule's purpose.
    private static Map<Source, String> sources(
            IpPermission permission, SecurityGroupRules.Ids ids) {
        var sources = new LinkedHashMap<Source, String>();
        permission
                .ipRanges()
                .forEach(each ->
                        sources.put(new Source.Range(each.cidrIp()), said(each.description())));
        permission
                .ipv6Ranges()
                .forEach(each ->
                        sources.put(new Source.Range(each.cidrIpv6()), said(each.description())));
        permission
                .userIdGroupPairs()
                .forEach(each -> {
                    for (Members members : Members.values()) {
                        if (ids.of(members).equals(each.groupId())) {
                            sources.putIfAbsent(
                                    new Source.Cluster(
                                            ids.all().equals(each.groupId())
                                                    ? Members.ALL
                                                    : members),
                                    said(each.description()));
                        }
                    }
                });
        return sources;
    }

    private static String said(@Nullable String description) {
        return description == null ? "" : description;
    }

    private static FirewallRule rule(
            IpPermission permission, Protocol protocol, Members to, Source source, String why) {
        int from = Objects.requireNonNullElse(permission.fromPort(), ALL_ICMP);
        int last = Objects.requireNonNullElse(permission.toPort(), ALL_ICMP);
        return from == ALL_ICMP
                ? new FirewallRule(protocol, 0, 0, to, source, why)
                : new FirewallRule(protocol, from, last, to, source, why);
    }

    private static Optional<Protocol> protocol(String word) {
        return switch (word) {
            case "tcp" -> Optional.of(Protocol.TCP);
            case "udp" -> Optional.of(Protocol.UDP);
            case "icmp" -> Optional.of(Protocol.ICMP);
            default -> Optional.empty();
        };
    }
}
