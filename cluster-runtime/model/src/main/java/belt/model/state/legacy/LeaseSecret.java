package belt.model.state.legacy;

import belt.model.MirrorLease;
import java.time.Duration;
import java.util.Map;

/// The lease as labels on an empty secret.
final class LeaseSecret extends SecretForm<MirrorLease> {

    LeaseSecret() {
        super(MirrorLease.KIND, MirrorPartSecret.PREFIX);
    }

    @Override
    public boolean matches(String secretName, Map<String, String> labels) {
        return secretName.equals(MirrorPartSecret.PREFIX + MirrorLease.NAME);
    }

    @Override
    MirrorLease read(Map<String, String> labels) {
        return new MirrorLease(
                labels.getOrDefault("holder", ""),
                labels.getOrDefault("who", ""),
                labels.getOrDefault("command", ""),
                Duration.ofMillis(number(labels, "millis")));
    }

    @Override
    Map<String, String> labels(MirrorLease value) {
        return Map.of(
                "holder",
                value.holder(),
                "who",
                value.who(),
                "command",
                value.command(),
                "millis",
                Long.toString(value.left().toMillis()));
    }
}
