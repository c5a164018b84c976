package belt.model.image;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// What belt needs to know about a Dockerfile before a build: the images that it uses, and whether the classic builder can build it.
/// Any text is accepted, because the builder reports syntax errors.
public final class Dockerfile {
    private static final Pattern DIRECTIVE =
            Pattern.compile("(?i)\\s*#\\s*(syntax|escape|check)\\s*=\\s*(\\S+).*");
    private static final Pattern OFFICIAL_FRONTEND =
            Pattern.compile("(.*/)?docker/dockerfile(-upstream)?([:@].*)?");
    private static final Pattern PLATFORM_ARGUMENT =
            Pattern.compile("(BUILD|TARGET)(PLATFORM|OS|ARCH|VARIANT)");
    private static final Pattern VARIABLE =
            Pattern.compile("\\$(?:(\\w+)|\\{(\\w+)(?::?([-+?])((?:\\$\\{\\w+}|[^}])*+))?})");
    private static final Pattern GIT_URL =
            Pattern.compile("(git@|git://|ssh://).*|https?://.*\\.git(#.*)?");
    private static final Map<String, Set<String>> CLASSIC_FLAGS =
            Map.of("RUN", Set.of(), "COPY", Set.of("--from", "--chown"), "ADD", Set.of("--chown"));

    /// Something that is written on a line.
    ///
    /// @param line from 1
    public record Occurrence(int line, String text) {}

    /// @param name in lower case; empty if it has none
    private record Stage(String name, List<Source> sources) {}

    private record Source(DockerfileInstruction instruction, String name) {}

    private final String text;
    private final List<String> lines;
    private final Map<String, Occurrence> directives = new HashMap<>();
    private final List<DockerfileInstruction> instructions;

    private Dockerfile(String text) {
        this.text = text;
        this.lines = List.of(text.split("\r?\n", -1));
        for (int i = text.startsWith("#!") ? 1 : 0; i < lines.size(); i++) {
            Matcher directive = DIRECTIVE.matcher(lines.get(i));
            if (!directive.matches()) {
                break;
            }
            directives.put(
                    directive.group(1).toLowerCase(Locale.ROOT),
                    new Occurrence(i + 1, directive.group(2)));
        }
        Occurrence escape = directives.get("escape");
        this.instructions =
                DockerfileInstruction.parse(lines, escape == null ? "\\" : escape.text());
    }

    public static Dockerfile parse(String text) {
        return new Dockerfile(text);
    }

    public String text() {
        return text;
    }

    /// The image that the `syntax` directive names.
    public Optional<String> findFrontend() {
        return Optional.ofNullable(directives.get("syntax")).map(Occurrence::text);
    }

    /// The text for BuildKit's built-in frontend, with the same line numbers; empty unless the file names a version of Docker's frontend.
    public Optional<String> withoutOfficialFrontend() {
        Occurrence syntax = directives.get("syntax");
        if (syntax == null || !OFFICIAL_FRONTEND.matcher(syntax.text()).matches()) {
            return Optional.empty();
        }
        var changed = new ArrayList<>(lines);
        changed.remove(syntax.line() - 1);
        changed.add(
                directives.size() - 1,
                ""); // an earlier blank line would disable the other directives
        return Optional.of(String.join("\n", changed));
    }

    /// Everything that the classic builder rejects, skips or interprets differently, in the order of the file.
    public List<Occurrence> buildKitFeatures() {
        var features = new ArrayList<Occurrence>();
        Occurrence syntax = directives.get("syntax");
        if (syntax != null && !OFFICIAL_FRONTEND.matcher(syntax.text()).matches()) {
            features.add(new Occurrence(syntax.line(), "the frontend " + syntax.text()));
        }
        var declared = new HashSet<String>();
        boolean global = true;
        for (DockerfileInstruction instruction : instructions) {
            var found = new LinkedHashSet<>(syntaxFeatures(instruction));
            global &= !instruction.is("FROM");
            if (global || instruction.is("FROM")) {
                Stream.concat(instruction.flags().stream(), instruction.words().stream())
                        .flatMap(word -> VARIABLE.matcher(word).results())
                        .map(variable -> variable.group(variable.group(1) == null ? 2 : 1))
                        .filter(name ->
                                PLATFORM_ARGUMENT.matcher(name).matches()
                                        && !declared.contains(name))
                        .forEach(name -> found.add("the automatic argument " + name));
            }
            if (global) {
                instruction.words().forEach(word -> declared.add(nameOf(word)));
            }
            found.forEach(feature -> features.add(new Occurrence(instruction.line(), feature)));
        }
        return features;
    }

    private static List<String> syntaxFeatures(DockerfileInstruction instruction) {
        var features = new ArrayList<String>();
        Set<String> supported = CLASSIC_FLAGS.get(instruction.keyword());
        for (String flag : instruction.flags()) {
            if (supported != null && !supported.contains(nameOf(flag))) {
                features.add(instruction.keyword() + " " + nameOf(flag));
            }
        }
        if (instruction.hasHereDocument()) {
            features.add(instruction.keyword() + " with a here-document");
        }
        if (instruction.keyword().equals("ADD")
                && paths(instruction).anyMatch(GIT_URL.asMatchPredicate())) {
            features.add("ADD of a Git repository");
        }
        return features;
    }

    private static String nameOf(String assignment) {
        return assignment.split("=", 2)[0];
    }

    private static Stream<String> paths(DockerfileInstruction copy) {
        return copy.words().stream()
                .limit(Math.max(0, copy.words().size() - 1))
                .map(word -> DockerfileInstruction.unquote(word.replaceAll("^\\[\"|\",$", "")));
    }

    /// The arguments of every instruction, without the destinations of `COPY` and `ADD`, and the lines of here-documents.
    public List<String> commands() {
        var commands = new ArrayList<String>();
        for (int i = 0; i < instructions.size(); i++) {
            DockerfileInstruction each = instructions.get(i);
            Stream<String> words =
                    each.is("COPY") || each.is("ADD") ? paths(each) : each.words().stream();
            commands.add(
                    Stream.concat(each.flags().stream(), words).collect(Collectors.joining(" ")));
            if (each.hasHereDocument()) {
                int end =
                        i + 1 < instructions.size()
                                ? instructions.get(i + 1).line() - 1
                                : lines.size();
                lines.subList(Math.min(each.lastLine(), end), end).stream()
                        .filter(line -> !line.strip().startsWith("#"))
                        .forEach(commands::add);
            }
        }
        return commands;
    }

    /// The paths that `COPY` and `ADD` read from the build context, as written.
    public List<Occurrence> copiedPaths() {
        return instructions.stream()
                .filter(each -> (each.is("COPY") || each.is("ADD")) && each.sources().isEmpty())
                .flatMap(each -> paths(each).map(path -> new Occurrence(each.line(), path)))
                .toList();
    }

    /// Those of {@link #copiedPaths()} in the stages that a target needs.
    ///
    /// @param target empty for the last stage
    public List<Occurrence> copiedPaths(Map<String, String> args, String target) {
        List<Stage> stages = stages(args);
        Set<Integer> needed = new HashSet<>(rootsOf(stages, target));
        externalSources(stages, List.copyOf(needed), needed);
        return copiedPaths().stream()
                .filter(path ->
                        needed.contains(
                                (int)
                                                instructions.stream()
                                                        .filter(each ->
                                                                each.is("FROM")
                                                                        && each.line()
                                                                                < path.line())
                                                        .count()
                                        - 1))
                .toList();
    }

    /// The arguments such as `TARGETARCH` that are declared without a default. Only BuildKit sets them by itself.
    public List<String> platformArguments() {
        List<String> declared =
                instructions.stream()
                        .filter(each -> each.is("ARG"))
                        .flatMap(each -> each.words().stream())
                        .toList();
        return declared.stream()
                .filter(PLATFORM_ARGUMENT.asMatchPredicate())
                .filter(name -> declared.stream().noneMatch(word -> word.startsWith(name + "=")))
                .distinct()
                .toList();
    }

    /// The values that BuildKit gives to {@link #platformArguments()} on a node.
    ///
    /// @param machine as `uname -m` prints it
    public Map<String, String> platformArguments(String machine) {
        String architecture = ClusterImage.architecture(machine);
        String variant = machine.matches("armv\\d.*") ? machine.substring(3, 5) : "";
        return platformArguments().stream()
                .collect(
                        Collectors.toMap(
                                name -> name,
                                name ->
                                        switch (name.replaceFirst("BUILD|TARGET", "")) {
                                            case "OS" -> "linux";
                                            case "ARCH" -> architecture;
                                            case "VARIANT" -> variant;
                                            default ->
                                                    "linux/"
                                                            + architecture
                                                            + (variant.isEmpty()
                                                                    ? ""
                                                                    : "/" + variant);
                                        }));
    }

    /// The images and named contexts that any stage uses.
    public List<String> images(Map<String, String> args) {
        List<Stage> stages = stages(args);
        return externalSources(stages, IntStream.range(0, stages.size()).boxed().toList()).stream()
                .map(Source::name)
                .distinct()
                .toList();
    }

    /// The images and named contexts that a stage needs.
    ///
    /// @param target empty for the last stage
    public List<String> images(Map<String, String> args, String target) {
        List<Stage> stages = stages(args);
        return externalSources(stages, rootsOf(stages, target)).stream()
                .map(Source::name)
                .distinct()
                .toList();
    }

    /// The text with other images in `FROM` and `COPY --from`, for the classic builder. Line numbers stay the same.
    ///
    /// @param replacements by the names that {@link #images(Map)} returns
    public String withImages(Map<String, String> args, Map<String, String> replacements) {
        List<Stage> stages = stages(args);
        var changed = new ArrayList<>(lines);
        for (Source source :
                externalSources(stages, IntStream.range(0, stages.size()).boxed().toList())) {
            String image = replacements.get(source.name());
            if (image != null) {
                DockerfileInstruction instruction = source.instruction();
                Collections.fill(changed.subList(instruction.line(), instruction.lastLine()), "");
                changed.set(instruction.line() - 1, instruction.withSource(image));
            }
        }
        return changed.equals(lines) ? text : String.join("\n", changed);
    }

    private static List<Integer> rootsOf(List<Stage> stages, String target) {
        int index = target.isEmpty() ? stages.size() - 1 : indexOf(stages, target);
        return index < 0 ? List.of() : List.of(index);
    }

    private static List<Source> externalSources(List<Stage> stages, List<Integer> roots) {
        return externalSources(stages, roots, new HashSet<>(roots));
    }

    /// @param seen has the roots, and receives the stages that they need
    private static List<Source> externalSources(
            List<Stage> stages, List<Integer> roots, Set<Integer> seen) {
        var external = new ArrayList<Source>();
        var pending = new ArrayDeque<>(roots);
        while (!pending.isEmpty()) {
            int current = pending.removeFirst();
            for (Source source : stages.get(current).sources()) {
                int stage =
                        indexOf(
                                source.instruction().is("FROM")
                                        ? stages.subList(0, current)
                                        : stages,
                                source.name());
                if (stage >= 0 && seen.add(stage)) {
                    pending.add(stage);
                } else if (stage < 0
                        && !source.name().isEmpty()
                        && !source.name().equals("scratch")) {
                    external.add(source);
                }
            }
        }
        return external;
    }

    private static int indexOf(List<Stage> stages, String name) {
        return IntStream.range(0, stages.size())
                .filter(i ->
                        stages.get(i).name().equalsIgnoreCase(name)
                                || name.equals(Integer.toString(i)))
                .findFirst()
                .orElse(-1);
    }

    private List<Stage> stages(Map<String, String> args) {
        var stages = new ArrayList<Stage>();
        var values = new HashMap<String, String>();
        for (DockerfileInstruction instruction : instructions) {
            List<String> words = instruction.words();
            if (instruction.is("FROM")) {
                stages.add(
                        new Stage(
                                words.size() == 3 ? words.getLast().toLowerCase(Locale.ROOT) : "",
                                new ArrayList<>()));
            }
            if (!stages.isEmpty()) {
                instruction
                        .sources()
                        .forEach(source ->
                                stages.getLast()
                                        .sources()
                                        .add(new Source(instruction, expand(source, values))));
            } else if (instruction.is("ARG")) {
                for (String word : words) {
                    String[] parts = word.split("=", 2);
                    values.put(
                            parts[0],
                            args.getOrDefault(
                                    parts[0],
                                    parts.length == 2
                                            ? expand(parts[1], values)
                                            : values.getOrDefault(parts[0], "")));
                }
            }
        }
        return stages;
    }

    private static String expand(String word, Map<String, String> values) {
        return VARIABLE.matcher(DockerfileInstruction.unquote(word))
                .replaceAll(variable -> {
                    String value =
                            values.getOrDefault(
                                    variable.group(variable.group(1) == null ? 2 : 1), "");
                    boolean alternative = (value.isEmpty() ? "-" : "+").equals(variable.group(3));
                    return Matcher.quoteReplacement(
                            alternative ? expand(variable.group(4), values) : value);
                });
    }
}
