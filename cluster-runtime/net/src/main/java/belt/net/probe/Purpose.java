package belt.net.probe;

import java.util.Locale;
import java.util.Optional;

/// Why a probe is sent. Its source port tells, so that a node that drops it or its answer knows without being told.
public enum Purpose {
    /// From node to node.
    PEER,
    /// From outside, through a published port, to a task.
    PUBLISHED,
    /// From a task to a virtual address.
    VIRTUAL,
    /// From a container to a machine outside of its node.
    OUTSIDE,
    /// To a name server.
    NAMES,
    /// From the operator to a node's API.
    API;

    private static final int PORTS_EACH = 500;

    /// Above the ports that Linux gives to clients by default.
    public static final int FIRST_PORT = 61_000;

    public static final int LAST_PORT = FIRST_PORT + 6 * PORTS_EACH - 1;

    /// One of its source ports; consecutive numbers give different ones.
    @SuppressWarnings("EnumOrdinal") // new purposes are added at the end
    public int port(int number) {
        return FIRST_PORT + ordinal() * PORTS_EACH + Math.floorMod(number, PORTS_EACH);
    }

    public static Optional<Purpose> ofPort(int port) {
        return port < FIRST_PORT || port > LAST_PORT
                ? Optional.empty()
                : Optional.of(values()[(port - FIRST_PORT) / PORTS_EACH]);
    }

    /// As in the API.
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
