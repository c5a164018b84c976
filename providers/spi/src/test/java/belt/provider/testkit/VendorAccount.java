package belt.provider.testkit;

import java.util.List;

/// An account at a fake cloud as its vendor sees it, independently of what belt reports.
public interface VendorAccount {
    /// A machine whose order the vendor accepted.
    ///
    /// @param id as in {@link CloudGuest}
    /// @param dollarsPerHour including its address and disk
    record Purchase(String id, String size, String region, double dollarsPerHour) {}

    void misbehave(long seed);

    void changeCatalog(long seed);

    /// Includes machines that no longer exist.
    List<Purchase> purchases();

    /// The machines that are billed now.
    List<CloudGuest> guests();

    /// The machines, keys, firewalls and other resources that a new account does not have.
    List<String> resources();

    /// Grants a request for a higher machine limit.
    void raiseQuota();
}
