package belt.operations.up;

import belt.operations.Progress;
import belt.operations.access.api.Apis;
import belt.operations.membership.join.JoinUserData;
import belt.operations.membership.member.NodeChanges;
import belt.operations.up.clusterfile.GroupRules;
import belt.operations.workspace.state.Inventory;
import java.util.List;

/// Stores the rules of groups, and installs or removes their controller.
public record GroupSetup(
        Inventory inventory,
        Apis apis,
        JoinUserData userData,
        Controllers controllers,
        NodeChanges nodes,
        Progress progress) {
    /// Looks up the credentials that a controller needs.
    @FunctionalInterface
    interface Controllers {
        ControllerService of(GroupRules rules) throws InterruptedException;
    }

    void store(GroupRules rules) throws InterruptedException {
        if (!rules.groups().isEmpty()) {
            userData.prepare();
        }
        GroupsPart.store(rules, apis.manager().client());
    }

    void runController(GroupRules rules, List<String> managers) throws InterruptedException {
        controllers.of(rules).install(inventory.require(managers), apis, nodes, progress);
    }

    void endController() throws InterruptedException {
        ControllerService.remove(apis.manager().client());
    }
}
