package belt.client.link;

import java.util.Objects;

/// The name and version that belt sends with each request, so that a node can refuse a client that it no longer supports.
public final class UserAgent {
    /// Class files outside a jar have no version.
    public static final String TEXT =
            "belt/"
                    + Objects.requireNonNullElse(
                            UserAgent.class.getPackage().getImplementationVersion(), "dev");

    private UserAgent() {}
}
