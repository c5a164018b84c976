package belt.operations.applications.bind;

import belt.core.BeltException;
import belt.core.FileFailure;
import belt.operations.workspace.invocation.Environment;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Tells the dumps among a command's output from generated sources, such as lock files and migrations, and remembers them. The record is
/// outside the project, so that it outlasts `git clean`. Each line has a file's path and its identity, which a rename keeps.
public record Dumps(Path record) {
    private static final Pattern DIRECTORY =
            Pattern.compile("(?i)(.*[._-])?(db)?(backup|dump|export)s?");
    private static final Pattern DATA =
            Pattern.compile(
                    "(?i).*\\.(sql|pgsql|psql|dump|pgdump|dmp|bak|backup|rdb|bson|archive|sqlite3?|db|csv|tar|tgz|zip|gz|bz2|xz|zst|gpg|age)");
    private static final Pattern SOURCE =
            Pattern.compile(
                    "(?i).*\\.(lock|sum|mod|toml|in|py|pyi|rb|php|go|rs|java|kt|cs|c|h|cc|cpp|exs?|sh|[cm]?[jt]sx?|vue|s?css|md|proto|graphql|prisma|pot?|mo)"
                            + "|(.*[._-])?(requirements|constraints)([._-].*)?\\.txt"
                            + "|(.*[._-])?(lock|shrinkwrap|package|composer|openapi|swagger|schema)\\.(json|ya?ml)");
    private static final Pattern BACKUP =
            Pattern.compile("(?i)(.*[._-])?(backup|bak|snapshot)([._-].*)?");
    private static final Pattern MIGRATIONS = Pattern.compile("(?i)(.*[._-])?migrat(e|ions?)");
    private static final Pattern VERSIONED = Pattern.compile("(?i)v?\\d.*");
    private static final Set<String> PLACEHOLDERS = Set.of(".gitkeep", ".keep", ".gitignore");

    /// In place of an identity: all files below the path are dumps.
    private static final String TREE = "tree";

    private record Entry(String path, String identity) {}

    public static Dumps of(Environment environment) {
        return new Dumps(environment.xdg("XDG_STATE_HOME", ".local/state").resolve("dumps"));
    }

    /// The dumps among the files that a command has written to one mount.
    ///
    /// @param source the mount's local source
    /// @param names relative to it
    /// @param fresh whether the checkout lacked a file before
    /// @param named whether the command line has the path of a file
    public List<Path> select(
            Path source, Collection<String> names, Predicate<String> fresh, Predicate<String> named)
            throws IOException {
        Predicate<Path> known = read();
        boolean dropped =
                names.stream().noneMatch(name -> name.contains("/"))
                        && hasOnly(
                                source,
                                known.or(file ->
                                        names.contains(name(file)) && fresh.test(name(file))));
        return names.stream()
                .filter(name -> !isMigration(source.resolve(name)))
                .filter(name -> {
                    Path file = source.resolve(name);
                    return (dropped && !isSource(file))
                            || isDumpDirectory(source)
                            || known.test(file)
                            || (name.contains("/")
                                    ? isDumpDirectory(Path.of(name).getName(0))
                                    : isData(file))
                            || (named.test(name)
                                    && (isData(file) || (fresh.test(name) && !isSource(file))));
                })
                .map(source::resolve)
                .toList();
    }

    private static boolean isSource(Path file) {
        return SOURCE.matcher(name(file)).matches()
                || (name(file).endsWith(".txt")
                        && name(file.resolveSibling("")).equals("requirements"));
    }

    /// Whether a database file is a backup by its name or place, and so is not the one that a service works with.
    public static boolean isBackup(Path database) {
        return isDumpDirectory(database.resolveSibling(""))
                || BACKUP.matcher(name(database)).matches();
    }

    /// Whether a command has written the file here before.
    public boolean has(Path file) {
        return entries().stream().anyMatch(entry -> entry.path().equals(file.toString()));
    }

    /// Whether the file is still as a command has written it here.
    public boolean hasUnchanged(Path file) {
        return entries().contains(new Entry(file.toString(), identity(file)));
    }

    /// A migration is a source even if it is SQL, or the first file of its directory. Those in SQL begin with their version.
    private static boolean isMigration(Path file) {
        return MIGRATIONS.matcher(name(file.resolveSibling(""))).matches()
                && (!isData(file)
                        || (name(file).endsWith(".sql")
                                && VERSIONED.matcher(name(file)).matches()));
    }

    private static boolean hasOnly(Path directory, Predicate<Path> output) throws IOException {
        if (!Files.isDirectory(directory)) {
            return Files.notExists(directory);
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.allMatch(file -> PLACEHOLDERS.contains(name(file)) || output.test(file));
        }
    }

    static boolean isDumpDirectory(Path directory) {
        return DIRECTORY.matcher(name(directory)).matches();
    }

    static boolean isData(Path file) {
        return DATA.matcher(name(file)).matches();
    }

    private static String name(Path path) {
        return String.valueOf(path.getFileName());
    }

    /// A file need not exist yet, but is then not recognized after a rename.
    public void remember(Collection<Path> files) throws IOException {
        append(files, Dumps::identity);
    }

    /// Remembers all files in a directory with one line, however many they are.
    public void rememberTree(Path directory) throws IOException {
        append(List.of(directory), _ -> TREE);
    }

    private void append(Collection<Path> files, Function<Path, String> identity)
            throws IOException {
        if (files.isEmpty()) {
            return;
        }
        var lines = new StringBuilder();
        for (Path file : files) {
            lines.append(URLEncoder.encode(file.toString(), StandardCharsets.UTF_8))
                    .append(' ')
                    .append(identity.apply(file))
                    .append('\n');
        }
        Files.createDirectories(record.resolveSibling(""));
        Files.writeString(record, lines, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    private List<Entry> entries() {
        try {
            return Files.readAllLines(record).stream()
                    .map(line -> List.of(line.split(" ", 2)))
                    .filter(fields -> fields.size() == 2) // A crash may have cut the last line.
                    .map(fields ->
                            new Entry(
                                    URLDecoder.decode(fields.getFirst(), StandardCharsets.UTF_8),
                                    fields.getLast()))
                    .toList();
        } catch (NoSuchFileException _) {
            return List.of();
        } catch (IOException e) {
            throw new BeltException.InvalidInput(
                    BindProblem.UNREADABLE,
                    "cannot read the list of dumps " + record + ": " + FileFailure.reason(e),
                    e);
        }
    }

    /// Matches the remembered files, also after they were renamed, or compressed in place.
    Predicate<Path> read() {
        var paths = new HashSet<String>();
        var identities = new HashSet<String>();
        var trees = new HashSet<String>();
        for (Entry entry : entries()) {
            if (entry.identity().equals(TREE)) {
                trees.add(entry.path() + "/");
            }
            paths.add(entry.path());
            identities.add(entry.identity());
        }
        if (paths.isEmpty()) {
            return _ -> false;
        }
        identities.remove("");
        return file ->
                paths.contains(file.toString())
                        || trees.stream().anyMatch(file.toString()::startsWith)
                        || (isData(file)
                                && paths.contains(file.toString().replaceFirst("\\.[^.]*$", "")))
                        || identities.contains(identity(file));
    }

    /// Empty for a missing file.
    private static String identity(Path file) {
        try {
            return new TreeMap<>(
                            Files.readAttributes(
                                    file,
                                    "unix:ino,size,lastModifiedTime",
                                    LinkOption.NOFOLLOW_LINKS))
                    .values()
                    .toString();
        } catch (IOException _) {
            return "";
        }
    }
}
