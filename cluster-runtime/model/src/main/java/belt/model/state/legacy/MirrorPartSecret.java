package belt.model.state.legacy;

import belt.model.MirrorLease;
import belt.model.state.MirrorPart;
import java.util.Map;

/// A part of the mirror as the secret `.mirror/NAME`.
final class MirrorPartSecret extends SecretForm<MirrorPart> {
    static final String PREFIX = ".mirror/";

    MirrorPartSecret() {
        super(MirrorPart.KIND, PREFIX);
    }

    @Override
    public boolean matches(String secretName, Map<String, String> labels) {
        return secretName.startsWith(PREFIX) && !secretName.equals(PREFIX + MirrorLease.NAME);
    }

    @Override
    MirrorPart read(Map<String, String> labels) {
        return new MirrorPart();
    }

    @Override
    Map<String, String> labels(MirrorPart value) {
        return Map.of();
    }
}
