package belt.operations.machines.machine;

import belt.core.BeltException;
import belt.core.ShellWords;
import belt.core.Words;
import belt.operations.workspace.cluster.HelloSource;
import belt.operations.workspace.cluster.OperateProblem;
import belt.operations.workspace.invocation.Invocation;
import belt.operations.workspace.invocation.Prompt;
import belt.operations.workspace.state.SecretWords;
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

    /// @throws BeltException.Refused if something is missing that no package helps against
    public void requireNoBlocker(Invocation invocation, ProviderType provider) {
        if (blocking.isEmpty()) {
            return;
        }
        Missing first = blocking.getFirst();
        boolean root = first.what().contains("root");
        throw new BeltException.Refused(
                        root ? OperateProblem.NEEDS_ROOT : OperateProblem.CANNOT_RUN_HERE,
                        "the provider "
                                + provider.name()
                                + " cannot work here: it needs "
                                + first.what())
                .withDetail(first.why())
                .withRemedy(root ? sudo(invocation) : first.fix());
    }

    /// Installs missing packages, if there is consent. Optional ones are included, but alone are no reason to refuse.
    public void ensurePackages(Invocation invocation) throws InterruptedException {
        List<String> wanted = all().packages();
        if (wanted.isEmpty()) {
            return;
        }
        Prompt prompt = invocation.prompt();
        if (packages.isEmpty()
                && !prompt.yes()
                && !invocation.environment().terminal().interactive()) {
            return;
        }
        invocation.out().say("packages to install on this host: " + String.join(", ", wanted));
        String question = "Install " + Words.count(wanted.size(), "package") + " on this host?";
        if (!packages.isEmpty()) {
            prompt.confirm(question);
            all().installWithConsent(invocation);
        } else if (prompt.yes() || prompt.ask(question)) {
            installOptional(invocation);
        }
    }

    private void installOptional(Invocation invocation) throws InterruptedException {
        try {
            all().installWithConsent(invocation);
        } catch (BeltException e) {
            invocation
                    .out()
                    .warn("continuingout " + String.join(", ", optional) + ": " + e.getMessage());
        }
    }

    /// Installs what is missing: the operator has said yes to a plan that names it.
    public void installWithConsent(Invocation invocation) throws InterruptedException {
        if (!packages.isEmpty()) {
            new PackageInstaller(invocation).install(packages);
            PackageRecord.of(invocation).add(packages);
        }
    }

    /// The line that does the same as root.
    public static String sudo(Invocation invocation) {
        Path launcher = invocation.environment().home().resolve("belt");
        var words = new ArrayList<String>(List.of("sudo", launcher.toString()));
        words.addAll(SecretWords.redacted(invocation.command()));
        return ShellWords.join(words);
    }
}
