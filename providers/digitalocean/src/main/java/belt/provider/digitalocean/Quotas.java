package belt.provider.digitalocean;

import belt.provider.Account;
import belt.provider.CreatePlan;
import belt.provider.Quota;
import belt.provider.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/// The Droplet limit and the free addresses of the VPCs that a plan uses.
record Quotas(Settings settings, Vpcs vpcs, Droplets droplets) {
    /// The network address, the gateway and the broadcast address.
    private static final int RESERVED_ADDRESSES = 3;

    List<Quota> of(Account account, CreatePlan plan) throws InterruptedException {
        var quotas = new ArrayList<>(Quota.ofMachines(account, plan));
        for (var region : plan.byRegion().entrySet()) {
            Site site = vpcs.planned(region.getKey(), settings.network());
            for (String range : site.ranges()) {
                long size =
                        (1L << (32 - Integer.parseInt(range.substring(range.indexOf('/') + 1))))
                                - RESERVED_ADDRESSES;
                // Counting takes a listing of the account, which is needless if its limit is the
                // lower one.
                if (account.machineLimit() <= 0 || account.machineLimit() > size) {
                    quotas.add(
                            new Quota(
                                    "addresses in the VPC " + range + " in " + region.getKey(),
                                    OptionalLong.of(size - droplets.countIn(site.name())),
                                    1,
                                    region.getValue().names()));
                }
            }
        }
        return quotas;
    }
}
