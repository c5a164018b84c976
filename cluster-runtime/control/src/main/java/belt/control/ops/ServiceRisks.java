package belt.control.ops;

import belt.model.DataChange;
import belt.model.Dialect;
import belt.model.LocalVolume;
import belt.model.Service;
import belt.model.ServiceSpec;
import belt.model.exposure.Entrances;
import belt.model.preview.Finding;
import belt.model.preview.Finding.Kind;
import belt.store.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What the change of one service puts at risk. Previews and writes both ask here.
public final class ServiceRisks {
    private ServiceRisks() {}

    /// @param current null if the service is created
    /// @param wanted null if it is removed
    /// @param reverts whether it returns to an earlier state, whose ports and passwords the operator may not have in mind
    public static List<Finding> of(
            View view,
            @Nullable ServiceSpec current,
            @Nullable ServiceSpec wanted,
            boolean reverts) {
        var findings = new ArrayList<Finding>();
        if (current != null && wanted != null) {
            findDataChange(view, current, wanted).ifPresent(findings::add);
            List<String> ports =
                    reverts ? Entrances.publicAgain(current, wanted).toList() : List.of();
            if (!ports.isEmpty()) {
                findings.add(
                        new Finding(
                                Kind.REOPENING,
                                "the rollback makes "
                                        + String.join(", ", ports)
                                        + " public again"));
            }
        }
        if (Stream.concat(Stream.ofNullable(current), Stream.ofNullable(wanted))
                .anyMatch(Entrances::concerns)) {
            findEntrances(view, current, wanted, reverts).ifPresent(findings::add);
        }
        return findings;
    }

    /// As in Docker, a service outside a Compose project gets other volumes without a question.
    private static Optional<Finding> findDataChange(
            View view, ServiceSpec current, ServiceSpec wanted) {
        Kind kind = current.dialect() == Dialect.COMPOSE ? Kind.DATA_LOSS : Kind.WARNING;
        return DataChange.between(current, wanted).stream()
                .filter(change ->
                        !change.before().local() || hasData(view, change.before().source()))
                .map(DataChange::text)
                .reduce((first, second) -> first + "; " + second)
                .map(text -> new Finding(kind, text));
    }

    /// Reports lag behind containers, so a claimed volume always counts.
    private static boolean hasData(View view, String volume) {
        return view.claim(volume).isPresent()
                || view.copies(volume).values().stream().anyMatch(LocalVolume::hasCurrentData);
    }

    private static Optional<Finding> findEntrances(
            View view,
            @Nullable ServiceSpec current,
            @Nullable ServiceSpec wanted,
            boolean reverts) {
        var entrances =
                Entrances.of(
                        view.services().stream()
                                .map(Service::spec)
                                .filter(Entrances::concerns)
                                .toList(),
                        wanted == null ? List.of() : List.of(wanted),
                        current == null ? List.of() : List.of(current.name()));
        List<String> opened = entrances.opened();
        List<String> all = reverts ? entrances.reopened() : opened;
        String verb = reverts ? "the rollback can give" : "this gives";
        return all.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Finding(
                                opened.isEmpty() ? Kind.REOPENING : Kind.ENTRANCE,
                                verb + " more clients access to " + String.join(", ", all)));
    }
}
