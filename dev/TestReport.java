import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/// Sums up the tests of all modules that ran after a file was written: the slowest classes, what failed, what was skipped
/// and why. `java TestReport.java ROOT FILE`; exits with 1 if a test failed, else with 3 if one was skipped, and with 4 if there was none.
///
/// Also writes `target/passed-tests.txt`, a Maven exclusion list of the classes in which every test ran and passed.
final class TestReport {
    private static final int SLOWEST = 20;
    private static final Pattern MODULE = Pattern.compile("<module>(.+?)</module>");

    private final Map<String, Double> seconds = new TreeMap<>();
    private final List<String> failed = new ArrayList<>();
    private final Set<String> repeats = new TreeSet<>();
    private final Map<String, Set<String>> skippedByReason = new TreeMap<>();
    private final Map<String, Boolean> passedByClass = new TreeMap<>();
    private final Set<String> classes = new TreeSet<>();
    private int passed;
    private int skipped;

    public static void main(String[] arguments) throws Exception {
        var report = new TestReport();
        FileTime start = Files.getLastModifiedTime(Path.of(arguments[1]));
        var parser = DocumentBuilderFactory.newInstance().newDocumentBuilder();
        Path root = Path.of(arguments[0]);
        for (Path file : reports(root)) {
            if (Files.getLastModifiedTime(file).compareTo(start) >= 0) {
                report.add(root.relativize(file), parser.parse(file.toFile()).getDocumentElement());
            }
        }
        report.addSkippedClasses();
        Files.write(root.resolve("target/passed-tests.txt"), report.exclusions());
        if (report.passed + report.failed.size() + report.skipped == 0) {
            System.exit(4);
        }
        report.print();
        System.exit(!report.failed.isEmpty() ? 1 : report.skipped > 0 ? 3 : 0);
    }

    private static List<Path> reports(Path root) throws IOException {
        var reports = new ArrayList<Path>();
        for (var modules = MODULE.matcher(Files.readString(root.resolve("pom.xml"))); modules.find(); ) {
            for (String name : List.of("surefire-reports", "failsafe-reports")) {
                Path folder = root.resolve(modules.group(1)).resolve("target").resolve(name);
                if (Files.isDirectory(folder)) {
                    try (Stream<Path> files = Files.list(folder)) {
                        files.filter(file -> file.getFileName().toString().startsWith("TEST-")).forEach(reports::add);
                    }
                }
            }
        }
        return reports;
    }

    private void add(Path file, Element suite) {
        String name = suite.getAttribute("name").replaceFirst(".*\\.", "");
        // the time of a class includes that of its nested ones
        seconds.merge(
                name.replaceFirst("\\$.*", ""),
                Double.parseDouble(suite.getAttribute("time").replace(",", "")),
                Math::max);
        String outerClass = suite.getAttribute("name").replaceFirst("\\$.*", "");
        classes.add(outerClass);
        NodeList tests = suite.getElementsByTagName("testcase");
        for (int i = 0; i < tests.getLength(); i++) {
            var test = (Element) tests.item(i);
            var skip = (Element) test.getElementsByTagName("skipped").item(0);
            int failures = test.getElementsByTagName("failure").getLength() + test.getElementsByTagName("error").getLength();
            passedByClass.merge(outerClass, failures == 0 && skip == null, Boolean::logicalAnd);
            if (failures > 0) {
                failed.add(test.getAttribute("classname").replaceFirst(".*\\.", "") + "." + test.getAttribute("name"));
                repeats.add(repeat(file, name.replaceFirst("\\$.*", "")));
            } else if (skip != null) {
                skipped++;
                skippedByReason.computeIfAbsent(reason(skip), _ -> new TreeSet<>()).add(name);
            } else {
                passed++;
            }
        }
    }

    /// If an assumption fails in `@BeforeAll`, Surefire writes a report with neither tests nor a reason (SUREFIRE-2300).
    private void addSkippedClasses() {
        for (String name : classes) {
            if (!passedByClass.containsKey(name)) {
                skipped++;
                skippedByReason
                        .computeIfAbsent("the whole class needs root, a package or a kernel feature", _ -> new TreeSet<>())
                        .add(name.replaceFirst(".*\\.", ""));
            }
        }
    }

    private List<String> exclusions() {
        var lines = new ArrayList<>(List.of("**/*$*")); // Maven's default, which an exclusion list replaces
        passedByClass.forEach((name, complete) -> {
            if (complete) {
                lines.add(name.replace('.', '/') + ".java");
            }
        });
        return lines;
    }

    /// The command that runs one class.
    ///
    /// @param report `MODULE/target/…-reports/FILE`
    private static String repeat(Path report, String name) {
        Path module = report.getParent().getParent().getParent();
        String run = report.getParent().endsWith("failsafe-reports") ? "verify -Dit.test=" : "test -Dtest=";
        return "./mvnw -Dbelt.quick=tests -pl " + module + " -am " + run + name;
    }

    private static String reason(Element skip) {
        return (skip.getAttribute("message") + "\n" + skip.getTextContent())
                .lines()
                .filter(line -> !line.isBlank())
                .findFirst()
                .orElse("no reason given")
                .replaceFirst("^org\\.\\S+: ", "")
                .replaceFirst("^Assumption failed: ", "");
    }

    private void print() {
        if (seconds.size() > SLOWEST) {
            System.out.println("slowest classes:");
            seconds.entrySet().stream()
                    .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                    .limit(SLOWEST)
                    .forEach(each -> System.out.printf("%6.0f s  %s%n", each.getValue(), each.getKey()));
        }
        failed.forEach(test -> System.out.println("failed: " + test));
        repeats.forEach(command -> System.out.println("try:  " + command));
        skippedByReason.forEach((reason, classes) ->
                System.out.println("skipped: " + String.join(", ", classes) + "\n  " + reason));
        System.out.printf("%d tests passed, %d failed, %d skipped%n", passed, failed.size(), skipped);
    }
}
