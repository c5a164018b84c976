package belt.store;

import belt.model.Meta;
import belt.model.StoredFile;
import belt.model.StoredResource;
import belt.model.state.SecretForm;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// The rules of secrets and configs, applied identically on every manager.
final class StoredFiles {
    private final Tables tables;

    StoredFiles(Tables tables) {
        this.tables = tables;
    }

    /// Why a file cannot have its name; empty if it can.
    Optional<String> nameTaken(StoredFile file) {
        return tables.fileByName(file.kind(), file.name())
                .filter(other -> !other.id().equals(file.id()))
                .map(_ -> file.kind() + " " + file.name() + " exists");
    }

    /// Why a file cannot be removed; empty if nothing uses it.
    Optional<String> inUse(String id) {
        return tables.usersOf(id).isEmpty()
                ? Optional.empty()
                : Optional.of(id + " is in use by a service");
    }

    /// Which of the files does not exist; empty if all do.
    Optional<String> missing(List<String> ids) {
        return ids.stream()
                .filter(id -> SystemState.findFile(tables, id).isEmpty())
                .findFirst()
                .map(id -> "there is no secret or config " + id);
    }

    /// Rejects a secret with the name or labels of belt's own state, unless the log is from before the migration.
    Optional<String> alreadyMigrated(StoredFile file) {
        return SystemState.isMigrated(tables) && SecretForm.find(file).isPresent()
                ? Optional.of(file.name() + " is a resource now")
                : Optional.empty();
    }

    /// Rejects a migration that would lose a write to one of its secrets.
    Optional<String> changedSince(List<Action.MigratedSecret> secrets) {
        Map<String, Long> stored =
                tables.files().stream()
                        .filter(file -> SecretForm.find(file).isPresent())
                        .collect(Collectors.toMap(StoredFile::id, each -> each.meta().version()));
        var seen = new HashMap<String, Long>();
        secrets.forEach(each -> seen.put(each.id(), each.version()));
        return stored.equals(seen)
                ? Optional.empty()
                : Optional.of("secrets changed during the migration");
    }

    /// Watchers are not notified: through {@link SystemState} the object looks the same before and after.
    void migrate(Action.MigratedSecret secret) {
        tables.file(secret.id())
                .ifPresent(file -> {
                    tables.removeFile(file.id());
                    tables.resources()
                            .load(
                                    new StoredResource(
                                            secret.kind(),
                                            secret.name(),
                                            file.meta(),
                                            secret.payload(),
                                            file.id(),
                                            file.sealed()));
                });
    }

    void put(StoredFile file, Instant at, List<Change> changes) {
        StoredFile before = tables.file(file.id()).orElse(null);
        Meta meta = before == null ? Meta.NEW : before.meta();
        StoredFile after = file.withMeta(meta.next(tables.version, at));
        tables.put(after);
        changes.add(new Change.OfFile(before, after));
    }

    void remove(String id, List<Change> changes) {
        tables.file(id)
                .ifPresent(file -> {
                    tables.removeFile(id);
                    changes.add(new Change.OfFile(file, null));
                });
    }
}
