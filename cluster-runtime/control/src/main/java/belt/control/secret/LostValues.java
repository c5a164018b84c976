package belt.control.secret;

import belt.core.Bytes;
import belt.core.Secret;
import belt.model.ContainerSpec;
import belt.model.FileKind;
import belt.model.Healthcheck;
import belt.model.SecretReferences;
import belt.model.Service;
import belt.model.ServiceSpec;
import belt.model.deploy.request.DeploymentStep;
import belt.model.preview.Background;
import belt.model.preview.Finding;
import belt.model.preview.Proposal;
import belt.model.preview.ServiceChanges;
import belt.model.setting.BackupSettings;
import belt.model.state.StackReleases;
import belt.model.state.ValueHistory;
import belt.store.View;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Finds the values that a proposal would empty, or take back to one that was replaced. A stale `.env`, a pipeline that lacks a variable and a
/// rollback all do that without anybody having asked for it. Used once.
public final class LostValues {
    private static final String EMPTY = " would become empty";
    private static final String RETURNS = " would return to a value that was replaced";

    private final View view;
    private final Background background;
    private final boolean reverts;
    private final ValueHistories histories;

    /// The contents of the secrets that the proposal creates, by name.
    private final Map<String, Bytes> created = new HashMap<>();

    private final Set<String> losses = new LinkedHashSet<>();
    private final Set<String> lockedBackups = new LinkedHashSet<>();

    private LostValues(View view, ServiceChanges changes) {
        this.view = view;
        this.background = changes.background();
        this.reverts = changes.reverts();
        this.histories = new ValueHistories(view);
    }

    /// @param view before the proposal
    public static List<Finding> of(View view, Proposal proposal, ServiceChanges changes) {
        var found = new LostValues(view, changes);
        for (Proposal.Step step : proposal.steps()) {
            if (step instanceof Proposal.Step.Deploy deploy) {
                deploy.steps().forEach(each -> found.add(deploy.stack(), each));
            }
        }
        changes.stored().forEach(found::add);
        return Stream.concat(
                        finding(Finding.Kind.LOST_VALUE, found.losses),
                        finding(Finding.Kind.DATA_LOSS, found.lockedBackups))
                .toList();
    }

    private static Stream<Finding> finding(Finding.Kind kind, Set<String> subjects) {
        List<String> all = List.copyOf(subjects);
        return all.isEmpty()
                ? Stream.empty()
                : Stream.of(new Finding(kind, Finding.named(all), all, "", ""));
    }

    private void add(String project, DeploymentStep step) {
        switch (step) {
            case DeploymentStep.CreateFile(var file) when file.kind() == FileKind.SECRET ->
                    created.put(file.name(), file.content());
            case DeploymentStep.SetSecret(var name, var value) ->
                    add(new StoredSecrets(view, project), name, value);
            default -> {}
        }
    }

    private void add(StoredSecrets secrets, String name, Secret value) {
        Optional<Secret> current = secrets.find(name).map(secrets::value);
        if (current.equals(Optional.of(value))) {
            return;
        }
        if (isRetired(secrets.project(), name, value.reveal())) {
            losses.add("the stored secret " + name + RETURNS);
        }
        if (Credentials.essence(value.reveal()).isEmpty()
                && current.filter(old -> !Credentials.essence(old.reveal()).isEmpty())
                        .isPresent()) {
            losses.add("the password in the stored secret " + name + EMPTY);
        }
        secrets.users(name).stream()
                .map(Service::spec)
                .filter(job -> isBackupPassword(job, name))
                .forEach(job ->
                        lockedBackups.add(
                                "the backups of volume %s open only with the current value of %s, which is not kept, unless you have added the new one with restic key add"
                                        .formatted(
                                                job.settings().backupVolume().orElseThrow(),
                                                name)));
    }

    /// A container may have had the value under any name, in a URL, or in a file. That does not count while a service still has it.
    private boolean isRetired(String project, String name, String value) {
        String password = Credentials.essence(value);
        List<Fingerprints> known =
                histories.ofServices(project).map(each -> Fingerprints.read(view, each)).toList();
        return wasStored(project, name, value)
                || wasStored(project, name, password)
                || known.stream()
                        .anyMatch(each -> each.isReplaced(Credentials.variable(name), password))
                || (!Credentials.isSwitch(password)
                        && known.stream()
                                .anyMatch(
                                        each -> each.isReplaced(password) || each.isReplaced(value))
                        && !isInUse(project, password));
    }

    private boolean isInUse(String project, String value) {
        return view.services().stream()
                .map(Service::spec)
                .filter(spec -> spec.project().equals(project))
                .anyMatch(spec ->
                        Credentials.of(spec, histories::findContent).all().containsValue(value));
    }

    private boolean isBackupPassword(ServiceSpec job, String name) {
        return job.settings().backupVolume().isPresent()
                && job.container().secrets().stream()
                        .filter(file -> file.target().equals(BackupSettings.PASSWORD))
                        .flatMap(file -> view.file(file.id()).stream())
                        .anyMatch(file -> SecretReferences.inFile(file.labels()).contains(name));
    }

    private void add(ServiceSpec after) {
        ValueHistory history = ValueHistories.find(after).orElse(null);
        ServiceSpec before = findBefore(after).orElse(null);
        if (history == null || (before != null && before.container().equals(after.container()))) {
            return;
        }
        Credentials.Values values =
                Credentials.of(
                        after,
                        name ->
                                Optional.ofNullable(created.get(name))
                                        .or(() -> histories.findContent(name)));
        Credentials.Values old =
                before == null
                        ? new Credentials.Values(Map.of(), Set.of())
                        : Credentials.of(before, histories::findContent);
        // A literal that replaces a reference may be the value that is stored.
        Map<String, String> running = before == null ? Map.of() : histories.resolved(before).all();
        Fingerprints known = Fingerprints.read(view, history);
        values.all()
                .forEach((subject, value) -> {
                    if (value.equals(running.get(subject))
                            || !SecretReferences.in(value).isEmpty()) {
                        return;
                    }
                    if (value.isEmpty() && old.credentials().contains(subject)) {
                        losses.add(subject + " of " + after.name() + EMPTY);
                    } else if ((reverts && old.credentials().contains(subject))
                            || known.isReplaced(subject, value)
                            || sources(subject, old)
                                    .anyMatch(name -> wasStored(after.project(), name, value))) {
                        losses.add(subject + " of " + after.name() + RETURNS);
                    }
                });
        if (before != null) {
            addBlanks(before, after);
        }
    }

    /// `compose down` keeps the specs in a release.
    private Optional<ServiceSpec> findBefore(ServiceSpec spec) {
        return view.serviceByName(spec.name())
                .map(Service::spec)
                .or(() ->
                        view.find(StackReleases.KIND, spec.project()).stream()
                                .flatMap(StackReleases::savedSpecs)
                                .filter(saved -> saved.name().equals(spec.name()))
                                .findFirst());
    }

    /// The stored secrets that may have supplied a subject's value.
    private static Stream<String> sources(String subject, Credentials.Values old) {
        return Stream.concat(
                Stream.of(subject.substring(subject.indexOf(' ') + 1)),
                SecretReferences.in(old.all().getOrDefault(subject, "")).stream());
    }

    private boolean wasStored(String project, String name, String value) {
        return Fingerprints.read(view, new ValueHistory(project, name, false)).isReplaced(value);
    }

    /// What the files do not spell out needs consent even if it is no credential.
    private void addBlanks(ServiceSpec before, ServiceSpec after) {
        Map<String, String> variables = Credentials.variables(after);
        Credentials.variables(before)
                .forEach((name, old) -> {
                    String subject = Credentials.variable(name) + " of " + after.name();
                    String value = variables.get(name);
                    if (value == null) {
                        if (background.fromEnvFiles().contains(after.name())
                                && Credentials.isCredential(name, old)) {
                            losses.add(subject + " would no longer be set");
                        }
                    } else if (!old.isEmpty() && after.env().contains(name)) {
                        losses.add(subject + EMPTY);
                    } else {
                        addIfBlank(subject, name, List.of(old), List.of(value));
                    }
                });
        ContainerSpec old = before.container();
        ContainerSpec next = after.container();
        addIfBlank("the command of " + after.name(), "command", old.args(), next.args());
        addIfBlank(
                "the entrypoint of " + after.name(), "entrypoint", old.command(), next.command());
        addIfBlank("the health check of " + after.name(), "test", test(old), test(next));
    }

    private static List<String> test(ContainerSpec spec) {
        Healthcheck check = spec.healthcheck();
        return check == null ? List.of() : check.test();
    }

    private void addIfBlank(String subject, String key, List<String> before, List<String> after) {
        String text = String.join(" ", after);
        if (background.blanks().stream()
                .anyMatch(each ->
                        each.key().equals(key) && each.explains(String.join(" ", before), text))) {
            losses.add(
                    subject
                            + (text.isEmpty()
                                    ? EMPTY
                                    : " would lose the value of a variable that is not set"));
        }
    }
}
