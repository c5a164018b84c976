package belt.operations.stack;

import belt.client.JsonObject;
import belt.client.PublishedPort;
import belt.client.ServiceSummary;
import belt.client.SharedFile;
import belt.client.SharedFile.Kind;
import java.util.ArrayList;
import java.util.List;

/// One object of a stack and what becomes of it.
public sealed interface StackStep {
    /// The lines of a plan: `+`, `~`, `-` or `=`, what and which; below it what exactly differs.
    List<String> lines();

    /// Whether something visible changes.
    default boolean changes() {
        return !lines().getFirst().startsWith("=");
    }

    record CreateNetwork(String name, JsonObject body) implements StackStep {
        @Override
        public List<String> lines() {
            String subnets =
                    String.join(
                            ", ",
                            body.objects("IPAM", "Config").stream()
                                    .map(pool -> pool.text("Subnet"))
                                    .toList());
            return List.of(
                    "+ network "
                            + name
                            + "  "
                            + body.text("Driver")
                            + (subnets.isEmpty() ? "" : ", " + subnets));
        }
    }

    record CreateFile(Kind kind, String name, JsonObject spec) implements StackStep {
        @Override
        public List<String> lines() {
            return List.of("+ " + kind.word() + " " + name);
        }
    }

    /// Sends a secret or config again: only the cluster can compare the content; it also sets the labels.
    ///
    /// @param relabelled whether the labels differ
    record RepeatFile(SharedFile live, JsonObject spec, boolean relabelled) implements StackStep {
        @Override
        public List<String> lines() {
            String what = live.kind().word() + " " + live.name();
            return List.of(relabelled ? "~ " + what + "  labels" : "= " + what);
        }
    }

    record CreateService(String name, JsonObject spec) implements StackStep {
        @Override
        public List<String> lines() {
            var text = new StringBuilder("+ service " + name + "  ");
            text.append(spec.text("Labels", StackSpec.IMAGE_LABEL))
                    .append(", ")
                    .append(ServiceSummary.describeMode(spec));
            PublishedPort.in(spec).forEach(port -> text.append(", ").append(port));
            return List.of(text.toString());
        }
    }

    /// @param differences in the API's names
    record UpdateService(String id, String name, JsonObject spec, List<String> differences)
            implements StackStep {
        public UpdateService {
            differences = List.copyOf(differences);
        }

        @Override
        public List<String> lines() {
            var lines = new ArrayList<String>();
            lines.add("~ service " + name);
            lines.addAll(differences);
            return lines;
        }
    }

    record RemoveService(String id, String name) implements StackStep {
        @Override
        public List<String> lines() {
            return List.of("- service " + name);
        }
    }

    record RemoveFile(Kind kind, String id, String name) implements StackStep {
        @Override
        public List<String> lines() {
            return List.of("- " + kind.word() + " " + name);
        }
    }

    record RemoveNetwork(String id, String name) implements StackStep {
        @Override
        public List<String> lines() {
            return List.of("- network " + name);
        }
    }

    /// An existing network that differs from the file: networks cannot be changed.
    ///
    /// @param differences `internal: true`, as the file has it
    record UnlikeNetwork(String name, List<String> differences) implements StackStep {
        @Override
        public List<String> lines() {
            return List.of("= network " + name, "    " + difference());
        }

        /// The difference and the remedy.
        String difference() {
            return "the file says "
                    + String.join(", ", differences)
                    + ", and a network does not change: remove the stack, or name another network";
        }
    }

    /// Something that stays as it is.
    record Keep(String line) implements StackStep {
        @Override
        public List<String> lines() {
            return List.of("= " + line);
        }
    }
}
