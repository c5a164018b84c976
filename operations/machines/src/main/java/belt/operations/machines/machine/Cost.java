package belt.operations.machines.machine;

import belt.core.BeltException;
import belt.operations.machines.creation.CreationProblem;
import belt.operations.workspace.invocation.Prompt;
import belt.operations.workspace.invocation.RequestProblem;
import belt.operations.workspace.invocation.Risk;
import belt.operations.workspace.plan.Phrase;
import belt.provider.CreatePlan;
import belt.provider.Price;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// What machines cost, and whether the operator agrees.
///
/// @param price of all of them; null if the provider does not say
public record Cost(@Nullable Price price) {
    /// Nothing to pay.
    public static final Cost NONE = new Cost(Price.ZERO);

    public static Cost of(CreatePlan plan) {
        return new Cost(plan.price().orElse(null));
    }

    /// Both together.
    public Cost plus(Cost other) {
        return price == null || other.price == null
                ? new Cost(null)
                : new Cost(price.plus(other.price));
    }

    public boolean isNothing() {
        return price != null && price.equals(Price.ZERO);
    }

    public String line() {
        return planned().text();
    }

    public Phrase planned() {
        if (price == null) {
            return Phrase.of("cost.unknown", "cost: the provider does not tell");
        }
        return isNothing()
                ? Phrase.of("cost.none", "no cost")
                : Phrase.of(
                        "cost",
                        "cost: ${0} an hour, ${1} a month",
                        price.perHour().setScale(4, RoundingMode.HALF_UP),
                        price.perMonth().setScale(2, RoundingMode.HALF_UP));
    }

    /// Makes sure that the operator agrees to the cost: by a sufficient budget, else by a question. Machines without a
    /// cost need neither.
    ///
    /// @param budget `50` or `50/month`, `0.5/hour`; null for none
    /// @throws BeltException.Refused if it is over the budget, or not confirmed
    public void agree(Prompt prompt, @Nullable String budget, String question) {
        if (budget != null) {
            check(budget);
            return;
        }
        if (!isNothing()) {
            prompt.confirm(question + " (" + line() + ")", Risk.COST);
        }
    }

    /// Whether it is known, and no more than a budget.
    public boolean isWithin(String budget) {
        BigDecimal limit = amount(budget);
        boolean hourly = budget.toLowerCase(Locale.ROOT).endsWith("/hour");
        return price != null && (hourly ? price.perHour() : price.perMonth()).compareTo(limit) <= 0;
    }

    private void check(String text) {
        boolean within = isWithin(text);
        if (price == null) {
            throw new BeltException.Refused(
                            CreationProblem.OVER_BUDGET,
                            "the provider does not report prices for these machines")
                    .withDetail("a budget of " + text + " cannot be enforced");
        }
        if (!within) {
            throw new BeltException.Refused(
                    CreationProblem.OVER_BUDGET,
                    "these machines cost " + price + ", but the budget is " + text);
        }
    }

    private static BigDecimal amount(String text) {
        String number = text.replaceFirst("^\\$", "").replaceFirst("(?i)/(hour|month)$", "");
        try {
            return Optional.of(new BigDecimal(number))
                    .filter(value -> value.signum() >= 0)
                    .orElseThrow(() -> bad(text));
        } catch (NumberFormatException _) {
            throw bad(text);
        }
    }

    private static BeltException bad(String text) {
        return new BeltException.InvalidInput(
                RequestProblem.BAD_VALUE,
                "--budget: invalid amount '"
                        + text
                        + "': use a value such as 50, 50/month or 0.5/hour");
    }
}
