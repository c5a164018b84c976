package belt.provider.exec;

import java.time.Duration;

/// Time-outs and size limits for a provider.
///
/// @param hello time-out of the handshake
/// @param silence how long a request may take without a response or an event, unless the provider declares another time
/// @param end how long it may take to exit after its input was closed
/// @param timeout how long belt retries one request that the provider's cloud delays
/// @param lineBytes the maximum length of a line
record Limits(Duration hello, Duration silence, Duration end, Duration timeout, int lineBytes) {
    static final Limits DEFAULT =
            new Limits(
                    Duration.ofSeconds(10),
                    Duration.ofMinutes(2),
                    Duration.ofSeconds(5),
                    Duration.ofMinutes(15),
                    16 << 20);
}
