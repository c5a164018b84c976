package belt.operations.applications.stack;

import belt.client.ClaimSummary;
import belt.client.JsonObject;
import belt.client.PublishedPort;
import belt.client.ServiceSummary;
import belt.client.SharedFile;
import belt.client.SharedFile.Kind;
import belt.operations.applications.relocation.VolumeGroup;
import belt.operations.applications.service.Dependency;
import belt.operations.data.volume.BackupJob;
import belt.operations.workspace.plan.PlannedChange;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One object of a stack and what becomes of it.
public sealed interface StackStep {
    PlannedChange planned();

    /// Whether something visible changes.
    default boolean changes() {
        return planned().changes();
    }

    record CreateNetwork(String name, JsonObject body) implements StackStep {
        @Override
        public PlannedChange planned() {
            Stream<String> subnets =
                    body.objects("IPAM", "Config").stream().map(pool -> pool.text("Subnet"));
            return PlannedChange.create(
                    "network",
                    name,
                    Stream.concat(Stream.of(body.text("Driver")), subnets)
                            .collect(Collectors.joining(", ")));
        }
    }

    record CreateFile(Kind kind, String name, JsonObject spec) implements StackStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.create(kind.word(), name, "");
        }
    }

    /// Sends a secret or config again: only the cluster can compare the content; it also sets the labels.
    ///
    /// @param relabelled whether the labels differ
    record RepeatFile(SharedFile live, JsonObject spec, boolean relabelled) implements StackStep {
        @Override
        public PlannedChange planned() {
            return relabelled
                    ? PlannedChange.update(live.kind().word(), live.name(), "labels")
                    : PlannedChange.keep(live.kind().word(), live.name(), "");
        }
    }

    record CreateService(String name, JsonObject spec) implements StackStep {
        @Override
        public PlannedChange planned() {
            var text =
                    new StringBuilder(
                                    spec.has("Labels", BackupJob.LABEL)
                                            ? "backups of " + spec.text("Labels", BackupJob.LABEL)
                                            : spec.text("Labels", StackSpec.IMAGE_LABEL))
                            .append(", ")
                            .append(ServiceSummary.describeMode(spec));
            PublishedPort.in(spec).forEach(port -> text.append(", ").append(port));
            return PlannedChange.create("service", name, text.toString());
        }
    }

    /// @param differences in the API's names
    record UpdateService(String id, String name, JsonObject spec, List<String> differences)
            implements StackStep {
        public UpdateService {
            differences = List.copyOf(differences);
        }

        @Override
        public PlannedChange planned() {
            return PlannedChange.update("service", name, "").with(differences);
        }
    }

    /// @param before the first service that needs it
    record Await(Dependency dependency, String before) implements StackStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.keep("wait", "", "until " + dependency.text());
        }
    }

    record RemoveService(String id, String name) implements StackStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.remove("service", name, "");
        }
    }

    record RemoveFile(Kind kind, String id, String name) implements StackStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.remove(kind.word(), name, "");
        }
    }

    record RemoveNetwork(String id, String name) implements StackStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.remove("network", name, "");
        }
    }

    /// An existing network that differs from the file: networks cannot be changed.
    ///
    /// @param differences `internal: true`, as the file has it
    record UnlikeNetwork(String name, List<String> differences) implements StackStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.keep("network", name, "").with(List.of(difference()));
        }

        /// The difference and the remedy.
        String difference() {
            return "the file says "
                    + String.join(", ", differences)
                    + ", and a network does not change: remove the stack, or name another network";
        }
    }

    /// A volume that becomes claimed.
    record Claim(String volume, String effect, VolumeGroup group) implements StackStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.create("claim", volume, effect);
        }
    }

    record ReleaseClaim(ClaimSummary claim) implements StackStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.remove(
                    "claim",
                    claim.volume(),
                    "the data stays on " + claim.hostname() + ", and tasks may start elsewhere");
        }
    }

    /// States that a claim overrides a service's update order.
    record StopFirst(String service, String volume) implements StackStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.keep(
                    "order",
                    service,
                    "stop-first instead of start-first: volume "
                            + volume
                            + " is claimed and does not allow overlap");
        }
    }

    /// Something that stays as it is.
    record Keep(String kind, String name, String why) implements StackStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.keep(kind, name, why);
        }
    }

    /// Done by {@link StackBuilds}; the other steps are then planned again, with its digest.
    record BuildImage(String name) implements StackStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.create("image", name, "built on a node");
        }
    }
}
