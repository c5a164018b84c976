package belt.control.ops;

import belt.control.problem.ControlProblem;
import belt.core.BeltException;
import belt.model.FileKind;
import belt.model.FileReference;
import belt.model.ServiceSpec;
import belt.store.SystemState;
import belt.store.View;
import java.util.List;

/// The secrets and configs that a service refers to: they must exist when its spec is stored.
final class FileReferences {
    private FileReferences() {}

    /// @throws belt.core.BeltException.InvalidInput with Swarm's text and the names of those that do not exist
    static void check(View view, ServiceSpec spec) {
        check(view, FileKind.SECRET, spec.task().container().secrets());
        check(view, FileKind.CONFIG, spec.task().container().configs());
        for (FileReference secret : spec.task().container().secrets()) {
            if (SystemState.findFile(view, secret.id())
                    .filter(file -> !SystemState.mayMount(spec, file))
                    .isPresent()) {
                throw new BeltException.InvalidInput(
                        ControlProblem.INVALID_SPEC,
                        "service "
                                + spec.name()
                                + " cannot mount the secret "
                                + secret.name()
                                + ": it is reserved for belt");
            }
        }
    }

    private static void check(View view, FileKind kind, List<FileReference> references) {
        List<String> missing =
                references.stream()
                        .filter(each ->
                                SystemState.findFile(view, each.id())
                                        .filter(file ->
                                                file.kind() == kind
                                                        && file.name().equals(each.name()))
                                        .isEmpty())
                        .map(FileReference::name)
                        .toList();
        if (!missing.isEmpty()) {
            throw SwarmTexts.filesNotFound(kind, missing);
        }
    }

    /// Those that a spec refers to.
    static List<String> ids(ServiceSpec spec) {
        return spec.task().container().files().map(FileReference::id).toList();
    }
}
