package belt.provision.facts;

import belt.core.BeltException;
import belt.core.shell.PackageScripts;
import belt.core.shell.ShellScript;
import belt.provision.problem.ProvisionProblem;
import belt.provision.ssh.ExecResult;
import belt.provision.ssh.RemoteCommand;
import belt.provision.ssh.SshSession;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;

/// Reads {@link HostFacts} by one small POSIX shell script, as root, in one round trip.
public final class FactsReader {
    private final InstantSource clock;

    /// @param clock the local clock, which the machine's is compared with
    public FactsReader(InstantSource clock) {
        this.clock = clock;
    }

    /// What to read beside the default facts.
    ///
    /// @param files paths whose checksum and mode are read
    /// @param contents paths whose content is read too; small text files
    /// @param sysctls kernel settings, in dotted form
    /// @param images names of images to look up in the engine
    public record Request(
            Collection<String> files,
            Collection<String> contents,
            Collection<String> sysctls,
            Collection<String> images) {
        public Request {
            files = List.copyOf(files);
            contents = List.copyOf(contents);
            sysctls = List.copyOf(sysctls);
            images = List.copyOf(images);
        }
    }

    /// @throws BeltException.OperationFailed if the machine's output cannot be parsed
    public HostFacts read(SshSession session, Request request) throws InterruptedException {
        ExecResult result =
                session.require(
                        "read its facts",
                        RemoteCommand.of(script(request, session.target().user())).root());
        try {
            // the script reads the clock last, however long it has taken
            return FactsParser.parse(result.stdout(), clock.instant());
        } catch (IllegalArgumentException e) {
            throw new BeltException.OperationFailed(
                    ProvisionProblem.FACTS_UNREADABLE,
                    session.target().node() + ": cannot read its facts: " + e.getMessage(),
                    e);
        }
    }

    static String script(Request request, String login) {
        return PackageScripts.detectManager()
                .then(ShellScript.load(FactsReader.class, "facts.sh"))
                .with("PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin")
                .with("IMAGES", words(request.images()))
                .with("SYSCTLS", words(request.sysctls()))
                .with("CONTENTS", words(request.contents()))
                .with("FILES", words(request.files()))
                .with("LOGIN", login)
                .text();
    }

    /// Paths and keys have no blanks: they come from belt.
    private static String words(Collection<String> words) {
        return String.join(" ", words);
    }
}
