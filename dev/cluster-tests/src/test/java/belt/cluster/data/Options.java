package belt.cluster.data;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The arguments of `dev/data-faults`, which describes them.
///
/// @param steps empty for random steps
record Options(List<Integer> seeds, int operations, String steps, Path belt, boolean plan) {
    /// @throws IllegalArgumentException if an argument is invalid
    static Options parse(Path clone, List<String> arguments) {
        var values = new HashMap<String, String>();
        var words = arguments.stream().filter(word -> !word.equals("--plan")).iterator();
        while (words.hasNext()) {
            String name = words.next();
            require(
                    name.matches("--(seeds|operations|steps|belt)"),
                    "unknown option '" + name + "'");
            require(words.hasNext(), name + " needs a value");
            values.put(name, words.next());
        }
        var seeds = new ArrayList<Integer>();
        for (String range : values.getOrDefault("--seeds", "1-20").split(",", -1)) {
            List<Integer> ends = Stream.of(range.split("-", 2)).map(Options::number).toList();
            require(ends.getFirst() <= ends.getLast(), "the range '" + range + "' is empty");
            IntStream.rangeClosed(ends.getFirst(), ends.getLast()).forEach(seeds::add);
        }
        Path belt =
                Path.of(values.getOrDefault("--belt", clone.resolve("belt").toString()))
                        .toAbsolutePath();
        require(Files.isRegularFile(belt) && Files.isExecutable(belt), belt + " is not a program");
        var options =
                new Options(
                        seeds,
                        number(values.getOrDefault("--operations", "15")),
                        values.getOrDefault("--steps", ""),
                        belt,
                        arguments.contains("--plan"));
        require(!options.schedule(seeds.getFirst()).isEmpty(), "--operations must be at least 1");
        return options;
    }

    private static int number(String text) {
        require(text.matches("[0-9]{1,6}"), "'" + text + "' is not a number from 0 to 999999");
        return Integer.parseInt(text);
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }

    List<Step> schedule(int seed) {
        return steps.isEmpty() ? Schedule.draw(seed, operations) : Schedule.parse(seed, steps);
    }

    /// The command that repeats some seeds.
    String command(List<Integer> repeated) {
        return "sudo dev/data-faults --seeds %s %s --belt '%s'"
                .formatted(
                        repeated.stream().map(String::valueOf).collect(Collectors.joining(",")),
                        steps.isEmpty() ? "--operations " + operations : "--steps " + steps,
                        belt);
    }
}
