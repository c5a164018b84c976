package belt.operations.machines.machine;

import belt.operations.workspace.cluster.HelloSource;
import belt.provider.Missing;
import belt.provider.ProviderType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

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
        var packages = new ArrayList<String>();
        var blocking = new ArrayList<Missing>();
        for (Missing missing : provider.preflight()) {
            if (missing.debianPackage().isEmpty()) {
                blocking.add(missing);
            } else if (!packages.contains(missing.debianPackage())) {
                packages.add(missing.debianPackage());
            }
        }
        boolean hello = !provider.name().equals("local") || HelloSource.isReady();
        return new HostRequirements(
                packages, hello ? List.of() : List.of(HelloSource.PACKAGE), blocking);
    }

    /// With those of some packages that this host lacks: its local machines get their programs from it.
    ///
    /// @param programs each in a package of its name
    public HostRequirements with(List<String> programs) {
        Stream<String> lacking =
                programs.stream()
                        .filter(name ->
                                Stream.of("/usr/bin", "/usr/sbin")
                                        .noneMatch(folder -> Files.exists(Path.of(folder, name))));
        return new HostRequirements(
                Stream.concat(packages.stream(), lacking).toList(), optional, blocking);
    }

    /// The same with nothing optional: all of it is needed.
    public HostRequirements all() {
        var all = new ArrayList<>(packages);
        all.addAll(optional);
        return new HostRequirements(all, List.of(), blocking);
    }
}
