package belt.transport;

import belt.pki.Member;
import belt.pki.NodeIdentity;
import belt.pki.tls.ChainCheck;
import belt.pki.tls.MemberCheck;
import belt.pki.tls.TokenCheck;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The address, identity and trust settings of a connection attempt.
///
/// @param address the manager; a name is resolved on each attempt
/// @param identity the client's identity, read once per attempt; null: none, as for a joining node
/// @param trust verifies the server's certificates inside the handshake; the client's certificate is only sent to a
///     server that passes
/// @param deadline for everything from the first packet to the server's accept frame
/// @param connectTimeout the part of it that TCP may take
public record DialOptions(
        InetSocketAddress address,
        @Nullable Supplier<NodeIdentity> identity,
        ChainCheck<Member> trust,
        Duration deadline,
        Duration connectTimeout) {
    /// The default deadline.
    public static final Duration DEADLINE = Duration.ofSeconds(10);

    public DialOptions(
            InetSocketAddress address,
            @Nullable Supplier<NodeIdentity> identity,
            ChainCheck<Member> trust,
            Duration deadline) {
        this(address, identity, trust, deadline, deadline);
    }

    /// For a member that connects to a manager of its own cluster.
    public static DialOptions member(
            InetSocketAddress manager, Supplier<NodeIdentity> identity, InstantSource clock) {
        return new DialOptions(
                manager, identity, MemberCheck.managersOnly(identity, clock), DEADLINE);
    }

    /// For a node without identity, which verifies the manager with a join token.
    public static DialOptions joining(InetSocketAddress manager, TokenCheck token) {
        return new DialOptions(manager, null, token, DEADLINE);
    }

    public DialOptions within(Duration whole, Duration connect) {
        return new DialOptions(address, identity, trust, whole, connect);
    }
}
