package belt.operations.applications.stack.image;

import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.core.Secret;
import belt.model.ServiceSpec;
import belt.model.image.ImageName;
import belt.model.image.LoginMatch;
import belt.operations.applications.stack.LiveStack;
import belt.operations.applications.stack.StackSpec;
import belt.operations.workspace.invocation.Reporter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;

/// Decides which of the operator's registry logins the cluster stores, and keeps the stored ones current. Not thread-safe.
public final class ServiceLogins {
    private static final Secret NONE = Secret.of("");

    private enum Answer {
        GRANTED,
        DENIED,
        UNKNOWN
    }

    private record Request(String image, Secret login) {}

    private final Reporter out;
    private final Map<String, Secret> logins;
    private final Images.LoginScope scope;
    private final Map<Request, Answer> answers = new HashMap<>();

    /// The names of the services whose stored login must not be replaced.
    private final Set<String> kept = new HashSet<>();

    /// @param logins by image
    ServiceLogins(Reporter out, Map<String, Secret> logins, Images.LoginScope scope) {
        this.out = out;
        this.logins = Map.copyOf(logins);
        this.scope = scope;
    }

    /// The login for looking up a digest; empty if there is none. Any thread may call this.
    public Secret forLookup(String image) {
        return scope == Images.LoginScope.STORED ? NONE : logins.getOrDefault(image, NONE);
    }

    /// The login to send with a service's spec; if empty, the service keeps the one that it has.
    public Secret forService(ClusterClient manager, ServiceSpec spec) {
        Secret login = kept.contains(spec.name()) ? NONE : forPull(manager, spec);
        if (scope == Images.LoginScope.PRIVATE && LoginMatch.hasSecret(login)) {
            announce(image(spec));
        }
        return login;
    }

    /// The login with which a node pulls a service's image; empty if there is none or the image is public.
    public Secret forPull(ClusterClient manager, ServiceSpec spec) {
        String image = image(spec);
        // A name without a slash is an official image of Docker Hub, or one that only the nodes
        // have.
        boolean isPublic =
                scope == Images.LoginScope.PRIVATE
                        && logins.containsKey(image)
                        && (!image.contains("/") || ask(manager, image, NONE) == Answer.GRANTED);
        return isPublic ? NONE : forLookup(image);
    }

    /// Whether the tasks will pull with the service's stored login, which no client can read.
    public boolean dependsOnStored(ClusterClient manager, ServiceSummary live, ServiceSpec spec) {
        return !LoginMatch.hasSecret(forLookup(image(spec)))
                && manager.services().compareLogin(live, NONE).orElse(null) != LoginMatch.NONE;
    }

    /// A step for each deployed service for whose registry the operator has a login.
    ///
    /// @param step takes the service and its image
    public <T> List<T> refreshSteps(
            StackSpec stack, LiveStack live, BiFunction<ServiceSummary, String, T> step) {
        var steps = new ArrayList<T>();
        for (ServiceSpec spec : stack.services().values()) {
            String image = image(spec);
            if (Images.isFromRegistry(stack, spec)
                    && LoginMatch.hasSecret(logins.getOrDefault(image, NONE))) {
                live.service(spec.name())
                        .filter(service ->
                                ImageName.registry(service.spec().image())
                                        .equals(ImageName.registry(image)))
                        .ifPresent(service -> steps.add(step.apply(service, image)));
            }
        }
        return steps;
    }

    public void refresh(ClusterClient manager, ServiceSummary service, String image) {
        Secret login = logins.getOrDefault(image, NONE);
        LoginMatch match = manager.services().compareLogin(service, login).orElse(null);
        if (match == null) {
            out.warnOnce(
                    "unchanged services keep their stored registry logins until you run belt upgrade");
            return;
        }
        if (!isWanted(manager, match, image)) {
            return;
        }
        if (match != LoginMatch.NONE
                && scope != Images.LoginScope.ALL
                && !mayReplace(match, ask(manager, image, login))) {
            kept.add(service.name());
            out.warnOnce(
                    "the registry is unavailable or rejected your login for "
                            + image
                            + ", so the cluster keeps its stored login; add -v to see the reason, or --with-registry-auth to store yours anyway");
            return;
        }
        try {
            manager.services().storeLogin(service, login);
            announce(image);
        } catch (BeltException.MissingCredentials e) {
            // The operator's role may deploy the stack, but not change this service.
            out.warn(service.name() + " keeps its stored registry login: " + e.getMessage());
        }
    }

    /// Some registries answer "not found" to a user without access.
    private static boolean mayReplace(LoginMatch match, Answer answer) {
        return answer == Answer.GRANTED
                || (answer == Answer.UNKNOWN && match == LoginMatch.SAME_USER);
    }

    private boolean isWanted(ClusterClient manager, LoginMatch match, String image) {
        return switch (match) {
            case SAME -> false;
            case SAME_USER -> true;
            case OTHER_USER -> scope != Images.LoginScope.STORED;
            // Asking Docker Hub at every deployment would use up its rate limit.
            case NONE ->
                    scope == Images.LoginScope.ALL
                            || (scope == Images.LoginScope.PRIVATE
                                    && !ImageName.registry(image).equals(ImageName.DOCKER_HUB)
                                    && ask(manager, image, NONE) == Answer.DENIED
                                    && ask(manager, image, forLookup(image)) == Answer.GRANTED);
        };
    }

    private void announce(String image) {
        out.warnOnce(
                "the cluster stores your login for "
                        + ImageName.registry(image)
                        + ", so that nodes can pull "
                        + image);
    }

    private Answer ask(ClusterClient manager, String image, Secret login) {
        return answers.computeIfAbsent(
                new Request(image, login),
                _ -> {
                    try {
                        manager.images().distribution(image, login);
                        return Answer.GRANTED;
                    } catch (BeltException.NotFound _) {
                        return Answer.UNKNOWN;
                    } catch (BeltException e) {
                        // Engines report a rejected login with the same status as an outage.
                        out.detail(image + ": " + e.getMessage());
                        return Answer.DENIED;
                    }
                });
    }

    private static String image(ServiceSpec spec) {
        return ImageName.tagged(StackSpec.writtenImage(spec));
    }
}
