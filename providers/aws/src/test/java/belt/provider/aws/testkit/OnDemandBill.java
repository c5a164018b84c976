package belt.provider.aws.testkit;

import java.util.Map;

/// What the fake charges for an instance, in every region. It is independent of the provider's own price table.
final class OnDemandBill {
    private static final Map<String, Double> TYPES =
            Map.of(
                    "t2.micro",
                    0.0116,
                    "t3.micro",
                    0.0104,
                    "t3.small",
                    0.0208,
                    "t3.medium",
                    0.0416,
                    "t3a.micro",
                    0.0094,
                    "t3a.small",
                    0.0188,
                    "m5.large",
                    0.096);
    private static final double ADDRESS = 0.005;
    private static final double GIBIBYTE = 0.08 / 730;

    private OnDemandBill() {}

    /// Infinite for a type without a price here, so that no shown price covers it.
    static double dollarsPerHour(FakeInstance instance) {
        int disk =
                Integer.parseInt(
                        instance.launch
                                .launch()
                                .find("BlockDeviceMapping.1.Ebs.VolumeSize")
                                .orElse("8"));
        return TYPES.getOrDefault(instance.type, Double.POSITIVE_INFINITY)
                + disk * GIBIBYTE
                + (instance.launch.publicIp() ? ADDRESS : 0);
    }
}
