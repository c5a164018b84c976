package belt.operations.machines.machine;

import belt.core.BeltException;
import belt.operations.workspace.cluster.OperateProblem;
import belt.operations.workspace.invocation.Reporter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Installs Debian packages on the operator's host without letting any of them start or enable a daemon: belt only needs
/// their files. It fails instead of removing a package.
final class PackageInstaller {
    /// invoke-rc.d asks it; 101 forbids every start (Debian policy, `invoke-rc.d(8)`).
    private static final Path POLICY = Path.of("/usr/sbin/policy-rc.d");

    private static final List<Path> ENABLED =
            List.of(
                    Path.of("/etc/systemd/system"),
                    Path.of("/etc/rc0.d"),
                    Path.of("/etc/rc1.d"),
                    Path.of("/etc/rc2.d"),
                    Path.of("/etc/rc3.d"),
                    Path.of("/etc/rc4.d"),
                    Path.of("/etc/rc5.d"),
                    Path.of("/etc/rc6.d"));

    /// The comment identifies a policy that an interrupted run left behind.
    private static final String FORBID = "#!/bin/sh\nexit 101 # belt-install\n";

    /// The arguments of apt-get before the package names.
    private static final List<String> INSTALL =
            List.of(
                    "install",
                    "-y",
                    "-q",
                    "--no-remove",
                    "--no-install-recommends",
                    "-oDPkg::Lock::Timeout=300",
                    "-oDpkg::Options::=--force-confold");

    private static final int DETAIL_LINES = 12;

    private record Result(boolean succeeded, List<String> lastLines) {}

    private final Reporter out;

    PackageInstaller(Reporter out) {
        this.out = out;
    }

    /// @throws BeltException.OperationFailed if apt-get does not succeed; its last lines are the detail
    void install(List<String> packages) throws InterruptedException {
        Set<Path> before = links();
        boolean forbade = forbidStarts();
        try {
            if (!apt(INSTALL, packages).succeeded()) {
                apt(List.of("update", "-q"), List.of());
                Result result = apt(INSTALL, packages);
                if (!result.succeeded()) {
                    throw new BeltException.OperationFailed(
                                    OperateProblem.PACKAGES,
                                    "packages "
                                            + String.join(", ", packages)
                                            + " could not be installed")
                            .withDetail(String.join("\n", result.lastLines()))
                            .withRemedy(
                                    "apt-get update && apt-get install --no-remove "
                                            + String.join(" ", packages));
                }
            }
        } finally {
            disableNew(before);
            if (forbade) {
                delete(POLICY);
            }
        }
    }

    private Result apt(List<String> words, List<String> packages) throws InterruptedException {
        var command = new ArrayList<String>(List.of("apt-get"));
        command.addAll(words);
        command.addAll(packages);
        try {
            var builder = new ProcessBuilder(command).redirectErrorStream(true);
            builder.environment().put("DEBIAN_FRONTEND", "noninteractive");
            builder.environment().put("LC_ALL", "C");
            // Ubuntu's needrestart would otherwise restart the user's services without asking.
            builder.environment().put("NEEDRESTART_SUSPEND", "1");
            builder.redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()));
            Process process = builder.start();
            var last = new ArrayDeque<String>();
            try (var output = process.inputReader(StandardCharsets.UTF_8)) {
                for (String line = output.readLine(); line != null; line = output.readLine()) {
                    if (line.startsWith("Setting up")) {
                        out.say(line.replaceFirst("Setting up (\\S+).*", "installed $1"));
                    }
                    last.add(line);
                    if (last.size() > DETAIL_LINES) {
                        last.remove();
                    }
                }
            }
            return new Result(process.waitFor() == 0, List.copyOf(last));
        } catch (IOException e) {
            throw new BeltException.Refused(
                            OperateProblem.PACKAGES,
                            "this host has no apt-get, or it cannot be run: " + e.getMessage(),
                            e)
                    .withDetail("needed: " + String.join(", ", packages));
        }
    }

    private static boolean forbidStarts() {
        try {
            if (Files.exists(POLICY)) {
                return Files.readString(POLICY, StandardCharsets.ISO_8859_1).equals(FORBID);
            }
            Files.writeString(POLICY, FORBID);
            Files.setPosixFilePermissions(POLICY, PosixFilePermissions.fromString("rwxr-xr-x"));
            return true;
        } catch (IOException e) {
            throw new BeltException.Refused(
                    OperateProblem.NEEDS_ROOT,
                    "packages cannot be installed: " + POLICY + " cannot be written",
                    e);
        }
    }

    /// Every link by which a service is started at boot.
    private static Set<Path> links() {
        var links = new HashSet<Path>();
        for (Path folder : ENABLED) {
            if (Files.isDirectory(folder)) {
                try (var all = Files.walk(folder)) {
                    all.filter(Files::isSymbolicLink).forEach(links::add);
                } catch (IOException e) {
                    throw new BeltException.OperationFailed(
                            OperateProblem.PACKAGES,
                            "cannot read " + folder + ": " + e.getMessage(),
                            e);
                }
            }
        }
        return links;
    }

    private static void disableNew(Set<Path> before) {
        for (Path link : links()) {
            if (!before.contains(link)) {
                delete(link);
            }
        }
    }

    private static void delete(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw new BeltException.OperationFailed(
                    OperateProblem.PACKAGES, "cannot remove " + file + ": " + e.getMessage(), e);
        }
    }
}
