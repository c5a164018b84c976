package belt.provider;

import java.util.List;
import java.util.OptionalLong;

/// A limit of the provider that new machines count against, such as vCPUs or the addresses of a subnet.
///
/// @param resource what is limited, in the plural; plans that share a limit use the same text
/// @param available the amount that is not in use; empty if it cannot be read
/// @param perMachine the amount that each machine uses
/// @param names the machines that count against it
public record Quota(String resource, OptionalLong available, long perMachine, List<String> names) {
    public Quota {
        names = List.copyOf(names);
    }

    /// The account's limit of machines, if it has one.
    public static List<Quota> ofMachines(Account account, CreatePlan plan) {
        return account.machineLimit() <= 0 || account.machines() < 0
                ? List.of()
                : List.of(
                        new Quota(
                                "machines (the account is limited to "
                                        + account.machineLimit()
                                        + ")",
                                OptionalLong.of((long) account.machineLimit() - account.machines()),
                                1,
                                plan.names()));
    }
}
