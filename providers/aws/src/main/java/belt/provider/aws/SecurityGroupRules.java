package belt.provider.aws;

import belt.provider.FirewallRule;
import belt.provider.FirewallRule.Members;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.ec2.model.SecurityGroup;

/// A cluster's security groups in one VPC: one for all its instances, and one more for managers.
///
/// @param all the common group
/// @param managers the managers' group; null if they share the common one
record SecurityGroupRules(SecurityGroup all, @Nullable SecurityGroup managers) {
    /// The groups' ids.
    Ids ids() {
        return new Ids(all.groupId(), managers == null ? all.groupId() : managers.groupId());
    }

    /// The rules of both groups.
    Set<FirewallRule> rules() {
        var rules = new LinkedHashSet<>(Rules.of(all, Members.ALL, ids()));
        if (managers != null) {
            rules.addAll(Rules.of(managers, Members.MANAGERS, ids()));
        }
        return rules;
    }

    List<SecurityGroup> groups() {
        return managers == null ? List.of(all) : List.of(all, managers);
    }

    /// The ids of a cluster's groups in one VPC; both equal if managers have no group of their own.
    record Ids(String all, String managers) {
        static Ids same(String id) {
            return new Ids(id, id);
        }

        String of(Members members) {
            return members == Members.ALL ? all : managers;
        }
    }
}
