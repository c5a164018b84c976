package belt.operations.workspace.invocation;

import belt.core.BeltException;

/// A number or a percentage of nodes.
///
/// @param amount a number, or percent
/// @param percent whether it is percent
public record FailLimit(int amount, boolean percent) {
    private static final int ALL = 100;

    /// Reads `3` or `5%`.
    ///
    /// @throws BeltException.InvalidInput for anything else
    public static FailLimit parse(String text) {
        boolean percent = text.endsWith("%");
        String digits = percent ? text.substring(0, text.length() - 1) : text;
        if (!digits.matches("\\d{1,6}") || percent && Integer.parseInt(digits) > ALL) {
            throw new BeltException.InvalidInput(
                    RequestProblem.BAD_VALUE,
                    "invalid number of nodes '" + text + "': use a value such as 3 or 5%");
        }
        return new FailLimit(Integer.parseInt(digits), percent);
    }

    /// How many that is, rounded down.
    public int of(int nodes) {
        return percent ? (int) ((long) nodes * amount / ALL) : amount;
    }

    public String text() {
        return amount + (percent ? "%" : "");
    }
}
