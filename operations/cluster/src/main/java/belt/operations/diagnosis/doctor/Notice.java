package belt.operations.diagnosis.doctor;

import belt.core.ShellWords;
import belt.model.ServiceSpec;
import belt.model.exposure.Entrances;
import belt.operations.data.volume.StoredData;
import java.util.List;
import java.util.stream.Stream;

/// A risk that `belt doctor` lists without failing, because the operator may have chosen it.
///
/// @param kind `local backup` or `exposed`
/// @param node empty if it concerns no single node
public record Notice(String kind, String node, String text, String command) {
    static List<Notice> of(List<StoredData> data, List<ServiceSpec> services) {
        return Stream.concat(
                        data.stream()
                                .filter(StoredData::hasOnlyLocalBackup)
                                .map(Notice::localBackup),
                        Entrances.existing(services).stream()
                                .map(each ->
                                        new Notice("exposed", "", each.text(), each.command())))
                .toList();
    }

    private static Notice localBackup(StoredData data) {
        return new Notice(
                "local backup",
                data.node(),
                "%s would be lost with %s; set a repository outside the node in the Compose file"
                        .formatted(data.describe(), data.node()),
                "belt up && belt volume backup " + ShellWords.quote(data.name()));
    }
}
