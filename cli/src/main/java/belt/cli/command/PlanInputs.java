package belt.cli.command;

import belt.cli.output.Out;
import belt.cli.term.Io;
import belt.core.BeltException;
import belt.core.FileFailure;
import belt.core.RandomId;
import belt.core.Sha256;
import belt.core.json.Json;
import belt.core.json.JsonObject;
import belt.operations.workspace.invocation.RequestProblem;
import belt.operations.workspace.plan.PlanContent;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.jspecify.annotations.Nullable;

/// What a command would act on beyond the lines of its plan, which are a summary: its files, and the specs that it makes of them. A saved
/// plan has their digest. Used by the command's thread only.
public final class PlanInputs {
    private static final ScopedValue<PlanInputs> CURRENT = ScopedValue.newInstance();

    /// The inputs may have a password, and a plan is handed around: each guess has to be slow.
    private static final int ITERATIONS = 100_000;

    private final List<String> digests = new ArrayList<>();
    private final Map<Path, String> fileDigests = new HashMap<>();

    private final Path planFile;
    private final boolean saved;
    private PlanContent content = PlanContent.EMPTY;

    /// @param planFile is no input, even if a word of the command names it
    /// @param saved whether the plan is being saved or applied, as opposed to only printed
    public PlanInputs(Path planFile, boolean saved) {
        this.planFile = planFile;
        this.saved = saved;
    }

    /// Whether the current command runs for a plan that is being saved or applied.
    public static boolean isForSavedPlan() {
        return CURRENT.isBound() && CURRENT.get().saved;
    }

    /// Binds a plan that is being saved or applied to a value; has no effect otherwise.
    ///
    /// @param value of JSON: texts, numbers, lists, maps, objects
    public static void add(Object value) {
        if (CURRENT.isBound()) {
            CURRENT.get().digests.add(digest(value));
        }
    }

    private static String digest(Object value) {
        return Sha256.ofText(Json.compact(sorted(value)));
    }

    /// Binds the plan to the content of a file.
    public static void addFile(Path file) {
        if (CURRENT.isBound()) {
            CURRENT.get().addFile("", file);
        }
    }

    /// The same for files in a folder and below it.
    ///
    /// @param wanted chooses among the names in the folder itself
    public static void addFiles(Path folder, Predicate<String> wanted) {
        if (!CURRENT.isBound()) {
            return;
        }
        try (Stream<Path> entries = Files.list(folder)) {
            for (Path entry :
                    entries.filter(each -> wanted.test(each.getFileName().toString()))
                            .sorted()
                            .toList()) {
                try (Stream<Path> files = Files.walk(entry, FileVisitOption.FOLLOW_LINKS)) {
                    files.sorted()
                            .forEach(file ->
                                    CURRENT.get()
                                            .addFile(folder.relativize(file).toString(), file));
                }
            }
        } catch (IOException e) {
            throw unreadable(folder, e);
        } catch (UncheckedIOException e) {
            throw unreadable(folder, Objects.requireNonNull(e.getCause()));
        }
    }

    /// Collects what a command adds while it runs.
    ///
    /// @return the command's exit code
    public int collect(IntSupplier command) {
        return ScopedValue.where(CURRENT, this).call(command::getAsInt);
    }

    /// Adds the files that a command's words name: `FILE`, `--option=FILE`, `@FILE`.
    public void addNamedFiles(List<String> words, Io io) {
        words.forEach(word -> addFile(word, io.path(word.replaceFirst("^(.*=)?@?", ""))));
    }

    /// Whether these values are among the inputs, and no file has changed since it was added.
    public boolean stillHold(List<Object> values) {
        return values.stream().map(PlanInputs::digest).allMatch(digests::contains)
                && fileDigests.entrySet().stream()
                        .allMatch(each -> digestOfFile(each.getKey()).equals(each.getValue()));
    }

    /// Hands a command's changes to the plan that is being saved or applied, if there is one.
    public static void planned(Out out) {
        if (CURRENT.isBound()) {
            CURRENT.get().content = out.planContent();
        }
    }

    public PlanContent content() {
        return content;
    }

    /// Adds the inputs of the steps.
    public void addSteps(PlanContent plan) {
        plan.steps().stream()
                .flatMap(step -> step.inputs().stream())
                .forEach(input -> digests.add(digest(input.reveal())));
    }

    private void addFile(String name, Path file) {
        if (Files.isRegularFile(file) && !file.equals(planFile)) {
            digests.add(name + " " + fileDigests.computeIfAbsent(file, PlanInputs::digestOfFile));
        }
    }

    private static String digestOfFile(Path file) {
        try {
            return Sha256.ofFile(file);
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    private static BeltException unreadable(Path path, IOException e) {
        return new BeltException.InvalidInput(
                RequestProblem.BAD_VALUE, "cannot read " + path + ": " + FileFailure.reason(e), e);
    }

    private static @Nullable Object sorted(@Nullable Object value) {
        return switch (value) {
            case JsonObject object -> sorted(object.members());
            case List<?> list -> list.stream().<@Nullable Object>map(PlanInputs::sorted).toList();
            case Map<?, ?> map -> {
                var members = new TreeMap<String, @Nullable Object>();
                map.forEach((name, each) -> members.put(String.valueOf(name), sorted(each)));
                yield members;
            }
            case null, default -> value;
        };
    }

    /// `SALT:DIGEST`, with a new salt.
    public String seal() {
        return seal(RandomId.next());
    }

    /// Whether they are those of an earlier {@link #seal()}.
    public boolean match(String seal) {
        return seal.equals(seal(seal.replaceFirst(":.*", "")));
    }

    private String seal(String salt) {
        var spec =
                new PBEKeySpec(
                        digests.toString().toCharArray(),
                        (salt + ":").getBytes(StandardCharsets.UTF_8),
                        digests.isEmpty() ? 1 : ITERATIONS,
                        256);
        try {
            return salt
                    + ":"
                    + HexFormat.of()
                            .formatHex(
                                    SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                                            .generateSecret(spec)
                                            .getEncoded());
        } catch (GeneralSecurityException e) {
            throw new BeltException.Bug("every Java has PBKDF2", e);
        }
    }
}
