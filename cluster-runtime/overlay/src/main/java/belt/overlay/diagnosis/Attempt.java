package belt.overlay.diagnosis;

import belt.net.probe.Purpose;

/// Packets that were sent along one way, and what came back.
///
/// @param from empty for the node itself; else the engine's bridge, or the network of a task
/// @param to `10.0.1.2:7946/tcp`, or the name that was asked for
/// @param service the id of a published port's service, the name of a virtual address's; else empty
/// @param sent 0 where no answer is due, as for datagrams to a published port
/// @param answered refusals included
/// @param refused how many answers said that nothing listens, or that the name is unknown
public record Attempt(
        Purpose purpose,
        String from,
        String to,
        String service,
        int sent,
        int answered,
        int refused) {}
