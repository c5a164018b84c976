package belt.provider.aws;

import belt.provider.Machine;
import belt.provider.ProviderContext;
import belt.provider.aws.api.Ec2Region;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.ec2.model.GroupIdentifier;
import software.amazon.awssdk.services.ec2.model.Instance;
import software.amazon.awssdk.services.ec2.model.SecurityGroup;

/// Which instances have the managers' security group beside the common one.
record Managers(ProviderContext context, SecurityGroups groups, Instances instances) {
    /// The ids of the instances that have it.
    Set<String> ids(List<Ec2Region> regions) throws InterruptedException {
        var ids = new LinkedHashSet<String>();
        for (Ec2Region region : regions) {
            for (SecurityGroupRules securityGroupRules : groups.own(region)) {
                ids.addAll(having(region, securityGroupRules.managers()).keySet());
            }
        }
        return ids;
    }

    /// Adds it to these and removes it from all others of the cluster.
    void set(List<Ec2Region> regions, Collection<Machine> machines) throws InterruptedException {
        for (Ec2Region region : regions) {
            List<SecurityGroupRules> walls = groups.own(region);
            List<String> wanted =
                    machines.stream()
                            .filter(each -> each.region().equals(region.name()))
                            .map(Machine::id)
                            .toList();
            var found = instances.byId(region, wanted);
            for (SecurityGroupRules securityGroupRules : walls) {
                if (securityGroupRules.managers() != null) {
                    found.putAll(having(region, securityGroupRules.managers()));
                }
            }
            for (Instance each : found.values()) {
                if (Instances.isOf(each, context.cluster()) && !Instances.isGone(each)) {
                    set(region, walls, each, wanted.contains(each.instanceId()));
                }
            }
        }
    }

    private Map<String, Instance> having(Ec2Region region, @Nullable SecurityGroup group)
            throws InterruptedException {
        return group == null
                ? Map.of()
                : instances.found(
                        region,
                        Images.filter("instance.group-id", group.groupId()),
                        Images.filter("tag:" + Tags.CLUSTER, context.cluster()));
    }

    /// A call replaces all groups of an instance: groups that belt did not make stay in the list.
    private static void set(
            Ec2Region region, List<SecurityGroupRules> walls, Instance instance, boolean manager)
            throws InterruptedException {
        Set<String> now =
                instance.securityGroups().stream()
                        .map(GroupIdentifier::groupId)
                        .collect(Collectors.toCollection(LinkedHashSet::new));
        var next = new HashSet<>(now);
        for (SecurityGroupRules securityGroupRules : walls) {
            SecurityGroup theirs = securityGroupRules.managers();
            if (theirs != null && Objects.equals(theirs.vpcId(), instance.vpcId())) {
                if (manager) {
                    next.add(theirs.groupId());
                } else {
                    next.remove(theirs.groupId());
                }
            }
        }
        if (!next.equals(now) && !next.isEmpty()) {
            region.call(
                    "ModifyInstanceAttribute",
                    ec2 ->
                            ec2.modifyInstanceAttribute(call ->
                                    call.instanceId(instance.instanceId())
                                            .groups(new ArrayList<>(next))));
        }
    }
}
