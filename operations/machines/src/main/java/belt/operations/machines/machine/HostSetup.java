package belt.operations.machines.machine;

import belt.core.BeltException;
import belt.core.ShellWords;
import belt.core.Words;
import belt.operations.workspace.cluster.OperateProblem;
import belt.operations.workspace.invocation.Environment;
import belt.operations.workspace.invocation.Prompt;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.state.SecretWords;
import belt.provider.Missing;
import belt.provider.ProviderType;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Checks the operator's host for {@link HostRequirements}, and installs missing packages with the operator's consent.
public final class HostSetup {
    private final Environment environment;
    private final Prompt prompt;
    private final Reporter out;
    private final List<String> command;

    /// @param command the command line, to suggest it with sudo
    public HostSetup(Environment environment, Prompt prompt, Reporter out, List<String> command) {
        this.environment = environment;
        this.prompt = prompt;
        this.out = out;
        this.command = command;
    }

    /// @throws BeltException.Refused if something is missing that no package helps against
    public void requireNoBlocker(ProviderType provider) {
        List<Missing> blocking = HostRequirements.of(provider).blocking();
        if (blocking.isEmpty()) {
            return;
        }
        Missing first = blocking.getFirst();
        boolean root = first.what().contains("root");
        throw new BeltException.Refused(
                        root ? OperateProblem.NEEDS_ROOT : OperateProblem.CANNOT_RUN_HERE,
                        "the provider "
                                + provider.name()
                                + " cannot run on this host: it needs "
                                + first.what())
                .withDetail(first.why())
                .withRemedy(root ? sudo() : first.fix());
    }

    /// Installs missing packages, if there is consent. Optional ones are included, but alone are no reason to refuse.
    public void ensurePackages(HostRequirements needs) throws InterruptedException {
        List<String> wanted = needs.all().packages();
        if (wanted.isEmpty()) {
            return;
        }
        if (needs.packages().isEmpty() && !prompt.yes() && !environment.terminal().interactive()) {
            return;
        }
        out.say("packages to install on this host: " + String.join(", ", wanted));
        String question = "Install " + Words.count(wanted.size(), "package") + " on this host?";
        if (!needs.packages().isEmpty()) {
            prompt.confirm(question);
            installWithConsent(needs.all());
        } else if (prompt.yes() || prompt.ask(question)) {
            installOptional(needs);
        }
    }

    private void installOptional(HostRequirements needs) throws InterruptedException {
        try {
            installWithConsent(needs.all());
        } catch (BeltException e) {
            out.warn(
                    "continuing without "
                            + String.join(", ", needs.optional())
                            + ": "
                            + e.getMessage());
        }
    }

    /// Installs what is missing: the operator has said yes to a plan that names it.
    public void installWithConsent(HostRequirements needs) throws InterruptedException {
        if (!needs.packages().isEmpty()) {
            new PackageInstaller(out).install(needs.packages());
            PackageRecord.of(environment).add(needs.packages());
        }
    }

    /// The line that does the same as root.
    private String sudo() {
        Path launcher = environment.home().resolve("belt");
        var words = new ArrayList<String>(List.of("sudo", launcher.toString()));
        words.addAll(SecretWords.redacted(command));
        return ShellWords.join(words);
    }
}
