package belt.api;

/// The messages between nodes, grouped by subject. Each is one frame: its kind is its number in {@link MessageCodec}, and its payload is the
/// record. Each comment gives the direction: ↑ from a node to the leader, ↓ from the leader to a node.
public sealed interface Message
        permits Message.Refusal,
                JoinMessage,
                SessionMessage,
                TaskMessage,
                CertificateMessage,
                RoleMessage,
                LogMessage,
                KernelMessage,
                UpgradeMessage,
                NetworkMessage,
                AttachmentMessage,
                ImageMessage,
                VolumeMessage {
    /// Either direction: the request was refused.
    ///
    /// @param code a stable word: `bad-token`, `not-leader`, `removed`, `version`, `busy`, `internal`, `refused`
    /// @param text for people, in Swarm's words where it has them
    record Refusal(String code, String text) implements Message {
        /// The code for a renewal that the CA did not sign. Unlike the others it does not end a session.
        public static final String NOT_SIGNED = "not-signed";

        /// The code for a greeting while another machine is proven to be running as the same node.
        public static final String CLONE = "clone";

        /// The code for a greeting from a machine that must wait for the original.
        public static final String MOVED = "moved";
    }
}
