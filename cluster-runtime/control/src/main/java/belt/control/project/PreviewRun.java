package belt.control.project;

import belt.control.deploy.DeploymentOps;
import belt.control.ops.Commit;
import belt.control.ops.ServiceOps;
import belt.control.secret.StoredSecrets;
import belt.control.volume.VolumeOrders;
import belt.core.BeltException;
import belt.core.RandomId;
import belt.core.Secret;
import belt.model.StoredResource;
import belt.model.deploy.DeploymentState;
import belt.model.deploy.Failure;
import belt.model.state.ProjectPreview;
import belt.model.state.ProjectPreview.Seed;
import belt.model.state.ProjectPreview.State;
import belt.model.state.StoredSecret;
import belt.store.Action;
import belt.store.ChangeAuthor;
import belt.store.Proposer;
import belt.store.Store;
import belt.store.TxResult;
import belt.store.View;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Takes a preview one step further. What it does follows from the store alone, so a new leader continues where the last one stopped.
///
/// @param dropImages has the nodes delete the images that only a preview used, and tells whether they have
/// @param ledSince time without a leader counts toward no timeout
record PreviewRun(
        Store store,
        Proposer log,
        ServiceOps services,
        Predicate<ProjectPreview> dropImages,
        InstantSource clock,
        Instant ledSince) {
    /// How long the record of a removed preview is kept.
    static final Duration RETENTION = Duration.ofDays(7);

    private static final Logger LOG = LoggerFactory.getLogger(PreviewRun.class);

    /// @return false if it has to wait
    boolean step(String stack) {
        ProjectPreview preview =
                store.read(view -> view.find(ProjectPreview.KIND, stack)).orElse(null);
        if (preview == null) {
            return false;
        }
        if (preview.isEnding()) {
            return remove(preview);
        }
        Instant now = clock.instant();
        if (!now.isBefore(preview.expiresAt())) {
            LOG.info("removing preview {}: it has expired", stack);
            return change(preview, (_, seen) -> seen.ending(now));
        }
        if (preview.state() == State.READY || preview.state() == State.FAILED) {
            return false;
        }
        try {
            return prepare(preview, now);
        } catch (BeltException.Unreachable | BeltException.StillRunning e) {
            throw e;
        } catch (BeltException e) {
            if (Thread.currentThread().isInterrupted()) {
                throw e; // the leadership has ended, which is not the preview's failure
            }
            return change(preview, (_, seen) -> failing(seen, Failure.of(e)));
        }
    }

    private boolean prepare(ProjectPreview preview, Instant now) {
        if (!store.read(VolumeOrders::incarnation).equals(preview.origin().incarnation())) {
            return change(
                    preview,
                    (_, seen) ->
                            failing(
                                    seen,
                                    new Failure(
                                            Failure.Kind.CANCELED,
                                            "the cluster was restored from a backup that was taken before the preview was ready")));
        }
        return switch (preview.state()) {
            case RESERVED -> change(preview, this::begin);
            case SEEDING ->
                    copySecret(preview)
                            || commit(preview, view -> new Seeding(view, preview, now).next());
            default -> start(preview, now);
        };
    }

    /// One that is only reserved gives its name up, because what is under that name is not its own.
    private ProjectPreview failing(ProjectPreview preview, Failure failure) {
        LOG.info("preview {} failed: {}", preview.stack(), failure.message());
        return preview.state() == State.RESERVED
                ? preview.failing(failure).in(State.RESERVED).ending(clock.instant())
                : preview.failing(failure);
    }

    /// An object or another preview may have been created between the check of the opening and its commit. No object can follow that commit.
    private ProjectPreview begin(View view, ProjectPreview preview) {
        var source = new SourceProject(view, preview.request());
        Optional<String> obstacle =
                new PreviewName(view, preview.request()).findObstacle().or(source::findLack);
        if (obstacle.isPresent()) {
            return failing(preview, new Failure(Failure.Kind.EXISTS, obstacle.get()));
        }
        List<Seed> seeds = source.seeds();
        List<String> volumes =
                seeds.stream().filter(seed -> !seed.isEmpty()).map(Seed::volume).toList();
        return preview.in(State.SEEDING)
                .withSeeds(seeds)
                .withHoldings(preview.holdings().adding(volumes, List.of(), List.of()))
                .withNotes(
                        secrets(view, preview).keySet().stream()
                                .filter(withheld(view, preview)::contains)
                                .map(name ->
                                        "the stored secret %s has a random value, because a backup uses it"
                                                .formatted(name))
                                .toList());
    }

    /// The source's stored secrets that the preview is to get and lacks, by name.
    private static SortedMap<String, StoredResource> secrets(View view, ProjectPreview preview) {
        var missing = new TreeMap<String, StoredResource>();
        var own = new StoredSecrets(view, preview.stack());
        String prefix = StoredSecret.prefix(preview.source());
        for (StoredResource stored : view.resources(StoredSecret.KIND)) {
            if (preview.closed() && stored.name().startsWith(prefix)) {
                String name = stored.name().substring(prefix.length());
                if (own.find(name).isEmpty()) {
                    missing.put(name, stored);
                }
            }
        }
        return missing;
    }

    /// The names of the stored secrets that open the source's backups. They still get a value, so that the project's files can be read.
    private static Set<String> withheld(View view, ProjectPreview preview) {
        return view.services().stream()
                .map(service -> service.spec())
                .filter(spec -> spec.project().equals(preview.source()))
                .filter(spec -> spec.settings().backupVolume().isPresent())
                .flatMap(spec -> StoredSecrets.usedBy(view, spec).stream())
                .collect(Collectors.toSet());
    }

    /// @return false if none is missing
    private boolean copySecret(ProjectPreview preview) {
        Optional<Map.Entry<String, Secret>> next =
                store.read(view ->
                        Optional.ofNullable(secrets(view, preview).firstEntry())
                                .map(each ->
                                        Map.entry(
                                                each.getKey(),
                                                withheld(view, preview).contains(each.getKey())
                                                        ? Secret.of(RandomId.next())
                                                        : new StoredSecrets(view, preview.source())
                                                                .value(each.getValue()))));
        next.ifPresent(each -> {
            var _ = services.secrets().set(preview.stack(), each.getKey(), each.getValue());
        });
        return next.isPresent();
    }

    private boolean start(ProjectPreview preview, Instant now) {
        DeploymentState deployment =
                store.read(view -> view.find(DeploymentState.KIND, preview.deployment()))
                        .orElse(null);
        if (deployment != null) {
            Failure failure = deployment.failure();
            return deployment.hasEnded()
                    && change(
                            preview,
                            (_, seen) ->
                                    failure == null
                                            ? seen.ready(now)
                                            : failing(
                                                    seen,
                                                    failure.leaving(
                                                            "this was the current release of "
                                                                    + seen.source())));
        }
        SourceRelease.Plan plan = store.read(view -> new SourceRelease(view, preview).plan());
        List<String> notes =
                Stream.concat(preview.notes().stream(), plan.notes().stream())
                        .distinct()
                        .limit(ProjectPreview.MAX_NOTES)
                        .toList();
        if (!notes.equals(preview.notes())) {
            return change(preview, (_, seen) -> seen.withNotes(notes));
        }
        new DeploymentOps(store, log)
                .submit(
                        plan.request(),
                        new ChangeAuthor(preview.origin().who(), preview.origin().command()));
        return true;
    }

    private boolean remove(ProjectPreview preview) {
        Instant now = clock.instant();
        if (preview.state() == State.REMOVED) {
            return commit(
                    preview,
                    view ->
                            view.resource(ProjectPreview.KIND, preview.stack()).stream()
                                    .filter(_ -> !now.isBefore(forgottenAt(preview)))
                                    .map(PreviewRemoval::removal)
                                    .toList());
        }
        boolean dropped =
                store.read(view -> PreviewRemoval.isVacant(view, preview))
                        && dropImages.test(preview);
        return commit(
                preview,
                view -> {
                    Instant changed =
                            view.resource(ProjectPreview.KIND, preview.stack())
                                    .orElseThrow()
                                    .meta()
                                    .updatedAt();
                    Duration idle =
                            Duration.between(changed.isAfter(ledSince) ? changed : ledSince, now);
                    return new PreviewRemoval(view, preview, now, idle, dropped).next();
                });
    }

    static Instant forgottenAt(ProjectPreview removed) {
        return Objects.requireNonNull(removed.times().ended()).plus(RETENTION);
    }

    private boolean change(
            ProjectPreview preview, BiFunction<View, ProjectPreview, ProjectPreview> change) {
        return commit(preview, view -> List.of(PreviewOps.put(view, change.apply(view, preview))));
    }

    /// Decides only if the preview is still the one that was read.
    ///
    /// @return whether it is worth looking again at once
    private boolean commit(ProjectPreview seen, Function<View, List<Action>> decide) {
        Optional<List<Action>> actions =
                store.read(view ->
                        view.find(ProjectPreview.KIND, seen.stack())
                                .filter(seen::equals)
                                .map(_ -> decide.apply(view)));
        return actions.isEmpty()
                || (!actions.get().isEmpty()
                        && new Commit(log).of(actions.get().toArray(Action[]::new))
                                instanceof TxResult.Committed);
    }
}
