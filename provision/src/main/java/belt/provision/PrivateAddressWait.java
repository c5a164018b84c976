package belt.provision;

import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.StopRequest;
import belt.provider.IpAddress;
import belt.provision.facts.HostFacts;
import belt.provision.problem.ProvisionProblem;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/// Waits until a machine has the private address that its provider reports. Hetzner attaches the private network while the
/// server boots, so the interface can appear after cloud-init has finished.
///
/// @param address the machine's cluster address according to its provider; only a numeric one is awaited
record PrivateAddressWait(String node, String address, Duration pollInterval, StopRequest stop) {

    interface FactsSource {
        HostFacts read() throws InterruptedException;
    }

    /// @return the first facts that include the address
    /// @throws BeltException.OperationFailed if it is still missing at the deadline
    HostFacts await(FactsSource source, Deadline deadline, Consumer<String> onWaiting)
            throws InterruptedException {
        while (true) {
            HostFacts facts = source.read();
            List<String> present =
                    facts.network().addresses().stream().map(HostFacts.Address::number).toList();
            // a machine without the program ip reports no addresses
            if (present.isEmpty()
                    || IpAddress.find(address).isEmpty()
                    || present.stream().anyMatch(each -> IpAddress.same(each, address))) {
                return facts;
            }
            onWaiting.accept("waiting for the private address " + address);
            if (!deadline.pause(pollInterval)) {
                throw new BeltException.OperationFailed(
                                ProvisionProblem.NO_PRIVATE_ADDRESS,
                                node
                                        + ": no interface has the private address "
                                        + address
                                        + " that its provider assigned; it has "
                                        + String.join(", ", present))
                        .withDetail("restart the machine, then run the command again")
                        .withRemedy("belt machine restart " + node);
            }
            stop.check();
        }
    }
}
