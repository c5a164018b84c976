package belt.provider.aws;

import belt.core.BeltException;
import belt.provider.aws.api.AwsProblem;
import belt.provider.aws.api.Ec2Region;
import java.util.HashSet;
import java.util.Set;
import software.amazon.awssdk.services.ec2.model.DescribeInstanceTypeOfferingsResponse;
import software.amazon.awssdk.services.ec2.model.InstanceTypeOffering;
import software.amazon.awssdk.services.ec2.model.LocationType;

/// The zones of a region that offer an instance type: seldom all of them.
///
/// @param type the instance type
/// @param zones the zones that offer it; empty if that is not known
record Offerings(String type, Set<String> zones) {
    /// @throws BeltException.Unreachable if EC2 does not answer
    static Offerings of(Ec2Region region, String type) throws InterruptedException {
        var zones = new HashSet<String>();
        String next = null;
        do {
            String from = next;
            DescribeInstanceTypeOfferingsResponse page;
            try {
                page =
                        region.call(
                                "DescribeInstanceTypeOfferings",
                                ec2 ->
                                        ec2.describeInstanceTypeOfferings(each ->
                                                each.locationType(LocationType.AVAILABILITY_ZONE)
                                                        .filters(
                                                                Images.filter(
                                                                        "instance-type", type))
                                                        .nextToken(from)));
            } catch (BeltException.InvalidInput _) {
                return new Offerings(
                        type, Set.of()); // a compatible cloud that does not offer the call
            } catch (BeltException.MissingCredentials e) {
                if (e.code() != AwsProblem.NOT_ALLOWED) {
                    throw e;
                }
                // This action is optional: without it, the launch tries the zones in turn.
                return new Offerings(type, Set.of());
            }
            page.instanceTypeOfferings().stream()
                    .map(InstanceTypeOffering::location)
                    .forEach(zones::add);
            next = page.nextToken();
        } while (next != null && !next.isEmpty());
        return new Offerings(type, Set.copyOf(zones));
    }

    boolean in(String zone) {
        return zones.isEmpty() || zones.contains(zone);
    }
}
