package belt.operations.machines.machine;

import belt.operations.workspace.cluster.HelloSource;
import belt.provider.Missing;
import belt.provider.ProviderType;
import java.util.ArrayList;
import java.util.List;

/// What a provider needs on the operator's own host: looked up before anything is made, installed only with consent.
///
/// @param packages packages whose installation would help
/// @param optional packages without which machines can be made, but lack something
/// @param blocking what no package helps against
public record HostRequirements(
        List<String> packages, List<String> optional, List<Missing> blocking) {
    public HostRequirements {
        packages = List.copyOf(packages);
        optional = List.copyOf(optional);
        blocking = List.copyOf(blocking);
    }

    public static HostRequirements of(ProviderType provider) {
        return of(provider, List.of());
    }

    /// @param machinePackages additional Debian packages that new machines need
    public static HostRequirements of(ProviderType provider, List<String> machinePackages) {
        var packages = new ArrayList<String>();
        var blocking = new ArrayList<Missing>();
        for (Missing missing : provider.preflight()) {
            if (missing.debianPackage().isEmpty()) {
                blocking.add(missing);
            } else if (!packages.contains(missing.debianPackage())) {
                packages.add(missing.debianPackage());
            }
        }
        packages.addAll(provider.hostPackagesFor(machinePackages));
        return new HostRequirements(
                packages, provider.hostPackagesFor(List.of(HelloSource.PACKAGE)), blocking);
    }

    /// The same with nothing optional: all of it is needed.
    public HostRequirements all() {
        var all = new ArrayList<>(packages);
        all.addAll(optional);
        return new HostRequirements(all, List.of(), blocking);
    }
}
