package belt.cluster;

import static belt.cluster.SequenceFacts.ABSENT;

import belt.cluster.SequenceAction.Command;
import belt.cluster.SequenceAction.Edit;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Decides whether an entry of {@link ComposeDifference} explains a differing fact, given what has happened in the sequence so far.
final class SequenceAllowances {
    private record MountedFile(String service, String path) {}

    private final Set<MountedFile> undeployedEdits = new HashSet<>();
    private final Set<String> switchedData = new HashSet<>();

    /// The services that have received edited files since the last comparison.
    private final Set<String> restartable = new HashSet<>();

    /// Those among them that have received an edited secret.
    private final Set<String> replaceable = new HashSet<>();

    /// The keys of files in containers that only belt has replaced.
    private final Set<String> discardedFiles = new HashSet<>();

    /// Files in anonymous volumes that no `-v` has deleted.
    private final Map<String, String> anonymousFiles = new HashMap<>();

    private final Set<String> deletedPaths = new HashSet<>();
    private boolean secondCheckoutUsed;

    /// The services with a writable bind mount that have not been deployed since the checkout changed.
    private final Set<String> fromOtherCheckout = new HashSet<>();

    void edited(Edit edit) {
        edit.readers()
                .forEach(service ->
                        undeployedEdits.add(new MountedFile(service, edit.pathInContainer())));
        // Every checkout must remove a read-only file that was deleted in Git.
        if (edit.text().isEmpty() && !edit.path().startsWith("conf/")) {
            deletedPaths.add(edit.pathInContainer());
        }
    }

    void switchedCheckout(Set<String> services) {
        fromOtherCheckout.addAll(services);
        secondCheckoutUsed = true;
    }

    void switchedData(Set<String> services) {
        switchedData.addAll(services);
    }

    boolean mayNeedConsent(Command command) {
        return command.deletesVolumes()
                || !Collections.disjoint(switchedData, command.deployed())
                || (command.subcommand().equals("run")
                        && !Collections.disjoint(switchedData, command.arguments()));
    }

    /// @param elsewhere the container paths of files whose latest version is only in the other checkout
    void deployed(Set<String> services, Set<String> elsewhere) {
        switchedData.removeAll(services);
        services.stream().filter(fromOtherCheckout::contains).forEach(restartable::add);
        fromOtherCheckout.removeAll(services);
        for (MountedFile file : Set.copyOf(undeployedEdits)) {
            if (services.contains(file.service()) && !elsewhere.contains(file.path())) {
                undeployedEdits.remove(file);
                restartable.add(file.service());
                if (file.path().startsWith("/run/secrets/")) {
                    replaceable.add(file.service());
                }
            }
        }
    }

    void removedWithVolumes(String container) {
        anonymousFiles.keySet().removeIf(key -> key.startsWith(container + " "));
    }

    Optional<ComposeDifference> findReason(String key, SequenceFacts compose, SequenceFacts belt) {
        String service = key.split("#", 2)[0];
        String path = key.replaceFirst("^\\S+ file ", "");
        if ((key.endsWith(" container") && isReplaced(key, belt))
                || (restartable.contains(service)
                        && compose.value(key).equals("kept")
                        && belt.value(key).equals("restarted after a stop"))
                || undeployedEdits.contains(new MountedFile(service, path))
                || (path.startsWith("/layer/")
                        && belt.value(key).equals(ABSENT)
                        && (isReplaced(key, belt) || discardedFiles.contains(key)))) {
            return Optional.of(ComposeDifference.LOCAL_EDITS);
        }
        if (!compose.value(key).equals(ABSENT)) {
            return Optional.empty();
        }
        if (secondCheckoutUsed && deletedPaths.contains(path)) {
            return Optional.of(ComposeDifference.CHECKOUTS);
        }
        return belt.value(key).equals(anonymousFiles.get(key))
                ? Optional.of(ComposeDifference.RETAINED_DATA)
                : Optional.empty();
    }

    /// Ends a successful comparison.
    void accept(SequenceFacts compose, SequenceFacts belt) {
        compose.values()
                .forEach((key, value) -> {
                    if (key.contains(" file /layer/") && isReplaced(key, belt)) {
                        discardedFiles.add(key);
                    } else if (key.contains(" file /mnt/anonymous/")) {
                        anonymousFiles.put(key, value);
                    }
                });
        restartable.clear();
        replaceable.clear();
    }

    private boolean isReplaced(String key, SequenceFacts belt) {
        return replaceable.contains(key.split("#", 2)[0])
                && belt.value(key.split(" ", 2)[0] + " container").equals("new");
    }
}
