package belt.provider.aws;

import belt.provider.Price;
import belt.provider.ProviderOptions;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// What EC2 bills for a machine beside its instance, in dollars an hour at the rates of us-east-1.
///
/// @param disk the root volume, which is billed while the instance is stopped too
/// @param address the public IPv4 address, which a stopped instance releases
record ExtraCharges(BigDecimal disk, BigDecimal address) {
    /// Records both on the instance, since later commands do not know the options of its launch.
    static final String TAG = "belt:extra-charges";

    private static final Pattern VALUE = Pattern.compile("(\\d+(?:\\.\\d+)?) (\\d+(?:\\.\\d+)?)");
    private static final BigDecimal PUBLIC_ADDRESS = new BigDecimal("0.005");

    static ExtraCharges of(ProviderOptions options) {
        int gigabytes = options.number("root-size", 16, 1, 65_536);
        int iops = options.number("volume-iops", 0, 0, 256_000);
        int throughput = options.number("volume-throughput", 0, 0, 2_000);
        double monthly =
                switch (options.get("volume-type", "gp3")) {
                    case "gp3" ->
                            0.08 * gigabytes
                                    + 0.005 * Math.max(0, iops - 3000)
                                    + 0.04 * Math.max(0, throughput - 125);
                    case "io1", "io2" -> 0.125 * gigabytes + 0.065 * iops;
                    default -> 0.10 * gigabytes; // gp2; magnetic volumes cost less
                };
        return new ExtraCharges(
                BigDecimal.valueOf(monthly / 730).setScale(6, RoundingMode.HALF_UP),
                options.has("private-address-only") ? BigDecimal.ZERO : PUBLIC_ADDRESS);
    }

    static Optional<ExtraCharges> find(Map<String, String> tags) {
        Matcher match = VALUE.matcher(tags.getOrDefault(TAG, ""));
        return match.matches()
                ? Optional.of(
                        new ExtraCharges(
                                new BigDecimal(match.group(1)), new BigDecimal(match.group(2))))
                : Optional.empty();
    }

    Map<String, String> tags() {
        return Map.of(TAG, disk.toPlainString() + " " + address.toPlainString());
    }

    Price addTo(Price instance) {
        return instance.plus(Price.hourly(disk.add(address)));
    }
}
