package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// Every document, decision and section that a comment or a page names exists.
class DocReferencesTest {
    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    private static final Path DECISIONS = ROOT.resolve("docs/adr");
    private static final Path SWARM = ROOT.resolve("docs/design/swarm-semantics.md");

    /// These patterns begin with plain text, which is found many times faster, and look behind it afterwards.
    private static final Pattern PAGE = Pattern.compile("docs/(?<![\\w/.-]docs/)[\\w./-]+\\.md");

    private static final Pattern DECISION_FILE =
            Pattern.compile("docs/adr/(?<![\\w/.-]docs/adr/)(\\d{4})\\b");

    /// A number may stand on the next line of a comment.
    private static final Pattern DECISION = Pattern.compile("ADR(?<!\\wADR)s?[\\s/*]+(\\d{4})\\b");

    private static final Pattern SECTION =
            Pattern.compile("swarm-semantics(?:\\.md)?[\\s/*]*§\\s?(\\d+(?:\\.\\d+)*)");

    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (\\d+(?:\\.\\d+)*)\\.? ");

    /// The target of a link, without the place within the page. Addresses with a scheme are not looked up.
    private static final Pattern LINK =
            Pattern.compile("]\\((?![a-z]+:)([^)\\s#]+)(?:#[^)\\s]*)?(?:\\s+\"[^\"]*\")?\\)");

    @Test
    void whatIsReferredToExists() throws IOException {
        Set<String> decisions = decisions();
        Set<String> sections = sections();
        List<Path> files = files();
        assertThat(files).hasSizeGreaterThan(300);
        var missing = new ArrayList<String>();
        for (Path file : files) {
            var text = new Text(ROOT.relativize(file).toString(), Files.readString(file), missing);
            text.check(PAGE, page -> Files.exists(ROOT.resolve(page.group())), "no such page");
            for (Pattern each : List.of(DECISION, DECISION_FILE)) {
                text.check(each, named -> decisions.contains(named.group(1)), "no such decision");
            }
            text.check(SECTION, named -> sections.contains(named.group(1)), "no such section");
            if (text.name().endsWith(".md")) {
                text.check(
                        LINK,
                        link -> Files.exists(file.resolveSibling(link.group(1))),
                        "leads nowhere");
            }
        }
        assertThat(missing).isEmpty();
    }

    /// A file's text, and a list for references without a target.
    private record Text(String name, String content, List<String> missing) {
        void check(Pattern reference, Predicate<MatchResult> exists, String problem) {
            reference
                    .matcher(content)
                    .results()
                    .filter(found -> !exists.test(found))
                    .map(found ->
                            "%s:%d: %s: %s"
                                    .formatted(
                                            name,
                                            line(found.start()),
                                            found.group().replaceAll("[\\s/*]*\\n[\\s/*]*", " "),
                                            problem))
                    .forEach(missing::add);
        }

        private long line(int offset) {
            return 1 + content.substring(0, offset).chars().filter(each -> each == '\n').count();
        }
    }

    private static List<Path> files() throws IOException {
        return CheckoutFiles.list(ROOT).stream()
                .filter(file -> isRead(ROOT.relativize(file).toString()))
                .toList();
    }

    private static boolean isRead(String file) {
        return file.endsWith(".java") || file.endsWith(".md");
    }

    /// Their numbers, with which the names of their files begin.
    private static Set<String> decisions() throws IOException {
        try (var all = Files.list(DECISIONS)) {
            return all.map(file -> DECISIONS.relativize(file).toString().split("-", 2)[0])
                    .collect(Collectors.toUnmodifiableSet());
        }
    }

    private static Set<String> sections() throws IOException {
        return HEADING.matcher(Files.readString(SWARM))
                .results()
                .map(heading -> heading.group(1))
                .collect(Collectors.toUnmodifiableSet());
    }
}
