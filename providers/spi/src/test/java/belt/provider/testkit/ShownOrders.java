package belt.provider.testkit;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;

/// The orders that one run of `belt up` printed, for comparison with the vendor's records.
final class ShownOrders {
    private static final Pattern LINE =
            Pattern.compile(
                    "order .*: (\\d+) x (\\S+) in ([^,]+), (?:each \\$([0-9.]+) an hour|price unknown)");

    /// Prices are printed with four decimals.
    private static final double ROUNDING = 0.000051;

    private record Offer(String size, List<String> regions, double dollarsPerHour) {
        boolean covers(VendorAccount.Purchase purchase) {
            return size.equals(purchase.size())
                    && regions.contains(purchase.region())
                    && purchase.dollarsPerHour() <= dollarsPerHour + ROUNDING;
        }
    }

    /// One for each machine.
    private final List<Offer> offers = new ArrayList<>();

    ShownOrders(String output) {
        LINE.matcher(output)
                .results()
                .forEach(line ->
                        offers.addAll(
                                Collections.nCopies(
                                        Integer.parseInt(line.group(1)),
                                        new Offer(
                                                line.group(2),
                                                List.of(line.group(3).split(" or ")),
                                                line.group(4) == null
                                                        ? Double.POSITIVE_INFINITY
                                                        : Double.parseDouble(line.group(4))))));
    }

    /// A machine that failed to start and is gone must match an order too, but does not use it up.
    ///
    /// @param billed the ids of the machines that exist
    boolean cover(List<VendorAccount.Purchase> purchases, List<String> billed) {
        return purchases.stream()
                        .allMatch(each -> offers.stream().anyMatch(offer -> offer.covers(each)))
                && assign(
                        purchases.stream().filter(each -> billed.contains(each.id())).toList(),
                        offers);
    }

    private static boolean assign(List<VendorAccount.Purchase> purchases, List<Offer> unused) {
        return purchases.isEmpty()
                || unused.stream()
                        .distinct()
                        .filter(offer -> offer.covers(purchases.getFirst()))
                        .anyMatch(offer -> {
                            var rest = new ArrayList<>(unused);
                            rest.remove(offer);
                            return assign(purchases.subList(1, purchases.size()), rest);
                        });
    }
}
