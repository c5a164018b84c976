package belt.cli.parse;

import belt.cli.command.Globals;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.command.Values;
import belt.cli.problem.CliProblem;
import belt.core.BeltException;
import belt.core.Nearest;
import belt.operations.workspace.invocation.RequestProblem;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/// Reads the words behind a command's name with picocli's programmatic model: one command's options only, no annotations,
/// no reflection (docs/adr/0050).
public final class CommandLineParser {
    private final Spec spec;
    private final Map<String, String> env;
    private final Map<String, Opt<?>> byName = new LinkedHashMap<>();

    /// @param spec the command's description
    /// @param env the environment, for `BELT_…` defaults
    public CommandLineParser(Spec spec, Map<String, String> env) {
        this.spec = spec;
        this.env = env;
        spec.options().forEach(this::add);
        Globals.ACCEPTED.forEach(this::add);
    }

    private void add(Opt<?> option) {
        option.names().forEach(name -> byName.putIfAbsent(name, option));
    }

    /// Reads words.
    ///
    /// @param before belt's own options in front of the command's name
    /// @param behind everything behind the command's name
    /// @throws BeltException.InvalidInput for an unknown option, or one that lacks its value
    public Values parse(List<String> before, List<String> behind) {
        var given = new LinkedHashMap<Opt<?>, List<String>>();
        if (!before.isEmpty()) {
            read(globals(), before, Spec.Reach.ALL, given);
        }
        if (spec.reach() == Spec.Reach.PASS_THROUGH) {
            return new Values(given, passThrough(behind, given), env);
        }
        boolean second = spec.reach() == Spec.Reach.SECOND_WORD;
        return new Values(
                given,
                read(
                        byName,
                        second ? optionsFirst(behind) : behind,
                        second ? Spec.Reach.FIRST_WORD : spec.reach(),
                        given),
                env);
    }

    /// Moves options that stand behind the first argument in front of it.
    private List<String> optionsFirst(List<String> words) {
        int first = endOfOptions(words, 0);
        if (first >= words.size() || words.get(first).equals("--")) {
            return words;
        }
        int end = endOfOptions(words, first + 1);
        var ordered = new ArrayList<>(words.subList(0, first));
        ordered.addAll(words.subList(first + 1, end));
        ordered.add(words.get(first));
        ordered.addAll(words.subList(end, words.size()));
        return ordered;
    }

    /// The place of the first word from here on that is neither an option nor the value of one.
    private int endOfOptions(List<String> words, int from) {
        int at = from;
        while (at < words.size() && words.get(at).matches("-.+") && !words.get(at).equals("--")) {
            at += takesNext(byName, words.get(at)) ? 2 : 1;
        }
        return Math.min(at, words.size());
    }

    private static Map<String, Opt<?>> globals() {
        var names = new LinkedHashMap<String, Opt<?>>();
        Globals.ACCEPTED.forEach(option -> option.names().forEach(name -> names.put(name, option)));
        return names;
    }

    /// Takes the command's own options and those that say where and whether to run it from the front, and leaves the rest unread.
    private List<String> passThrough(List<String> words, Map<Opt<?>, List<String>> given) {
        var own = new LinkedHashMap<String, Opt<?>>();
        spec.options().forEach(option -> option.names().forEach(name -> own.put(name, option)));
        for (Opt<?> option :
                List.of(
                        Globals.NODES,
                        Globals.CONTEXT,
                        Globals.ENVIRONMENT,
                        Globals.PLAN,
                        Globals.DRY_RUN)) {
            own.putIfAbsent(option.names().get(option.names().size() - 1), option);
        }
        own.put("--host", Globals.NODES);
        int at = 0;
        while (at < words.size()) {
            String word = words.get(at);
            int equals = word.indexOf('=');
            Opt<?> option = own.get(equals < 0 ? word : word.substring(0, equals));
            if (option == null) {
                break;
            }
            boolean next = equals < 0 && option.takesNextWord();
            if (next && at + 1 == words.size()) {
                throw lacksValue(option);
            }
            String value =
                    equals >= 0 ? word.substring(equals + 1) : next ? words.get(at + 1) : "true";
            given.computeIfAbsent(option, _ -> new ArrayList<>()).add(value);
            at += next ? 2 : 1;
        }
        boolean skip = at < words.size() && words.get(at).equals("--");
        return words.subList(skip ? at + 1 : at, words.size());
    }

    private List<String> read(
            Map<String, Opt<?>> names,
            List<String> words,
            Spec.Reach reach,
            Map<Opt<?>, List<String>> given) {
        List<String> plain = withoutAttachedFlags(names, words, reach, given);
        CommandSpec model = model(names, reach);
        var commandLine =
                new CommandLine(model).setExpandAtFiles(false).setOverwrittenOptionsAllowed(true);
        try {
            var result = commandLine.parseArgs(plain.toArray(String[]::new));
            // picocli lists an option once for each time it was given, and the arguments once for
            // each group of them between options; each entry has all of the words
            var times = new LinkedHashMap<OptionSpec, Integer>();
            result.matchedOptions().forEach(matched -> times.merge(matched, 1, Integer::sum));
            times.forEach((matched, count) -> {
                Opt<?> option = Objects.requireNonNull(names.get(matched.names()[0]));
                given.computeIfAbsent(option, _ -> new ArrayList<>())
                        .addAll(wordsOf(matched, count, option));
            });
            return result.hasMatchedPositional(0)
                    ? result.matchedPositional(0).originalStringValues()
                    : List.of();
        } catch (CommandLine.UnmatchedArgumentException e) {
            throw unknownOption(e.getUnmatched().getFirst(), names);
        } catch (CommandLine.MissingParameterException e) {
            if (e.getMissing().getFirst() instanceof OptionSpec missing) {
                throw lacksValue(Objects.requireNonNull(names.get(missing.names()[0])));
            }
            throw unreadable(e);
        } catch (CommandLine.ParameterException e) {
            throw unreadable(e);
        }
    }

    private CommandSpec model(Map<String, Opt<?>> names, Spec.Reach reach) {
        var model = CommandSpec.create().name("belt " + spec.name());
        model.parser()
                .stopAtPositional(reach == Spec.Reach.FIRST_WORD)
                .posixClusteredShortOptionsAllowed(true);
        for (Opt<?> option : Set.copyOf(names.values())) {
            model.addOption(optionSpec(option, names));
        }
        model.addPositional(
                PositionalParamSpec.builder()
                        .index("0..*")
                        .arity("0..*")
                        .type(List.class)
                        .auxiliaryTypes(String.class)
                        .build());
        return model;
    }

    private static List<String> wordsOf(OptionSpec matched, int times, Opt<?> option) {
        return switch (option.kind()) {
            case FLAG -> List.of("true");
            case COUNT -> Collections.nCopies(times, "true");
            case MAYBE -> List.of("");
            case ONE, MANY -> matched.originalStringValues();
        };
    }

    private OptionSpec optionSpec(Opt<?> option, Map<String, Opt<?>> names) {
        // a short letter may belong to the command while the long name stays global
        String[] own =
                option.names().stream()
                        .filter(name -> names.get(name) == option)
                        .toArray(String[]::new);
        var builder = OptionSpec.builder(own).paramLabel(option.label());
        return switch (option.kind()) {
            case FLAG, COUNT, MAYBE ->
                    builder.arity("0").type(List.class).auxiliaryTypes(Boolean.class).build();
            case ONE, MANY ->
                    builder.arity("1").type(List.class).auxiliaryTypes(String.class).build();
        };
    }

    /// Takes out `--flag=false` and `--watch=5s`: picocli would take the next word as the value of such options too.
    private List<String> withoutAttachedFlags(
            Map<String, Opt<?>> names,
            List<String> words,
            Spec.Reach reach,
            Map<Opt<?>, List<String>> given) {
        var left = new ArrayList<String>(words.size());
        boolean options = true;
        boolean pending = false; // whether the next word is an option's value
        for (String word : words) {
            boolean argument = !pending && !word.startsWith("-");
            options &= !word.equals("--") && !(argument && reach == Spec.Reach.FIRST_WORD);
            int equals = word.indexOf('=');
            Opt<?> option =
                    options && !pending && equals > 0 ? names.get(word.substring(0, equals)) : null;
            pending = !pending && takesNext(names, word);
            if (option != null && !option.takesNextWord()) {
                String value = word.substring(equals + 1);
                if (option.kind() == Opt.Kind.FLAG
                        && !value.equals("true")
                        && !value.equals("false")) {
                    throw new BeltException.InvalidInput(
                            RequestProblem.BAD_VALUE,
                            option.longName() + " must be true or false, not '" + value + "'");
                }
                given.computeIfAbsent(option, _ -> new ArrayList<>()).add(value);
            } else {
                left.add(word);
            }
        }
        return left;
    }

    /// Whether the next word is the value of an option in this one: `--name`, `-n`, or the `n` of `-qn`.
    private static boolean takesNext(Map<String, Opt<?>> names, String word) {
        Opt<?> whole = names.get(word);
        if (whole != null || word.startsWith("--")) {
            return whole != null && whole.takesNextWord();
        }
        for (int i = 1; word.startsWith("-") && i < word.length(); i++) {
            Opt<?> letter = names.get("-" + word.charAt(i));
            if (letter == null || letter.takesNextWord()) {
                return letter != null && i == word.length() - 1;
            }
        }
        return false;
    }

    private BeltException unknownOption(String word, Map<String, Opt<?>> names) {
        String name = word.contains("=") ? word.substring(0, word.indexOf('=')) : word;
        Optional<BeltException> known = spec.explain(name);
        if (known.isPresent()) {
            return known.get();
        }
        var visible = new HashSet<String>();
        names.forEach((each, option) -> {
            if (!option.hidden()) {
                visible.add(each);
            }
        });
        var problem =
                new BeltException.InvalidInput(
                        CliProblem.UNKNOWN_OPTION,
                        "unknown option '" + name + "' for belt " + spec.name());
        String hint = Nearest.hint(name, visible);
        if (!hint.isEmpty()) {
            problem.withDetail(hint);
        }
        return problem.withRemedy("belt " + spec.name() + " --help");
    }

    private BeltException lacksValue(Opt<?> option) {
        return new BeltException.InvalidInput(
                        RequestProblem.BAD_VALUE,
                        option.longName() + " needs a value: " + option.label())
                .withRemedy("belt " + spec.name() + " --help");
    }

    private static BeltException unreadable(CommandLine.ParameterException e) {
        return new BeltException.InvalidInput(
                CliProblem.BAD_ARGUMENTS, String.valueOf(e.getMessage()), e);
    }
}
