package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.command.Command;
import belt.cli.command.Globals;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.command.Values;
import belt.cli.parse.CommandLineParser;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/// Options stand anywhere: each option of every command is put at every place between the arguments, in every way it can be
/// written, and is read the same.
class OptionPlacesTest {
    private static final List<String> ARGUMENTS = List.of("one", "two", "three");

    /// An option as it is written, and what is read of it.
    private record Written(Opt<?> option, List<String> words, List<String> read) {}

    @Tag("full")
    @TestFactory
    Stream<DynamicTest> everyOptionOfEveryCommandStandsAnywhere() {
        return specs().map(spec ->
                DynamicTest.dynamicTest(spec.name(), () -> move(spec, written(spec))));
    }

    /// Most options are shared by many commands, and the parser knows of a command only its options and their reach.
    @TestFactory
    Stream<DynamicTest> everyOptionStandsAnywhereWithEachReach() {
        var seen = new HashSet<List<Object>>();
        return specs().<DynamicTest>mapMulti((spec, tests) -> {
            List<Written> fresh =
                    written(spec).stream()
                            .filter(each ->
                                    seen.add(
                                            List.of(
                                                    spec.reach(),
                                                    each.option().kind(),
                                                    each.option().names(),
                                                    each.words())))
                            .toList();
            if (!fresh.isEmpty()) {
                tests.accept(DynamicTest.dynamicTest(spec.name(), () -> move(spec, fresh)));
            }
        });
    }

    private static Stream<Spec> specs() {
        return Belt.tree().names().stream()
                .map(name -> Belt.tree().find(name).orElseThrow().spec());
    }

    private static void move(Spec spec, List<Written> ways) {
        String name = spec.name();
        int places =
                switch (spec.reach()) {
                    case ALL -> ARGUMENTS.size();
                    case SECOND_WORD -> 1;
                    case FIRST_WORD, PASS_THROUGH -> 0;
                };
        for (Written each : ways) {
            var expected = new Values(Map.of(each.option(), each.read()), ARGUMENTS, Map.of());
            for (int place = 0; place <= places; place++) {
                assertThat(parse(spec, inserted(each.words(), place)))
                        .as("belt %s %s", name, inserted(each.words(), place))
                        .isEqualTo(expected);
            }
            if (spec.reach() != Spec.Reach.ALL) { // later words belong to the inner command
                List<String> behind = inserted(each.words(), places + 1);
                assertThat(parse(spec, behind))
                        .as("belt %s %s", name, behind)
                        .isEqualTo(new Values(Map.of(), behind, Map.of()));
            }
        }
    }

    /// Every way to write each option that the command has, its own and the global ones that it does not replace.
    private static List<Written> written(Spec spec) {
        var byName = new LinkedHashMap<String, Opt<?>>();
        spec.options().forEach(option -> option.names().forEach(n -> byName.put(n, option)));
        if (spec.reach() != Spec.Reach.PASS_THROUGH) {
            Globals.ACCEPTED.forEach(
                    each -> each.names().forEach(n -> byName.putIfAbsent(n, each)));
        }
        var written = new ArrayList<Written>();
        byName.forEach((name, option) -> {
            boolean letter = name.length() == 2;
            switch (option.kind()) {
                case FLAG -> {
                    written.add(new Written(option, List.of(name), List.of("true")));
                    written.add(new Written(option, List.of(name + "=false"), List.of("false")));
                }
                case COUNT ->
                        written.add(
                                new Written(option, List.of(name, name), List.of("true", "true")));
                case MAYBE -> {
                    written.add(new Written(option, List.of(name), List.of("")));
                    written.add(new Written(option, List.of(name + "=5s"), List.of("5s")));
                }
                case ONE, MANY -> {
                    written.add(new Written(option, List.of(name, "a=b"), List.of("a=b")));
                    written.add(new Written(option, List.of(name + "=a=b"), List.of("a=b")));
                    written.add( // each value once, and in order
                            new Written(option, List.of(name, "b", name, "a"), List.of("b", "a")));
                    if (letter && spec.reach() != Spec.Reach.PASS_THROUGH) {
                        written.add(new Written(option, List.of(name + "ab"), List.of("ab")));
                    }
                }
            }
        });
        return written;
    }

    private static List<String> inserted(List<String> words, int place) {
        var all = new ArrayList<>(ARGUMENTS);
        all.addAll(place, words);
        return all;
    }

    private static Values parse(Spec spec, List<String> words) {
        return new CommandLineParser(spec, Map.of()).parse(List.of(), words);
    }

    @Test
    void twoDashesEndTheOptions() {
        Spec spec = Belt.tree().find("create").map(Command::spec).orElseThrow();

        Values values = parse(spec, List.of("1gb", "-y", "--", "--bare", "-q=false", "--"));

        assertThat(values.arguments()).containsExactly("1gb", "--bare", "-q=false", "--");
        assertThat(values.options()).containsOnlyKeys(Globals.YES);
    }

    @Test
    void aCommandOfTheOperatorKeepsItsOwnOptions() {
        Spec spec = Belt.tree().find("service create").map(Command::spec).orElseThrow();

        Values values = parse(spec, List.of("--name", "web", "hello", "--quiet=false", "--name=x"));

        assertThat(values.arguments()).containsExactly("hello", "--quiet=false", "--name=x");
    }
}
