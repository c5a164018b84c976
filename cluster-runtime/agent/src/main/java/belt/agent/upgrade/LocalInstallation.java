package belt.agent.upgrade;

import belt.core.AtomicFile;
import belt.core.Sha256;
import belt.core.shell.ShellScript;
import belt.core.shell.UnpackScript;
import belt.linux.Command;
import belt.model.NodeBuild;
import belt.model.NodeBuild.Phase;
import belt.model.upgrade.Bundle;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.Optional;

/// The bundles in `/opt/belt`. Every init system starts `current/bin/beltd`, and each change of that link is one rename to a directory that
/// is already on disk. During a trial the link points to `.trial`, whose script starts and watches the new daemon.
///
/// One version begins a trial and another ends it, so the files of `.trial` are a contract: docs/design/contracts.md.
public final class LocalInstallation implements Installation {

    private static final String TRIAL = ".trial";
    private static final int MAX_STARTS = 3;
    private static final Duration UNPACK_TIMEOUT = Duration.ofMinutes(10);

    /// After this time, an installation over SSH counts as interrupted.
    private static final Duration OTHER_INSTALLATION = Duration.ofMinutes(5);

    private final InstantSource clock;
    private final Path root;
    private final Path bundles;
    private final Path current;
    private final Path trial;
    private final String running;
    private final NodeBuild build;
    private final Runnable restart;

    private LocalInstallation(Path root, String running, Runnable restart, InstantSource clock) {
        this.clock = clock;
        this.root = root;
        this.bundles = root.resolve("opt/belt");
        this.current = bundles.resolve("current");
        this.trial = bundles.resolve(TRIAL);
        this.running = running;
        this.build =
                NodeBuild.of(
                        digestOf(running), text(bundles.resolve(running).resolve("SETUP")).strip());
        this.restart = restart;
    }

    /// @param root the directory that contains `opt` and `etc`
    /// @param home the directory of the running bundle
    /// @param restart ends beltd so that its supervisor starts it again; must not block
    /// @return empty if belt did not install that bundle
    public static Optional<Installation> find(
            Path root, Path home, Runnable restart, InstantSource clock) {
        Path name = home.getFileName();
        return name == null
                ? Optional.empty()
                : Optional.<Installation>of(
                                new LocalInstallation(root, name.toString(), restart, clock))
                        .filter(each ->
                                !each.read().digest().isEmpty()
                                        && isSame(home, root.resolve("opt/belt").resolve(name)));
    }

    private static boolean isSame(Path one, Path other) {
        try {
            return Files.isSameFile(one, other);
        } catch (IOException _) {
            return false;
        }
    }

    /// Empty if there is no such file. A log may have bytes that are not UTF-8.
    private static String text(Path file) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        } catch (IOException _) {
            return "";
        }
    }

    private String digestOf(String directory) {
        return text(bundles.resolve(directory).resolve(".sha256")).strip();
    }

    private boolean pointsTo(String directory) {
        return isSame(current, bundles.resolve(directory));
    }

    @Override
    public NodeBuild read() {
        String upgrade = text(trial.resolve("upgrade")).strip();
        boolean isNew = text(trial.resolve("digest")).strip().equals(build.digest());
        if (isNew && pointsTo(TRIAL)) {
            return build.at(upgrade, Phase.TRIAL);
        }
        if (!isNew && Files.exists(trial.resolve("failure"))) {
            String error = text(trial.resolve("failure")).strip();
            return build.failed(
                    upgrade,
                    error.isEmpty()
                            ? "the new beltd failed; rolled back to beltd " + running
                            : error);
        }
        return Files.exists(trial.resolve("start1")) ? build.at(upgrade, Phase.DONE) : build;
    }

    /// Another build of the running version cannot take its directory in one step.
    private String directoryOf(Bundle bundle) {
        return bundle.version().equals(running)
                ? running + "-" + bundle.digest().substring(0, 12)
                : bundle.version();
    }

    @Override
    public void stage(Bundle bundle, Archive archive) throws IOException, InterruptedException {
        requireUnchanged();
        String directory = directoryOf(bundle);
        if (digestOf(directory).equals(bundle.digest())) {
            return;
        }
        Path fetched = archive.fetch();
        requireUnchanged();
        // A link where the bundle's Java cannot run.
        Path runtime = bundles.resolve(running).resolve("runtime");
        String systemJava =
                Files.isSymbolicLink(runtime) ? Files.readSymbolicLink(runtime).toString() : "";
        run(
                "unpack the bundle",
                Command.of(
                        "sh",
                        "-c",
                        UnpackScript.beside(
                                running,
                                bundles.toString(),
                                directory,
                                fetched.toAbsolutePath().toString(),
                                systemJava,
                                bundle.digest())));
    }

    private static void run(String what, Command command) throws IOException, InterruptedException {
        Command.Result result = command.within(UNPACK_TIMEOUT).run();
        if (!result.succeeded()) {
            throw new IOException(
                    "cannot "
                            + what
                            + ": "
                            + result.err()
                                    .lines()
                                    .findFirst()
                                    .orElse("exit code " + result.exit()));
        }
    }

    /// An installation over SSH writes `.fallback` first and removes it last, and takes precedence.
    private void requireUnchanged() throws IOException {
        long begunMillis = bundles.resolve(".fallback").toFile().lastModified();
        if (Math.abs(clock.millis() - begunMillis) < OTHER_INSTALLATION.toMillis()) {
            throw new Unavailable("an installation over SSH is under way", true);
        }
        if (!pointsTo(running) || !digestOf(running).equals(build.digest())) {
            throw new IOException(
                    "another beltd than the running one is installed; belt repair corrects that");
        }
    }

    private static void delete(Path tree) throws IOException {
        if (Files.exists(tree, LinkOption.NOFOLLOW_LINKS)) {
            try (var files = Files.walk(tree)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    @Override
    public void beginTrial(String upgrade, Bundle bundle, Duration timeout)
            throws IOException, InterruptedException {
        requireUnchanged();
        Files.deleteIfExists(trial.resolve("upgrade"));
        delete(trial);
        Files.createDirectories(trial.resolve("bin"));
        AtomicFile.syncFolder(trial); // no mark of an earlier trial may return beside the new name
        String script =
                ShellScript.load(LocalInstallation.class, "trial.sh")
                        .with("root", root.getNameCount() == 0 ? "" : root.toString())
                        .with("starts", MAX_STARTS)
                        .with("previous", running)
                        .with("next", directoryOf(bundle))
                        .with("seconds", Math.max(1, timeout.toSeconds()))
                        .text();
        AtomicFile.of(trial.resolve("bin/beltd"))
                .withMode("rwxr-xr-x")
                .write("#!/bin/sh\n" + script);
        Files.createSymbolicLink(
                trial.resolve("back"), Path.of(running)); // going back needs no free space
        AtomicFile.of(trial.resolve("digest")).write(bundle.digest() + "\n");
        AtomicFile.of(trial.resolve("upgrade")).write(upgrade + "\n");
        // SELinux lets systemd start only what is labeled as a program.
        run(
                "label the trial",
                Command.of(
                        "sh",
                        "-c",
                        "! command -v restorecon || restorecon -R \"$0\"",
                        trial.toString()));
        link(TRIAL);
        restart.run();
    }

    private void link(String directory) throws IOException {
        Path next = bundles.resolve(".current.new");
        Files.deleteIfExists(next);
        Files.createSymbolicLink(next, Path.of(directory));
        AtomicFile.syncFolder(bundles);
        Files.move(next, current, StandardCopyOption.ATOMIC_MOVE);
        AtomicFile.syncFolder(bundles);
    }

    @Override
    public void confirm() throws IOException {
        // What an interrupted installation over SSH would return to is outdated now.
        Files.deleteIfExists(bundles.resolve(".fallback"));
        delete(bundles.resolve(".replaced"));
        // The checksum that NodePlanner expects, so that the next repair does not restart beltd.
        String inputs =
                build.digest()
                        + text(root.resolve("etc/belt/beltd.yaml"))
                        + text(root.resolve("etc/systemd/system/beltd.service"));
        AtomicFile.of(root.resolve("etc/belt/.applied")).write(Sha256.ofText(inputs) + "\n");
        if (pointsTo(TRIAL)) {
            link(running);
        }
    }

    @Override
    public void revert() throws IOException {
        for (int start = MAX_STARTS; start > 0; start--) {
            Files.deleteIfExists(trial.resolve("start" + start));
        }
        AtomicFile.syncFolder(trial);
        Files.move(trial.resolve("back"), current, StandardCopyOption.ATOMIC_MOVE);
        AtomicFile.syncFolder(bundles);
        restart.run();
    }
}
