package belt.operations.applications.compose;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Supplier;

/// Seeded choices.
final class Dice {
    private final SplittableRandom random;

    Dice(long seed) {
        random = new SplittableRandom(seed);
    }

    boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    int upTo(int most) {
        return 1 + random.nextInt(most);
    }

    <T> T of(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /// One of some words, which blanks separate.
    String word(String words) {
        return of(List.of(words.split(" ")));
    }

    /// One to `most` different things.
    <T> List<T> list(int most, Supplier<T> each) {
        var all = new ArrayList<T>();
        for (int left = upTo(most); left > 0; left--) {
            all.add(each.get());
        }
        return all.stream().distinct().toList();
    }

    /// Some of the keys, each with a value of its maker.
    Map<String, Object> some(int percent, Map<String, Supplier<Object>> makers) {
        var chosen = new LinkedHashMap<String, Object>();
        new TreeMap<>(makers)
                .forEach((key, maker) -> {
                    if (chance(percent)) {
                        chosen.put(key, maker.get());
                    }
                });
        return chosen;
    }
}
