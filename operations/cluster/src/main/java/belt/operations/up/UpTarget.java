package belt.operations.up;

import belt.operations.access.api.Apis;
import belt.operations.applications.deploy.Deployment;

/// The parts of a cluster that {@link UpStep}s change.
record UpTarget(
        MachineChanges machines,
        TicketedWorkers tickets,
        ProvisioningBatch provisioning,
        ServerCheck servers,
        Shrinking shrinking,
        MemberChanges members,
        Apis apis,
        Deployment deployment,
        FileRules firewalls,
        GroupSetup groups,
        AlertsPart alerts,
        FixedSettings fixed) {}
