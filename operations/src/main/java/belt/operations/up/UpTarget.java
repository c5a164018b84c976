package belt.operations.up;

import belt.operations.applications.stack.StackRun;

/// The parts of a cluster that {@link UpStep}s change.
public record UpTarget(
        MachineChanges machines,
        ProvisioningBatch provisioning,
        ServerCheck servers,
        Teardown removal,
        MemberChanges members,
        ClusterChanges services,
        StackRun stacks,
        FileRules firewalls,
        GroupSetup groups,
        AlertsPart alerts) {}
