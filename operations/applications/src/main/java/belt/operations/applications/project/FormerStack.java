package belt.operations.applications.project;

import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.core.StackLabel;
import belt.model.Dialect;
import belt.model.ServiceVolumes;
import belt.operations.applications.compose.ComposeProblem;
import belt.operations.applications.stack.LiveStack;
import belt.operations.applications.stack.StackSpec;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Recognizes a project that is deployed under another name. Volumes are named after their stack, so a new name starts with empty ones.
public final class FormerStack {
    private FormerStack() {}

    /// @throws BeltException.Conflict if the project is not deployed, and a stack of `stack deploy` with volumes has all of its services
    public static void requireNone(StackSpec project, LiveStack live) {
        if (!live.of(project.name()).services().isEmpty()) {
            return;
        }
        for (ServiceSummary service : live.services()) {
            String other = service.labels().get(StackLabel.NAME);
            if (other != null
                    && !new ServiceVolumes(service.spec()).mounts().isEmpty()
                    && service.spec().dialect() == Dialect.STACK
                    && hasServicesOf(project, other, live)) {
                throw conflict(project.name(), other);
            }
        }
    }

    public static BeltException conflict(String project, String stack) {
        return new BeltException.Conflict(
                        ComposeProblem.OTHER_NAME,
                        "this project appears to be deployed as stack "
                                + stack
                                + "; as "
                                + project
                                + " it would start with empty volumes")
                .withDetail(
                        "add name: "
                                + stack
                                + " to the compose file to keep the data, or name: "
                                + project
                                + " to start without it");
    }

    private static boolean hasServicesOf(StackSpec project, String stack, LiveStack live) {
        Set<String> names =
                live.of(stack).services().stream()
                        .map(ServiceSummary::name)
                        .collect(Collectors.toSet());
        return project.services().keySet().stream()
                .allMatch(name ->
                        names.contains(
                                name.replaceFirst(
                                        Pattern.quote(project.name()),
                                        Matcher.quoteReplacement(stack))));
    }
}
