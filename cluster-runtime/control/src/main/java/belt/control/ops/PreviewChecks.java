package belt.control.ops;

import belt.control.problem.ControlProblem;
import belt.control.volume.PreviewDisks;
import belt.core.BeltException;
import belt.core.StackLabel;
import belt.model.FileKind;
import belt.model.FileSpec;
import belt.model.Network;
import belt.model.NetworkAttachmentConfig;
import belt.model.NetworkSpec;
import belt.model.Service;
import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import belt.model.StoredFile;
import belt.model.deploy.DeploymentKind;
import belt.model.deploy.DeploymentState;
import belt.model.dns.DnsSettings;
import belt.model.dns.DnsStatus;
import belt.model.image.ClusterImage;
import belt.model.project.Confined;
import belt.model.project.Confinement;
import belt.model.route.ProxyLabels;
import belt.model.route.Route;
import belt.model.state.HostCertificate;
import belt.model.state.PreviewRequest;
import belt.model.state.ProjectPreview;
import belt.model.state.ProjectPreview.State;
import belt.store.Action;
import belt.store.View;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Keeps the objects of previews apart from all others. The actions that a check returns belong in the transaction of the write: they record
/// what the preview owns, and conflict if it was opened, changed or ended since the check.
record PreviewChecks(View view) {
    /// Of each kind, so that the record stays small.
    private static final int MAX_HOLDINGS = 500;

    /// The version of the preview that has a stack's name, or had it; 0 if there is none.
    long version(String stack) {
        return view.resource(ProjectPreview.KIND, stack)
                .map(stored -> stored.meta().version())
                .orElse(0L);
    }

    /// @throws BeltException.InvalidInput if a rule of previews forbids it
    List<Action> admit(Service service, Instant now) {
        ServiceSpec spec = service.spec();
        String stack = spec.project();
        String former = view.service(service.id()).map(each -> each.spec().project()).orElse(null);
        if (view.resources(ProjectPreview.KIND).isEmpty() || ProxyLabels.isProxy(spec.labels())) {
            return stack.equals(former) ? List.of() : requireNoPreview(stack);
        }
        String subject = "service " + spec.name();
        if (former != null) {
            requireSameOwner(subject, former, stack);
        }
        ServiceSpec named = spec.withNetworkNames(networkNames(spec));
        namesIn(named).forEach(name -> requireUnreserved(subject, stack, name));
        ProjectPreview preview = view.preview(stack).orElse(null);
        if (preview == null) {
            view.find(ProjectPreview.KIND, stack)
                    .flatMap(removed -> removed.findLateness(now))
                    .ifPresent(reason -> {
                        throw refusal(subject + " cannot be stored: " + reason);
                    });
            return stack.equals(former) ? List.of() : requireNoPreview(stack);
        }
        requireDeployable(preview, subject, spec.name());
        Confined<ServiceSpec> confined = Confinement.of(preview.request()).confine(named);
        if (!confined.dropped().isEmpty()) {
            throw forbidden(preview, subject, confined.dropped());
        }
        if (!Objects.requireNonNull(confined.spec())
                .container()
                .capabilityDrop()
                .equals(spec.container().capabilityDrop())) {
            throw forbidden(
                    preview, subject, List.of("the capability NET_RAW, unless it is in cap_drop"));
        }
        filesOf(spec).forEach(file -> requireUsable(preview, subject, file));
        spec.container().mounts().stream()
                .filter(mount -> mount.type().equals("bind") && mount.source().startsWith("/"))
                .forEach(mount -> requireNoData(preview, subject, Path.of(mount.source())));
        return put(preview.withHoldings(holdings(preview, spec)));
    }

    List<Action> admit(NetworkSpec spec) {
        String subject = "network " + spec.name();
        String stack = stackOf(spec.labels());
        requireUnreserved(subject, stack, spec.name());
        ProjectPreview preview = view.preview(stack).orElse(null);
        if (preview == null) {
            return requireNoPreview(stack);
        }
        requireDeployable(preview, subject, spec.name());
        List<String> dropped =
                Confinement.of(preview.request()).confine(spec.withoutAllocations()).dropped();
        if (!dropped.isEmpty()) {
            throw forbidden(preview, subject, dropped);
        }
        return put(preview);
    }

    List<Action> admit(FileSpec spec) {
        String subject = spec.kind() + " " + spec.name();
        String stack = stackOf(spec.labels());
        requireUnreserved(subject, stack, spec.name());
        ProjectPreview preview = view.preview(stack).orElse(null);
        if (preview == null) {
            return requireNoPreview(stack);
        }
        requireDeployable(preview, subject, spec.name());
        return put(preview);
    }

    List<Action> admitRelabeling(StoredFile file, Map<String, String> labels) {
        String stack = stackOf(labels);
        requireSameOwner(file.kind() + " " + file.name(), stackOf(file.labels()), stack);
        return stack.equals(stackOf(file.labels())) ? List.of() : requireNoPreview(stack);
    }

    List<Action> admitStoredSecret(String project, String name) {
        ProjectPreview preview = view.preview(project).orElse(null);
        if (preview == null) {
            return requireNoPreview(project);
        }
        if (preview.state() == State.RESERVED || preview.isEnding()) {
            throw notNow(preview, "the stored secret " + name);
        }
        return put(preview);
    }

    /// A preview ends with its last service, unless a deployment replaces or undoes that service.
    List<Action> removing(Service service, Instant now) {
        ProjectPreview preview = view.preview(service.spec().project()).orElse(null);
        if (preview == null) {
            return List.of();
        }
        ProjectPreview next =
                preview.withHoldings(
                        preview.holdings().addingNodes(PreviewDisks.usedBy(view, service)));
        boolean last =
                (preview.state() == State.READY || preview.state() == State.FAILED)
                        && isLasting(service.spec())
                        && view.services().stream()
                                .filter(other -> !other.id().equals(service.id()))
                                .map(Service::spec)
                                .noneMatch(other ->
                                        other.project().equals(preview.stack()) && isLasting(other))
                        && view.resources(DeploymentState.KIND).stream()
                                .map(DeploymentState.KIND::decode)
                                .noneMatch(each ->
                                        !each.hasEnded()
                                                && each.header().stack().equals(preview.stack())
                                                && each.header().kind() != DeploymentKind.REMOVAL);
        return put(last ? next.ending(now) : next);
    }

    private static boolean isLasting(ServiceSpec spec) {
        return !spec.labels().containsKey(ServiceSpec.ONE_OFF_LABEL);
    }

    private List<Action> put(ProjectPreview preview) {
        return List.of(
                new Action.PutResource(
                        ProjectPreview.KIND.encode(preview.stack(), preview),
                        version(preview.stack())));
    }

    /// Changes nothing, but conflicts if a preview of this name has been opened.
    private List<Action> requireNoPreview(String stack) {
        if (!PreviewRequest.isName(stack)
                || view.managers().stream().noneMatch(ProjectPreview::isKnownTo)) {
            return List.of();
        }
        return view.find(ProjectPreview.KIND, stack)
                .map(this::put)
                .orElseGet(() ->
                        List.of(new Action.RemoveResource(ProjectPreview.KIND.name(), stack, 0)));
    }

    private static String stackOf(Map<String, String> labels) {
        return labels.getOrDefault(StackLabel.NAME, "");
    }

    private Map<String, String> networkNames(ServiceSpec spec) {
        return NetworkReferences.ids(spec).stream()
                .distinct()
                .flatMap(id -> view.network(id).stream())
                .collect(Collectors.toMap(Network::id, network -> network.spec().name()));
    }

    /// The service's name, and those of all objects that it refers to.
    private Stream<String> namesIn(ServiceSpec spec) {
        return Stream.of(
                        Stream.of(spec.name(), spec.container().networkService()),
                        spec.task().networks().stream().map(NetworkAttachmentConfig::target),
                        filesOf(spec).map(StoredFile::name),
                        new ServiceVolumes(spec).named().stream())
                .flatMap(names -> names);
    }

    private Stream<StoredFile> filesOf(ServiceSpec spec) {
        return Stream.concat(
                spec.container().files().flatMap(file -> view.file(file.id()).stream()),
                Stream.of(FileKind.values())
                        .flatMap(kind ->
                                spec.settings()
                                        .routeFiles(kind)
                                        .flatMap(name -> view.fileByName(kind, name).stream())));
    }

    private void requireUnreserved(String subject, String stack, String name) {
        int end = name.indexOf('_');
        String owner = end < 0 ? "" : name.substring(0, end).toLowerCase(Locale.ROOT);
        if (!owner.equals(stack) && view.preview(owner).isPresent()) {
            throw refusal(
                    "%s cannot use the name %s: names that begin with %s_ are reserved for the preview %3$s"
                            .formatted(subject, name, owner));
        }
    }

    private void requireSameOwner(String subject, String before, String after) {
        if (!before.equals(after)) {
            view.preview(before)
                    .or(() -> view.preview(after))
                    .ifPresent(preview -> {
                        throw refusal(
                                "%s cannot be moved into or out of the preview %s"
                                        .formatted(subject, preview.stack()));
                    });
        }
    }

    private static void requireDeployable(ProjectPreview preview, String subject, String name) {
        if (preview.state() != State.STARTING && preview.state() != State.READY) {
            throw notNow(preview, subject);
        }
        if (!name.startsWith(preview.stack() + "_")) {
            throw refusal(
                    "%s cannot be part of the preview %s: its name must begin with %2$s_"
                            .formatted(subject, preview.stack()));
        }
    }

    /// A project cannot remove a file that a preview uses.
    private void requireUsable(ProjectPreview preview, String subject, StoredFile file) {
        String owner = stackOf(file.labels());
        String name = "the " + file.kind() + " " + file.name();
        if (!owner.isEmpty() && !owner.equals(preview.stack())) {
            throw forbidden(preview, subject, List.of(name + " of project " + owner));
        }
        if (view.usersOf(file.id()).stream()
                .anyMatch(user -> user.spec().settings().backupVolume().isPresent())) {
            throw forbidden(preview, subject, List.of(name + " of a backup"));
        }
    }

    private void requireNoData(ProjectPreview preview, String subject, Path path) {
        boolean overlaps =
                view.services().stream()
                        .filter(each -> each.spec().project().equals(preview.source()))
                        .flatMap(each -> each.spec().container().mounts().stream())
                        .filter(mount -> mount.type().equals("bind") && mount.mayHoldData())
                        .map(mount -> Path.of(mount.source()).normalize())
                        .anyMatch(data ->
                                data.startsWith(path.normalize())
                                        || path.normalize().startsWith(data));
        if (overlaps) {
            throw forbidden(
                    preview,
                    subject,
                    List.of("the node path " + path + ", which has data of " + preview.source()));
        }
    }

    private ProjectPreview.Holdings holdings(ProjectPreview preview, ServiceSpec spec) {
        String subject = "service " + spec.name();
        ProjectPreview.Holdings known = preview.holdings();
        List<String> volumes = new ServiceVolumes(spec).named();
        for (String volume : volumes) {
            if (!known.volumes().contains(volume)) {
                PreviewDisks.findExisting(
                                view,
                                each ->
                                        ServiceVolumes.matches(
                                                        /* name= */ volume, /* volume= */ each)
                                                && !known.hasVolume(each))
                        .ifPresent(found -> {
                            throw forbidden(preview, subject, List.of("the existing " + found));
                        });
            }
        }
        for (Route route : spec.routes()) {
            findOwner(preview, route)
                    .ifPresent(owner -> {
                        throw forbidden(
                                preview,
                                subject,
                                List.of("the host name " + route.host() + ", which " + owner));
                    });
        }
        ProjectPreview.Holdings all =
                known.adding(
                        volumes,
                        spec.routes().stream().map(Route::host).toList(),
                        spec.container()
                                .images()
                                .filter(image ->
                                        ClusterImage.find(image)
                                                .filter(ClusterImage::isBuild)
                                                .isPresent())
                                .toList());
        if (all.volumes().size() > MAX_HOLDINGS || all.hosts().size() > MAX_HOLDINGS) {
            throw forbidden(
                    preview,
                    subject,
                    List.of("more than " + MAX_HOLDINGS + " volumes or host names"));
        }
        return all;
    }

    /// Who else has a claim to a route's host name. Its certificate and its DNS records would be removed with the preview.
    private Optional<String> findOwner(ProjectPreview preview, Route route) {
        String host = route.host();
        for (Service other : view.services()) {
            String project = other.spec().project();
            for (Route taken :
                    project.equals(preview.stack()) ? List.<Route>of() : other.spec().routes()) {
                if (taken.host().equals(host)
                        || route.matchesHost(taken.host())
                        || (project.equals(preview.source()) && taken.matchesHost(host))) {
                    return Optional.of("service " + other.spec().name() + " serves");
                }
            }
        }
        if (preview.holdings().hosts().contains(host)) {
            return Optional.empty();
        }
        if (view.previews().stream().anyMatch(each -> each.holdings().hosts().contains(host))) {
            return Optional.of("belongs to another preview");
        }
        if (view.find(DnsSettings.KIND, DnsSettings.NAME)
                        .filter(settings -> settings.takeOver().contains(host))
                        .isPresent()
                || view.find(DnsStatus.KIND, DnsStatus.NAME)
                        .flatMap(status -> status.findHost(host))
                        .isPresent()) {
            return Optional.of("already has DNS records");
        }
        return view.resources(HostCertificate.KIND).stream()
                .filter(stored -> HostCertificate.KIND.decode(stored).host().equals(host))
                .findFirst()
                .map(stored -> "already has the certificate " + stored.name());
    }

    private static BeltException forbidden(
            ProjectPreview preview, String subject, List<String> what) {
        return refusal(
                "%s cannot be part of the %spreview %s with %s"
                        .formatted(
                                subject,
                                preview.closed() ? "closed " : "",
                                preview.stack(),
                                String.join("; ", what)));
    }

    private static BeltException notNow(ProjectPreview preview, String subject) {
        return refusal(
                "%s cannot be stored: the preview %s %s"
                        .formatted(
                                subject,
                                preview.stack(),
                                preview.isEnding()
                                        ? "is being removed"
                                        : preview.state() == State.FAILED
                                                ? "has failed"
                                                : "does not have its data yet"));
    }

    private static BeltException refusal(String message) {
        return new BeltException.InvalidInput(ControlProblem.PREVIEW_RULE, message);
    }
}
