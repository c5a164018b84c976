package belt.provider.local;

import belt.core.BeltException;
import belt.core.RandomId;
import belt.core.Sha256;
import belt.linux.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The read-only roots under the machines' own layers. A base is created once and never changed: its name is a digest
/// of its packages, so an upgrade of the host leads to a new base for new machines, while existing ones keep theirs.
/// Used under the host folder's lock.
///
/// @param folder where they are
record Bases(Path folder) {
    /// Part of every digest: increment it when the content of bases changes.
    private static final String RECIPE = "4";

    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final Set<String> MUST_HAVE =
            Set.of("bin/sh", "usr/sbin/sshd", "usr/bin/tini", "etc/passwd", "usr/sbin/iptables");

    Path root(String digest) {
        return folder.resolve(digest);
    }

    /// Ensures that a machine's base exists and is complete. If not, it is created again from the same packages,
    /// provided their source still has them.
    void require(String digest, Supplier<BaseSource> origin, MachineRecord.Init init)
            throws InterruptedException {
        if (Files.isDirectory(root(digest)) && seal(digest).isWhole(root(digest))) {
            return;
        }
        BaseSource source = origin.get();
        if (!(source.exists() && ensure(source, init).equals(digest))) {
            throw new BeltException.OperationFailed(
                            LocalProblem.BASE_LOST,
                            "the base " + root(digest) + " is gone or damaged")
                    .withDetail("its packages have changed or are gone, so it cannot be recreated");
        }
    }

    /// Finds or creates the base for machines with that first process.
    ///
    /// @return its digest
    String ensure(BaseSource source, MachineRecord.Init init) throws InterruptedException {
        Collection<DebianPackages.Installed> packages =
                DebianPackages.read(source.system().resolve("var/lib/dpkg"))
                        .orElseThrow(() ->
                                new BeltException.OperationFailed(
                                        LocalProblem.BASE_FAILED,
                                        "the list of packages in "
                                                + source.system()
                                                + " cannot be read"))
                        .closure(BasePackages.of(init, source.engine()))
                        .values();
        String digest = digest(init, packages, source.addedVersions());
        if (Files.isDirectory(root(digest)) && seal(digest).isWhole(root(digest))) {
            return digest;
        }
        Tree.remove(root(digest));
        Path unfinished = folder.resolve(".new-" + RandomId.next());
        try {
            Files.createDirectories(unfinished);
            copy(source, unfinished, packages, init);
            check(unfinished);
            seal(digest).remove();
            Files.move(unfinished, root(digest));
            seal(digest).write(root(digest));
        } catch (IOException e) {
            throw new BeltException.OperationFailed(
                            LocalProblem.BASE_FAILED,
                            "cannot create the base file system for local machines",
                            e)
                    .withDetail(e.toString());
        }
        return digest;
    }

    /// Removes bases that no machine uses, and incomplete ones.
    void keepOnly(Set<String> digests) throws InterruptedException {
        if (!Files.isDirectory(folder)) {
            return;
        }
        try (Stream<Path> all = Files.list(folder)) {
            for (Path base : all.toList()) {
                String digest = base.getFileName().toString().replace(BaseSeal.SUFFIX, "");
                if (!digests.contains(digest)) {
                    Tree.remove(base);
                }
            }
        } catch (IOException e) {
            throw new BeltException.OperationFailed(
                    LocalProblem.BASE_FAILED, folder + " cannot be read", e);
        }
    }

    boolean isEmpty() {
        try (Stream<Path> all = Files.list(folder)) {
            return all.findAny().isEmpty();
        } catch (IOException e) {
            return true;
        }
    }

    private BaseSeal seal(String digest) {
        return new BaseSeal(folder.resolve(digest + BaseSeal.SUFFIX));
    }

    private static void copy(
            BaseSource origin,
            Path base,
            Collection<DebianPackages.Installed> packages,
            MachineRecord.Init init)
            throws IOException, InterruptedException {
        Path source = origin.system();
        var settings = new BaseSettings(source, base);
        settings.skeleton();
        var contents = new BaseContents(source, source.resolve("var/lib/dpkg"));
        String paths = String.join("\0", contents.paths(packages)) + "\0";
        String copy =
                // 1: a folder changed while it was read, which is normal on a running host
                "(tar -C \"$0\" --no-recursion --null --verbatim-files-from -T - --xattrs -cf -"
                        + " || [ $? -le 1 ]) | tar -C \"$1\" --keep-directory-symlink --xattrs"
                        + " --xattrs-include='*' -xpf -";
        Command.of("bash", "-o", "pipefail", "-c", copy, source.toString(), base.toString())
                .withStdin(paths)
                .within(TIMEOUT)
                .output();
        origin.copyAdditionsTo(
                base,
                packages.stream().map(DebianPackages.Installed::name).collect(Collectors.toSet()));
        settings.complete(packages, init);
        Command.of("ldconfig", "-r", base.toString()).output();
    }

    private static void check(Path base) throws InterruptedException {
        List<String> missing =
                MUST_HAVE.stream().filter(file -> !isThere(base, file)).sorted().toList();
        if (!missing.isEmpty()) {
            Tree.remove(base);
            throw new BeltException.OperationFailed(
                    LocalProblem.BASE_FAILED,
                    "the base of local machines lacks " + String.join(", ", missing));
        }
    }

    /// Resolves links as if the base were the root, as far as Debian's folder links need it.
    private static boolean isThere(Path base, String file) {
        return Files.exists(base.resolve(file))
                || Files.isSymbolicLink(base.resolve(file))
                || Files.exists(base.resolve("usr").resolve(file));
    }

    private static String digest(
            MachineRecord.Init init,
            Collection<DebianPackages.Installed> packages,
            String addedVersions) {
        String text =
                packages.stream()
                        .map(DebianPackages.Installed::nameAndVersion)
                        .collect(Collectors.joining("\n", RECIPE + "\n", addedVersions));
        return init.name().toLowerCase(Locale.ROOT) + "-" + Sha256.ofText(text).substring(0, 16);
    }
}
