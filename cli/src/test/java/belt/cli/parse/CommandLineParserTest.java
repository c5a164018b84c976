package belt.cli.parse;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.command.Values;
import belt.core.BeltException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class CommandLineParserTest {
    private static final List<String> WORDS =
            List.of(
                    ("web||a b|@all|k=v|${user.name}|$$|\"quoted\"|a,b|1"
                                    + "|--name|--tag|--force|--force=false|-q|-v|-o|--|-|-1")
                            .split("\\|", -1));

    private final Opt<String> marker = Opt.text("--marker", "TEXT");

    /// An option with an attached value makes the parser use picocli's complete model.
    @ParameterizedTest
    @EnumSource(Spec.Reach.class)
    void shortcutsAgreeWithTheCompleteModel(Spec.Reach reach) {
        Spec spec =
                Spec.of(Spec.Group.MACHINES, "test", "Test the parser")
                        .options(
                                marker,
                                Opt.text("--name", "NAME"),
                                Opt.list("--tag", "TAG"),
                                Opt.flag("--force"))
                        .reach(reach);
        var random = new Random(52);
        for (int i = 0; i < 500; i++) {
            List<String> words =
                    random.ints(random.nextInt(6), 0, WORDS.size()).mapToObj(WORDS::get).toList();
            List<String> marked = Stream.concat(Stream.of("--marker=x"), words.stream()).toList();
            assertThat(outcome(spec, words)).as("%s", words).isEqualTo(outcome(spec, marked));
        }
    }

    private Object outcome(Spec spec, List<String> words) {
        try {
            Values values = new CommandLineParser(spec, Map.of()).parse(List.of(), words);
            var options = new HashMap<>(values.options());
            options.remove(marker);
            return List.of(options, values.arguments());
        } catch (BeltException e) {
            return e.code() + ": " + e.getMessage();
        }
    }
}
