package belt.cli.command.stack;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.Globals;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.output.View;
import belt.client.ClusterClient;
import belt.client.Read;
import belt.core.Durations;
import belt.core.Words;
import belt.model.state.ProjectPreview;
import belt.operations.applications.deploy.PreviewOperations;
import belt.operations.applications.stack.StackNames;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// `belt stack ls`.
final class StackLs implements Command {
    /// @param preview null for a permanent stack
    private record Stack(String name, long services, @Nullable ProjectPreview preview) {}

    private final Opt<String> format =
            Opt.text("--format", "TEMPLATE")
                    .help("Docker-style format: json, table … or a template such as {{.Name}}");

    @Override
    public Spec spec() {
        return Spec.of(Spec.Group.SERVICES, "stack ls", "List the stacks in the cluster")
                .options(format, Globals.WATCH)
                .example("belt stack ls", "show the number of services in each stack")
                .example("belt stack ls -q", "print only the names")
                .unrecorded();
    }

    @Override
    public int run(Call call) throws InterruptedException {
        List<Stack> stacks;
        try (var _ =
                call.apis()
                        .readAhead(
                                List.of(Read.SERVICES, Read.resources(ProjectPreview.KIND, "")))) {
            stacks = list(call.apis().manager().client());
        }
        View<Stack> view = view(stacks, call.io().clock().instant());
        call.find(format)
                .ifPresentOrElse(
                        text -> call.out().docker(view, stacks, text),
                        () -> call.out().list(view, stacks));
        if (stacks.isEmpty() && call.io().terminals().out()) {
            call.out().say("no stacks in " + call.cluster().name());
        }
        return Exit.DONE;
    }

    /// Includes the previews that have no services yet.
    private static List<Stack> list(ClusterClient manager) {
        Map<String, Long> counts = StackNames.all(manager);
        var stacks = new TreeMap<String, Stack>();
        counts.forEach((name, count) -> stacks.put(name, new Stack(name, count, null)));
        for (ProjectPreview each : manager.projectPreviews().list()) {
            stacks.put(
                    each.stack(),
                    new Stack(each.stack(), counts.getOrDefault(each.stack(), 0L), each));
        }
        return List.copyOf(stacks.values());
    }

    private static View<Stack> view(List<Stack> stacks, Instant now) {
        View<Stack> view =
                View.of("stack", Stack::name)
                        .column("NAME", Stack::name)
                        .column("SERVICES", stack -> Long.toString(stack.services()))
                        .data(StackLs::data);
        return stacks.stream().allMatch(stack -> stack.preview() == null)
                ? view
                : view.column(
                        "PREVIEW",
                        stack -> stack.preview() == null ? "" : describe(stack.preview(), now));
    }

    private static String describe(ProjectPreview preview, Instant now) {
        if (preview.isEnding()) {
            return PreviewOperations.describe(preview);
        }
        String state =
                preview.state() != ProjectPreview.State.READY
                        ? PreviewOperations.describe(preview)
                        : preview.request().data()
                                ? "with the data of " + preview.source()
                                : "without data";
        return state
                + ", expires in "
                + Durations.text(
                        Duration.ofSeconds(
                                Math.max(
                                        1,
                                        Duration.between(now, preview.expiresAt()).toSeconds())));
    }

    private static Map<String, Object> data(Stack stack) {
        var data = new LinkedHashMap<String, Object>();
        data.put("name", stack.name());
        data.put("services", stack.services());
        ProjectPreview preview = stack.preview();
        if (preview != null) {
            data.put(
                    "preview",
                    new TreeMap<>(
                            Map.of(
                                    "source",
                                    preview.source(),
                                    "data",
                                    preview.request().data(),
                                    "state",
                                    Words.lower(preview.state()),
                                    "expires",
                                    preview.expiresAt().toString())));
        }
        return data;
    }
}
