package belt.provider.aws;

import belt.provider.CreatePlan;
import belt.provider.Quota;
import belt.provider.aws.api.Ec2Region;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import software.amazon.awssdk.services.ec2.model.Subnet;

/// The vCPU quotas and the free subnet addresses that a plan uses.
record Quotas(AwsSettings settings, Ec2Regions regions, Types types, Instances instances) {
    /// Instance types that share a vCPU quota.
    ///
    /// @param pattern matches their names
    private record Family(String pattern, String onDemandCode, String spotCode) {}

    private static final List<Family> FAMILIES =
            List.of(
                    new Family("([acdhimrtz]|im|is)\\d.*", "L-1216C47A", "L-34B43A08"),
                    new Family("(g|gr|vt)\\d.*", "L-DB2E81BA", "L-3819A6DF"));

    List<Quota> of(CreatePlan plan) throws InterruptedException {
        var quotas = new ArrayList<Quota>();
        for (var share : plan.byRegion().entrySet()) {
            Ec2Region region = regions.of(share.getKey());
            String type = share.getValue().batches().getFirst().spec().size();
            for (Family family : FAMILIES) {
                if (type.matches(family.pattern())) {
                    quotas.add(vcpus(region, family, type, share.getValue().names()));
                }
            }
            findAddresses(region, share.getValue()).ifPresent(quotas::add);
        }
        return quotas;
    }

    private Quota vcpus(Ec2Region region, Family family, String type, List<String> names)
            throws InterruptedException {
        String code = settings.spot() ? family.spotCode() : family.onDemandCode();
        OptionalLong limit = regions.serviceQuotas().find(region, code);
        return new Quota(
                (settings.spot() ? "Spot" : "On-Demand")
                        + " vCPUs in "
                        + region.name()
                        + " (service quota "
                        + code
                        + ")",
                limit.isPresent()
                        ? OptionalLong.of(limit.getAsLong() - usedVcpus(region, family))
                        : limit,
                types.require(region, type).cpus(),
                names);
    }

    private long usedVcpus(Ec2Region region, Family family) throws InterruptedException {
        Map<String, Long> running = instances.countRunning(region, settings.spot());
        return types
                .find(
                        region,
                        running.keySet().stream()
                                .filter(name -> name.matches(family.pattern()))
                                .toList())
                .values()
                .stream()
                .mapToLong(type -> type.cpus() * running.getOrDefault(type.name(), 0L))
                .sum();
    }

    /// A launch falls back to other subnets, so their addresses count too. Empty if the VPC does not exist yet.
    private static Optional<Quota> findAddresses(Ec2Region region, CreatePlan plan)
            throws InterruptedException {
        List<String> ids =
                plan.batches().stream()
                        .flatMap(batch -> ZoneChoice.attempts(batch).stream())
                        .map(batch -> batch.spec().resolved().getOrDefault("subnet", ""))
                        .filter(id -> !id.isEmpty())
                        .distinct()
                        .sorted()
                        .toList();
        if (ids.isEmpty()) {
            return Optional.empty();
        }
        List<Subnet> subnets =
                region.call(
                                "DescribeSubnets",
                                ec2 -> ec2.describeSubnets(each -> each.subnetIds(ids)))
                        .subnets();
        OptionalLong free =
                subnets.stream().anyMatch(each -> each.availableIpAddressCount() == null)
                        ? OptionalLong.empty()
                        : OptionalLong.of(
                                subnets.stream().mapToLong(Subnet::availableIpAddressCount).sum());
        return Optional.of(
                new Quota("addresses in " + String.join(", ", ids), free, 1, plan.names()));
    }
}
