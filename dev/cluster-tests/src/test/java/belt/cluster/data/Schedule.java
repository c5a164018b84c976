package belt.cluster.data;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/// Draws the steps of a seed. A shorter schedule is a prefix of a longer one.
final class Schedule {
    /// Each block of this many steps has one slow operation.
    private static final int BLOCK = 15;

    private static final List<Operation> SLOW =
            Stream.of(Operation.values()).filter(each -> each.weight == 0).toList();
    private static final List<Operation> WEIGHTED =
            Stream.of(Operation.values())
                    .flatMap(each -> Collections.nCopies(each.weight, each).stream())
                    .toList();

    private Schedule() {}

    static List<Step> draw(int seed, int length) {
        var random = new SplittableRandom(seed);
        int slowAt = random.nextInt(BLOCK);
        var steps = new ArrayList<Step>();
        for (int i = 0; i < length; i++) {
            Operation first =
                    i % BLOCK == slowAt
                            ? SLOW.get(Math.floorMod(seed + i / BLOCK, SLOW.size()))
                            : pick(random, WEIGHTED);
            boolean concurrent = !first.companions().isEmpty() && random.nextInt(5) == 0;
            // most faults hit the operations that copy data
            boolean faulty =
                    !first.faults().isEmpty()
                            && random.nextInt(first.companions().isEmpty() ? 8 : 3) == 0;
            steps.add(
                    new Step(
                            concurrent
                                    ? List.of(first, pick(random, first.companions()))
                                    : List.of(first),
                            faulty ? pick(random, first.faults()) : Fault.NONE,
                            random.nextLong(),
                            null));
        }
        return steps;
    }

    static List<Step> parse(int seed, String steps) {
        var random = new SplittableRandom(seed);
        return Stream.of(steps.split(",", -1))
                .map(text -> Step.parse(text, random.nextLong()))
                .toList();
    }

    static <T> T pick(SplittableRandom random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
