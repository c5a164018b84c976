package belt.provider.hetzner.testkit;

/// What goes wrong after Hetzner has accepted the order for a server.
public enum BootFault {
    NONE,
    /// `create_server` finds no host, and the server disappears.
    NOT_PLACED,
    /// `start_server` fails. The server stays off and is billed.
    NOT_STARTED,
    /// `attach_to_network` ends some time after the server has started.
    ATTACHED_LATE,
    /// `attach_to_network` fails. The server runs without a private address.
    NOT_ATTACHED
}
