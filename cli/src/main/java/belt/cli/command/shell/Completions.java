package belt.cli.command.shell;

import belt.cli.command.Globals;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.command.Tree;
import belt.cli.output.Out;
import belt.cli.term.LineInput.Offer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// What fits into a command line at the cursor: commands, options, and names of what there is in the cluster.
///
/// @param names the present ones
record Completions(Tree tree, Names names) {
    /// What there is.
    record Names(List<String> nodes, List<String> services, List<String> clusters) {
        static final Names NONE = new Names(List.of(), List.of(), List.of());

        Names {
            nodes = List.copyOf(nodes);
            services = List.copyOf(services);
            clusters = List.copyOf(clusters);
        }
    }

    private static final Pattern NODE =
            Pattern.compile("NODE|SELECTOR|MACHINE|MANAGER|PATTERN|OLD");
    private static final Pattern SERVICE = Pattern.compile("SERVICE");
    private static final Pattern CLUSTER = Pattern.compile("CLUSTER");

    /// @param line the words in front of the cursor, the last one unfinished
    List<Offer> of(List<String> line) {
        List<String> words = line.getFirst().equals("belt") ? line.subList(1, line.size()) : line;
        if (words.isEmpty()) {
            return List.of();
        }
        List<String> done = words.subList(0, words.size() - 1);
        String begun = words.getLast();
        Spec spec = spec(done).orElse(null);
        Optional<Opt<?>> open = spec == null ? Optional.empty() : openOption(spec, done);
        if (open.isPresent()) {
            if (open.get().longName().equals("--output")) {
                return Out.FORMATS.stream().map(each -> new Offer(each, "format")).toList();
            }
            return named(
                    open.get().longName().equals("--context") ? "CLUSTER" : open.get().label());
        }
        if (begun.startsWith("-")) {
            return options(spec);
        }
        var offers = new ArrayList<Offer>();
        if (spec == null || done.size() == 1) {
            offers.addAll(commands(done));
        }
        if (spec != null) {
            offers.addAll(named(spec.arguments()));
        }
        return offers;
    }

    /// The command that the first words name.
    private Optional<Spec> spec(List<String> done) {
        for (int count = Math.min(2, done.size()); count > 0; count--) {
            var found = tree.find(String.join(" ", done.subList(0, count)));
            if (found.isPresent()) {
                return found.map(each -> each.spec());
            }
        }
        return Optional.empty();
    }

    private static List<Opt<?>> all(Spec spec) {
        var all = new ArrayList<Opt<?>>(spec.options());
        all.addAll(Globals.ALL);
        return all;
    }

    /// The option whose value the cursor is in.
    private static Optional<Opt<?>> openOption(Spec spec, List<String> done) {
        String last = done.getLast();
        return all(spec).stream()
                .filter(each -> each.takesNextWord() && each.names().contains(last))
                .findFirst();
    }

    private static List<Offer> options(@Nullable Spec spec) {
        List<Opt<?>> all = spec == null ? Globals.ALL : all(spec);
        return all.stream()
                .filter(each -> !each.hidden())
                .map(each -> new Offer(each.longName(), each.help()))
                .toList();
    }

    private List<Offer> commands(List<String> done) {
        String group = String.join(" ", done);
        if (done.size() > 1 || !group.isEmpty() && !tree.isGroup(group)) {
            return List.of();
        }
        var offers = new ArrayList<Offer>();
        for (String word : tree.wordsAfter(group)) {
            var command = tree.find((group + " " + word).strip());
            if (command.isEmpty() || !command.get().spec().hidden()) {
                offers.add(new Offer(word, command.map(each -> each.spec().summary()).orElse("…")));
            }
        }
        return offers;
    }

    /// Names that fit an argument with this label, such as `TASK|SERVICE|NODE`.
    private List<Offer> named(String label) {
        var offers = new ArrayList<Offer>();
        offer(label, SERVICE, names.services(), "service", offers);
        offer(label, NODE, names.nodes(), "node", offers);
        offer(label, CLUSTER, names.clusters(), "cluster", offers);
        return offers;
    }

    private static void offer(
            String label, Pattern kind, List<String> names, String help, List<Offer> offers) {
        if (kind.matcher(label).find()) {
            String more = label.contains(kind + "=") ? "=" : ""; // SERVICE=N
            names.forEach(each -> offers.add(new Offer(each + more, help)));
        }
    }
}
