package belt.cli.help;

import belt.cli.problem.CliProblem;
import belt.core.BeltException;
import belt.core.Nearest;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// What `belt help TOPIC` prints. A topic's text is a resource of its name beside this class.
public final class Topics {
    /// The topics, in the order of the list.
    public static final List<String> NAMES =
            List.of("selectors", "output", "exit-codes", "environment", "providers", "problems");

    private Topics() {}

    /// Returns the text of one of [#NAMES].
    public static String text(String topic) {
        if (topic.equals("problems")) {
            return resource("problems")
                    + "\n  "
                    + String.join("\n  ", new ProblemPages().codes())
                    + "\n";
        }
        return resource(topic);
    }

    /// Returns the explanation of a problem code.
    ///
    /// @throws BeltException.InvalidInput if there is no such code; it suggests similar codes, topics and pages
    public static String problem(String code, ManualPages manual, int width) {
        var pages = new ProblemPages();
        String page = pages.page(code);
        if (!page.isEmpty()) {
            return code + "\n\n" + manual.render("errors/" + code, page, width);
        }
        var known = new ArrayList<>(NAMES);
        known.addAll(List.of("compat", "topics"));
        known.addAll(manual.names());
        // A word without a dot is more likely to be a page than the start of a problem code.
        if (code.contains(".") || Nearest.to(code, known).isEmpty()) {
            known.addAll(pages.codes());
        }
        String hint = Nearest.hint(code, known);
        var problem =
                new BeltException.InvalidInput(
                        CliProblem.UNKNOWN_TOPIC, "unknown help topic '" + code + "'");
        boolean searchable = code.matches("\\w[\\w .-]*") && !manual.search(code).isEmpty();
        throw (hint.isEmpty() ? problem : problem.withDetail(hint))
                .withRemedy(searchable ? "belt help --search " + code : "belt help topics");
    }

    /// Returns the list of topics and manual pages.
    public static String list() {
        return resource("topics").formatted(new ManualPages().index());
    }

    private static String resource(String name) {
        try (InputStream in = Topics.class.getResourceAsStream(name + ".txt")) {
            return new String(
                    Objects.requireNonNull(in, name).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
