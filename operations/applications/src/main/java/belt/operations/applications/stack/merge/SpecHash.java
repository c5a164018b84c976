package belt.operations.applications.stack.merge;

import belt.client.PublishedPort;
import belt.core.BeltException;
import belt.model.ServiceSpec;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.TreeMap;

/// The mark by which `up` recognises that a service still is what the file asks for.
public final class SpecHash {
    /// The service label that holds it.
    public static final String LABEL = "belt.yaml.hash";

    private SpecHash() {}

    /// Twenty hex digits over the file's short keys.
    public static String of(ServiceSpec wanted) {
        String text =
                String.join(
                        "\u0000",
                        wanted.name(),
                        String.valueOf(wanted.exec()),
                        wanted.image(),
                        String.join("\u0001", wanted.command()),
                        String.valueOf(wanted.global()),
                        String.valueOf(wanted.global() ? 1 : wanted.replicas()),
                        PublishedPort.in(wanted).toString(),
                        String.join("\u0001", wanted.env()),
                        String.join("\u0001", wanted.constraints()),
                        new TreeMap<>(wanted.labels()).toString(),
                        String.valueOf(wanted.task().limits().memoryBytes()),
                        String.valueOf(wanted.task().limits().nanoCpus()));
        try {
            byte[] digest =
                    MessageDigest.getInstance("SHA-256")
                            .digest(text.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(digest, 0, 10);
        } catch (NoSuchAlgorithmException e) {
            throw new BeltException.Bug("every Java has SHA-256", e);
        }
    }
}
