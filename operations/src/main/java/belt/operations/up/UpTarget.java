package belt.operations.up;

import belt.operations.applications.deploy.Deployer;

/// The parts of a cluster that {@link UpStep}s change.
public record UpTarget(
        MachineChanges machines,
        ProvisioningBatch provisioning,
        ServerCheck servers,
        Teardown removal,
        MemberChanges members,
        ClusterChanges services,
        Deployer stacks,
        FileRules firewalls,
        GroupSetup groups,
        AlertsPart alerts) {}
