package belt.model.state;

import belt.model.ResourceAccess;
import belt.model.ResourceType;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// When deployments last asked the registries for the images of services with a periodic `pull_policy`. A cluster has one such resource.
public record ImageChecks(List<Check> checks) {
    public static final ResourceType<ImageChecks> KIND =
            new ResourceType<>(
                    "image-checks",
                    ImageChecks.class,
                    ResourceAccess.of(ResourceAccess.Level.READ, ResourceAccess.Level.DEPLOY));
    public static final String NAME = "all";
    public static final ImageChecks NONE = new ImageChecks(List.of());

    /// @param expires when the entry may be dropped
    public record Check(String service, Instant at, Instant expires) {}

    public ImageChecks {
        checks = List.copyOf(checks);
    }

    public boolean isDue(String service, Duration interval, Instant now) {
        return checks.stream()
                .noneMatch(check ->
                        check.service().equals(service)
                                && !now.isBefore(check.at())
                                && now.isBefore(check.at().plus(interval)));
    }

    /// Adds a check that was made now, and drops the expired ones.
    public ImageChecks with(String service, Duration interval, Instant now) {
        var all = new ArrayList<>(checks);
        all.removeIf(check -> check.service().equals(service) || check.expires().isBefore(now));
        all.add(new Check(service, now, now.plus(interval)));
        return new ImageChecks(all);
    }
}
