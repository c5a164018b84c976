package belt.control.secret;

import belt.core.Bytes;
import belt.core.RandomId;
import belt.core.Secret;
import belt.core.StackLabel;
import belt.model.Cluster;
import belt.model.FileKind;
import belt.model.Service;
import belt.model.ServiceSpec;
import belt.model.StoredResource;
import belt.model.backup.RepositoryRequest;
import belt.model.state.StoredSecret;
import belt.model.state.ValueHistory;
import belt.pki.storage.DataKey;
import belt.store.Action;
import belt.store.View;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The actions that note a new value in its {@link ValueHistory}. They belong in the transaction that stores the value, whose expected version
/// protects them too.
public record ValueHistories(View view) {
    /// Histories outlast their services and secrets, so that a stale checkout is recognized after `compose down`.
    private static final int MAX_ORPHANS = 1_000;

    /// Marks the services of the cluster file.
    private static final String DECLARED = "belt.yaml.hash";

    private static final SecureRandom RANDOM = new SecureRandom();

    /// Empty unless files define the service.
    static Optional<ValueHistory> find(ServiceSpec spec) {
        Map<String, String> labels = spec.labels();
        return (labels.containsKey(StackLabel.NAME) || labels.containsKey(DECLARED))
                        && !labels.containsKey(ServiceSpec.ONE_OFF_LABEL)
                        && !RepositoryRequest.isJob(spec)
                ? Optional.of(new ValueHistory(spec.project(), spec.name(), true))
                : Optional.empty();
    }

    Optional<Bytes> findContent(String secret) {
        return view.fileByName(FileKind.SECRET, secret)
                .map(file -> StoredSecrets.key(view).open(file.sealed(), file.id()));
    }

    /// With the current values of the stored secrets in place of their references.
    Credentials.Values resolved(ServiceSpec spec) {
        var secrets = new StoredSecrets(view, spec.project());
        return Credentials.of(
                spec,
                this::findContent,
                name -> secrets.find(name).map(each -> secrets.value(each).reveal()).orElse(""));
    }

    /// A cluster gets its data key with its first secret or deployment, and notes nothing before.
    public List<Action> noting(Service service) {
        ServiceSpec after = service.spec();
        ServiceSpec before = view.service(service.id()).map(Service::spec).orElse(null);
        Cluster cluster = view.cluster();
        ValueHistory history = find(after).orElse(null);
        if (history == null
                || cluster == null
                || cluster.dataKey().reveal().isEmpty()
                || (before != null && before.container().equals(after.container()))) {
            return List.of();
        }

        List<Credentials.Values> specs =
                Stream.concat(Stream.ofNullable(before), Stream.of(after))
                        .map(this::resolved)
                        .toList();
        List<String> subjects =
                specs.stream().flatMap(each -> each.credentials().stream()).distinct().toList();
        if (subjects.isEmpty()) {
            return List.of();
        }
        Fingerprints known = Fingerprints.read(view, history);
        Fingerprints next = known;
        for (String subject : subjects) {
            for (Credentials.Values values : specs) {
                next = next.with(subject, values.all().getOrDefault(subject, ""));
            }
        }
        return next.equals(known) ? List.of() : storing(history, next, StoredSecrets.key(view));
    }

    /// @param key the cluster's, which the same transaction may store
    public List<Action> noting(StoredSecret secret, Secret value, DataKey key) {
        var history = new ValueHistory(secret.project(), secret.name(), false);
        String text = value.reveal();
        String password = Credentials.essence(text);
        return storing(
                history,
                Fingerprints.read(view, history)
                        .with(Credentials.variable(secret.name()), text)
                        .with("password", password.equals(text) ? "" : password),
                key);
    }

    private List<Action> storing(ValueHistory history, Fingerprints content, DataKey key) {
        Optional<StoredResource> stored = view.resource(ValueHistory.KIND, history.resourceName());
        String id = stored.map(StoredResource::secretId).orElseGet(RandomId::next);
        var actions = new ArrayList<Action>();
        if (stored.isEmpty() && view.resources(ValueHistory.KIND).size() > MAX_ORPHANS) {
            view.resources(ValueHistory.KIND).stream()
                    .filter(each -> isOrphan(ValueHistory.KIND.decode(each)))
                    .sorted(Comparator.comparingLong(each -> -each.meta().version()))
                    .skip(MAX_ORPHANS)
                    .forEach(each -> actions.add(removal(each)));
        }
        actions.add(
                new Action.PutResource(
                        ValueHistory.KIND
                                .encode(history.resourceName(), history)
                                .withSecret(id, key.seal(content.encode(), id, RANDOM)),
                        Action.ANY_VERSION));
        return actions;
    }

    private boolean isOrphan(ValueHistory history) {
        return history.ofService()
                ? view.serviceByName(history.owner()).isEmpty()
                : new StoredSecrets(view, history.project()).find(history.owner()).isEmpty();
    }

    Stream<ValueHistory> ofServices(String project) {
        String prefix = new ValueHistory(project, "", true).resourceName();
        return view.resources(ValueHistory.KIND).stream()
                .filter(each -> each.name().startsWith(prefix))
                .map(ValueHistory.KIND::decode);
    }

    /// For a project that is removed for good. Its stored secrets stay, with their histories.
    public List<Action> forgetting(String project) {
        return ofServices(project)
                .flatMap(each -> view.resource(ValueHistory.KIND, each.resourceName()).stream())
                .map(ValueHistories::removal)
                .toList();
    }

    private static Action removal(StoredResource stored) {
        return new Action.RemoveResource(stored.kind(), stored.name(), Action.ANY_VERSION);
    }
}
