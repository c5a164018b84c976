package belt.operations.diagnosis.bench;

import java.util.List;

/// One thing that was measured.
///
/// @param name what: `read`
/// @param unit `ms`, or `tasks/s`: then more is better
/// @param count how often
/// @param median the middle value
/// @param worst of a hundred values the second worst, of fewer the worst
public record Measure(String name, String unit, int count, double median, double worst) {
    private static final double NOISE = 1.25;

    /// @param values at least one
    static Measure of(String name, String unit, List<Double> values) {
        List<Double> sorted = values.stream().sorted().toList();
        int size = sorted.size();
        int high = Math.max(0, (int) Math.ceil(size * 0.99) - 1);
        boolean more = unit.endsWith("/s");
        return new Measure(
                name, unit, size, sorted.get(size / 2), sorted.get(more ? size - 1 - high : high));
    }

    /// How many times as good as before; under 1 if it became worse.
    public double comparedTo(Measure before) {
        return unit.endsWith("/s") ? median / before.median() : before.median() / median;
    }

    /// Whether it became worse by more than the noise of a cluster that is in use.
    public boolean isWorseThan(Measure before) {
        return comparedTo(before) < 1 / NOISE;
    }
}
