package belt.client.link;

import java.io.IOException;
import java.net.InetSocketAddress;

/// How a client opens each of its connections. Called from several threads.
@FunctionalInterface
public interface Route {
    /// Always by TLS to the client's address.
    Route DIRECT = Direct::open;

    /// Opens a TLS connection to the client's address.
    @FunctionalInterface
    interface Direct {
        Link open() throws IOException;
    }

    /// @throws belt.core.BeltException which the client's caller gets as it is
    Link open(Direct direct) throws IOException;

    /// Where {@link Direct} connects to. A tunnel may be somewhere else each time.
    default InetSocketAddress locate(InetSocketAddress address) {
        return address;
    }
}
