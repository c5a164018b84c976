package belt.operations.applications.image;

import belt.core.Sha256;
import belt.core.tar.TarOutput;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// A build's context: the files of a folder that are not ignored, and its Dockerfile. belt's own folder is never part of it, as it holds
/// the cluster's keys.
final class BuildFolder {
    private static final String IGNORE = ".dockerignore";
    private static final String OWN_FOLDER = ".belt";

    /// The name in the archive of a Dockerfile that is none of its files.
    private static final String ADDED = ".belt-dockerfile";

    private final Path root;
    private final String dockerfile;
    private final String instructions;
    private final DockerIgnore ignore;

    /// Files that the engine needs, by name. It removes them again as the added `.dockerignore` says.
    private final Map<String, String> added = new TreeMap<>();

    /// @param file the Dockerfile; need not be in the folder
    /// @param inline its text instead; empty if there is none
    BuildFolder(Path folder, Path file, String inline) throws IOException {
        this.root = folder.toRealPath();
        Path special = file.resolveSibling(file.getFileName() + IGNORE);
        Path ignoreFile =
                inline.isEmpty() && Files.exists(special) ? special : root.resolve(IGNORE);
        String rules = Files.exists(ignoreFile) ? text(ignoreFile) : "";
        this.ignore = DockerIgnore.parse(ignoreFile, rules);
        Path real = inline.isEmpty() ? file.toRealPath() : root;
        String name = root.relativize(real).toString();
        this.instructions = inline.isEmpty() ? text(real) : inline;
        if (inline.isEmpty()
                && real.startsWith(root)
                && !ignore.excludes(name)
                && !ignoreFile.equals(special)) {
            this.dockerfile = name;
            return;
        }
        this.dockerfile = ADDED;
        added.put(ADDED, instructions);
        boolean wanted = Files.exists(root.resolve(IGNORE)) && !ignore.excludes(IGNORE);
        added.put(IGNORE, rules + "\n" + ADDED + "\n" + (wanted ? "" : IGNORE + "\n"));
    }

    private static String text(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    }

    /// Its name in the archive.
    String dockerfile() {
        return dockerfile;
    }

    /// The Dockerfile's text.
    String instructions() {
        return instructions;
    }

    /// Writes the archive, all but its end.
    ///
    /// @return a digest of names, rights and contents; as for the engine's cache, times do not count
    String write(TarOutput tar) throws IOException {
        MessageDigest digest = Sha256.algorithm();
        for (Map.Entry<String, String> file : added.entrySet()) {
            note(digest, "added", file.getKey(), file.getValue());
            tar.file(file.getKey(), file.getValue().getBytes(StandardCharsets.UTF_8));
        }
        write(root, tar, digest);
        return HexFormat.of().formatHex(digest.digest());
    }

    private void write(Path folder, TarOutput tar, MessageDigest digest) throws IOException {
        List<Path> paths;
        try (Stream<Path> listed = Files.list(folder)) {
            paths = listed.filter(each -> !each.endsWith(OWN_FOLDER)).sorted().toList();
        }
        for (Path path : paths) {
            String name = root.relativize(path).toString();
            boolean excluded = ignore.excludes(name);
            if (!excluded && !added.containsKey(name)) {
                entry(path, name, tar, digest);
            }
            if ((!excluded || ignore.mayIncludeBelow(name))
                    && Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
                write(path, tar, digest);
            }
        }
    }

    /// Sockets, pipes and devices are left out.
    private static void entry(Path path, String name, TarOutput tar, MessageDigest digest)
            throws IOException {
        PosixFileAttributes file =
                Files.readAttributes(path, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        Instant changed = file.lastModifiedTime().toInstant();
        int mode =
                (Integer) Files.getAttribute(path, "unix:mode", LinkOption.NOFOLLOW_LINKS) & 07777;
        if (file.isSymbolicLink()) {
            String target = Files.readSymbolicLink(path).toString();
            note(digest, "link", name, target);
            tar.link(name, target, changed);
        } else if (file.isDirectory()) {
            note(digest, "folder", name, Integer.toString(mode));
            tar.folder(name, mode, changed);
        } else if (file.isRegularFile()) {
            note(digest, "file", name, mode + " " + file.size());
            try (InputStream content = new DigestInputStream(Files.newInputStream(path), digest)) {
                tar.file(name, mode, changed, file.size(), content);
            }
        }
    }

    private static void note(MessageDigest digest, String kind, String name, String value) {
        digest.update((kind + "\0" + name + "\0" + value + "\0").getBytes(StandardCharsets.UTF_8));
    }
}
