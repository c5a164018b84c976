package belt.control.project;

import belt.control.volume.PreviewDisks;
import belt.core.StackLabel;
import belt.model.Network;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.NodeState;
import belt.model.Service;
import belt.model.StoredResource;
import belt.model.TypedResource;
import belt.model.VolumeClaim;
import belt.model.backup.VolumeHandover;
import belt.model.deploy.DeploymentKind;
import belt.model.deploy.DeploymentState;
import belt.model.deploy.Failure;
import belt.model.dns.DnsStatus;
import belt.model.exposure.RouteComparison;
import belt.model.route.Route;
import belt.model.state.AcmeOrder;
import belt.model.state.DataSnapshot;
import belt.model.state.HostCertificate;
import belt.model.state.ImageTags;
import belt.model.state.Maintenance;
import belt.model.state.ProjectPreview;
import belt.model.state.ProjectPreview.Disk;
import belt.model.state.ProjectPreview.State;
import belt.model.state.StackReleases;
import belt.model.state.StoredSecret;
import belt.model.state.ValueHistory;
import belt.store.Action;
import belt.store.NetworkUse;
import belt.store.View;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Decides the next transaction of a preview's removal. Each one expects the preview's version, so none can hit a later owner of its name.
///
/// @param idle how long this leader has seen no change of the preview
/// @param imagesDropped whether the connected nodes have deleted the images that only the preview used
record PreviewRemoval(
        View view, ProjectPreview preview, Instant now, Duration idle, boolean imagesDropped) {
    /// How long a client is kept waiting for a node that is up, or for the DNS service.
    private static final Duration WAIT_TIMEOUT = Duration.ofMinutes(2);

    /// `docker stack rm` removes the files and networks next, and fails if they are gone.
    private static final Duration CLIENT_TURN = Duration.ofSeconds(2);

    private static final Duration RETRY = Duration.ofSeconds(15);
    private static final int BATCH = 50;

    static List<TypedResource<DeploymentState>> unfinishedDeployments(View view, String stack) {
        return view.resources(DeploymentState.KIND).stream()
                .map(DeploymentState.KIND::typed)
                .filter(each -> !each.value().hasEnded())
                .filter(each -> each.value().header().stack().equals(stack))
                .toList();
    }

    static Action removal(StoredResource stored) {
        return new Action.RemoveResource(stored.kind(), stored.name(), stored.meta().version());
    }

    /// Whether no service and no deployment is left that could use its images.
    static boolean isVacant(View view, ProjectPreview preview) {
        return unfinishedDeployments(view, preview.stack()).isEmpty()
                && view.services().stream()
                        .noneMatch(each -> each.spec().project().equals(preview.stack()));
    }

    /// Empty while it waits.
    List<Action> next() {
        List<Action> stops = Stream.concat(cancelDeployments(), cancelHandovers()).toList();
        if (!stops.isEmpty()) {
            return with(preview, stops);
        }
        if (!unfinishedDeployments(view, preview.stack()).isEmpty()) {
            return List.of();
        }
        List<Service> services =
                view.services().stream()
                        .filter(each -> each.spec().project().equals(preview.stack()))
                        .sorted(Comparator.comparing(Service::spec, RouteComparison.REMOVAL_ORDER))
                        .limit(BATCH)
                        .toList();
        if (!services.isEmpty()) {
            return with(
                    adding(services.stream().flatMap(each -> PreviewDisks.usedBy(view, each))),
                    services.stream()
                            .<Action>map(each -> new Action.RemoveService(each.id()))
                            .toList());
        }
        boolean early =
                Duration.between(Objects.requireNonNull(preview.times().ended()), now)
                                .abs()
                                .compareTo(CLIENT_TURN)
                        < 0;
        List<Action> objects = early ? List.of() : unusedObjects().limit(BATCH).toList();
        if (!objects.isEmpty()) {
            return with(preview, objects);
        }
        if (handovers().map(TypedResource::value).anyMatch(VolumeHandover::isUndecided)) {
            return List.of();
        }
        ProjectPreview ordered = ordering();
        if (!ordered.equals(preview)) {
            return with(ordered, List.of());
        }
        return early ? List.of() : finish();
    }

    private Stream<Action> cancelDeployments() {
        var canceled =
                new Failure(
                        Failure.Kind.CANCELED,
                        "preview " + preview.stack() + " has expired or was removed");
        return unfinishedDeployments(view, preview.stack()).stream()
                .filter(each -> each.value().header().kind() != DeploymentKind.REMOVAL)
                .filter(each -> each.value().failure() == null)
                .map(each ->
                        new Action.PutResource(
                                DeploymentState.KIND.encode(
                                        each.name(), each.value().failing(canceled)),
                                each.meta().version()));
    }

    private Stream<TypedResource<VolumeHandover>> handovers() {
        return view.resources(VolumeHandover.KIND).stream()
                .map(VolumeHandover.KIND::typed)
                .filter(each ->
                        each.value().volumes().stream().anyMatch(preview.holdings()::hasVolume));
    }

    private Stream<Action> cancelHandovers() {
        return handovers()
                .filter(each -> each.value().isUndecided())
                .filter(each -> each.value().cause() != VolumeHandover.Cause.CANCELED)
                .map(each ->
                        new Action.PutResource(
                                VolumeHandover.KIND.encode(
                                        each.name(),
                                        each.value()
                                                .withProblem(VolumeHandover.Cause.CANCELED, "")),
                                each.meta().version()));
    }

    private boolean owns(Map<String, String> labels) {
        return preview.stack().equals(labels.get(StackLabel.NAME));
    }

    private Stream<Network> networks() {
        return view.networks().stream().filter(network -> owns(network.spec().labels()));
    }

    /// Its host names, except those that another service has taken since.
    private Set<String> hosts() {
        var hosts = new TreeSet<>(preview.holdings().hosts());
        view.services().stream()
                .flatMap(service -> service.spec().routes().stream())
                .map(Route::host)
                .forEach(hosts::remove);
        return hosts;
    }

    private Stream<StoredResource> certificates() {
        Set<String> hosts = hosts();
        return view.resources(HostCertificate.KIND).stream()
                .filter(each -> hosts.contains(HostCertificate.KIND.decode(each).host()));
    }

    /// The proxy needs a moment to give up networks and certificates.
    private Stream<Action> unusedObjects() {
        String stack = preview.stack();
        Set<String> hosts = hosts();
        Stream<Stream<StoredResource>> resources =
                Stream.of(
                        Stream.of(StoredSecret.KIND, ValueHistory.KIND)
                                .flatMap(kind -> view.resources(kind).stream())
                                .filter(each -> each.name().startsWith(StoredSecret.prefix(stack))),
                        Stream.of(StackReleases.KIND, Maintenance.KIND)
                                .flatMap(kind -> view.resource(kind, stack).stream()),
                        view.resources(DataSnapshot.KIND).stream()
                                .filter(each ->
                                        DataSnapshot.KIND.decode(each).stack().equals(stack)),
                        view.resources(AcmeOrder.KIND).stream()
                                .filter(each -> hosts.contains(AcmeOrder.KIND.decode(each).host())),
                        certificates().filter(each -> view.usersOf(each.secretId()).isEmpty()));
        Stream<Stream<Action>> removals =
                Stream.of(
                        view.files().stream()
                                .filter(file -> owns(file.labels()))
                                .filter(file -> view.usersOf(file.id()).isEmpty())
                                .map(file -> new Action.RemoveFile(file.id())),
                        networks()
                                .filter(network -> NetworkUse.of(view, network).isEmpty())
                                .map(network -> new Action.RemoveNetwork(network.id())),
                        resources.flatMap(each -> each).map(PreviewRemoval::removal),
                        view.resource(ImageTags.KIND, ImageTags.NAME).stream()
                                .flatMap(this::withoutTags));
        return removals.flatMap(each -> each);
    }

    private Stream<Action> withoutTags(StoredResource stored) {
        List<ImageTags.Entry> all = ImageTags.KIND.decode(stored).tags();
        List<ImageTags.Entry> others =
                all.stream().filter(each -> !each.project().equals(preview.stack())).toList();
        return others.size() == all.size()
                ? Stream.empty()
                : Stream.of(
                        new Action.PutResource(
                                ImageTags.KIND.encode(stored.name(), new ImageTags(others)),
                                stored.meta().version()));
    }

    private ProjectPreview adding(Stream<NodeId> nodes) {
        return preview.withHoldings(preview.holdings().addingNodes(nodes));
    }

    /// The preview with an order for each node that may have its volumes, and can delete them now.
    private ProjectPreview ordering() {
        Predicate<String> own = preview.holdings()::hasVolume;
        ProjectPreview all =
                adding(
                        Stream.of(
                                        PreviewDisks.holders(view, own),
                                        view.claims().stream()
                                                .filter(claim -> own.test(claim.volume()))
                                                .map(VolumeClaim::node),
                                        handovers().map(each -> each.value().target()))
                                .flatMap(nodes -> nodes));
        ProjectPreview next = all;
        for (Disk disk : all.holdings().disks()) {
            Node node = view.node(disk.node()).orElse(null);
            boolean due =
                    disk.stage() == Disk.Stage.USED
                            || (disk.stage() == Disk.Stage.FAILED && idle.compareTo(RETRY) >= 0);
            boolean done =
                    node == null
                            || (disk.stage() == Disk.Stage.ORDERED
                                    && PreviewDisks.orders(view, all, disk.node()).isEmpty());
            if (done) {
                next = with(next, new Disk(disk.node(), Disk.Stage.CLEAN, ""));
            } else if (due && node != null && isAvailable(node) && !runsTasks(node)) {
                next = with(next, new Disk(disk.node(), Disk.Stage.ORDERED, disk.problem()));
            }
        }
        return next;
    }

    private static ProjectPreview with(ProjectPreview preview, Disk disk) {
        return preview.withHoldings(preview.holdings().with(disk));
    }

    private static boolean isAvailable(Node node) {
        return node.status().state() != NodeState.DOWN && ProjectPreview.isKnownTo(node);
    }

    /// A task that is still starting could create a volume again.
    private boolean runsTasks(Node node) {
        return view.tasksOn(node.id()).stream()
                .filter(task -> !task.state().terminal())
                .flatMap(task -> view.spec(task.serviceId(), task.specVersion()).stream())
                .anyMatch(spec -> spec.project().equals(preview.stack()));
    }

    /// The claims go last, because they identify the data after a restore of the cluster.
    private List<Action> finish() {
        if (networks().findAny().isPresent() || certificates().findAny().isPresent()) {
            return List.of();
        }
        List<Disk> disks =
                preview.holdings().disks().stream()
                        .filter(disk -> disk.stage() != Disk.Stage.CLEAN)
                        .toList();
        Set<String> hosts = hosts();
        List<DnsStatus.Host> records =
                view.find(DnsStatus.KIND, DnsStatus.NAME).orElse(DnsStatus.EMPTY).hosts().stream()
                        .filter(host -> hosts.contains(host.name()))
                        .toList();
        boolean busy =
                !imagesDropped
                        || !records.isEmpty()
                        || disks.stream()
                                .anyMatch(disk ->
                                        disk.stage() != Disk.Stage.FAILED
                                                && isAvailable(node(disk)));
        if (busy && preview.state() == State.REMOVING && idle.compareTo(WAIT_TIMEOUT) < 0) {
            return List.of();
        }
        var left = new ArrayList<String>();
        disks.stream().limit(BATCH).map(this::describe).forEach(left::add);
        records.forEach(host ->
                left.add(
                        "the DNS records of %s remain until the DNS service accepts their removal"
                                .formatted(host.name())));
        if (!imagesDropped && preview.state() == State.REMOVING) {
            left.add("a node has not deleted the images of " + preview.stack() + " yet");
        }
        ProjectPreview next =
                preview.withNotes(left).in(disks.isEmpty() ? State.REMOVED : State.LINGERING);
        if (!disks.isEmpty()) {
            return next.equals(preview) ? List.of() : with(next, List.of());
        }
        return with(
                next,
                view.claims().stream()
                        .filter(claim ->
                                preview.holdings().hasVolume(claim.volume()) || isUnused(claim))
                        .<Action>map(claim ->
                                new Action.RemoveClaim(claim.volume(), claim.meta().version()))
                        .toList());
    }

    /// A deployment that was stopped may have claimed a volume for a service that it never created.
    private boolean isUnused(VolumeClaim claim) {
        return claim.volume().startsWith(preview.stack() + "_")
                && !claim.moving()
                && view.copies(claim.volume()).isEmpty();
    }

    private Node node(Disk disk) {
        return view.node(disk.node()).orElseThrow();
    }

    private String describe(Disk disk) {
        Node node = node(disk);
        return "node %s deletes the volumes of %s %s"
                .formatted(
                        node.description().hostname(),
                        preview.stack(),
                        node.status().state() == NodeState.DOWN
                                ? "when it is up again"
                                : !ProjectPreview.isKnownTo(node)
                                        ? "when it has been upgraded"
                                        : disk.problem().isEmpty()
                                                ? "when it responds"
                                                : "when it can: " + disk.problem());
    }

    private List<Action> with(ProjectPreview next, List<Action> others) {
        return Stream.concat(Stream.of(PreviewOps.put(view, next)), others.stream()).toList();
    }
}
