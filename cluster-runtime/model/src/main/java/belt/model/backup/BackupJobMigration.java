package belt.model.backup;

import belt.model.ServiceSpec;
import belt.model.setting.BackupSettings;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Converts the backup jobs of belt 0.2.0, whose settings are the arguments of a shell script. The leader stores the result. Clients and
/// nodes also convert what they receive, because a leader of 0.4.0 does not. The saved releases of a stack are converted when they are decoded.
public final class BackupJobMigration {
    private BackupJobMigration() {}

    /// @return the same spec unless it is such a job
    public static ServiceSpec apply(ServiceSpec spec) {
        String volume = spec.settings().backupVolume().filter(_ -> spec.exec()).orElse(null);
        if (volume == null) {
            return spec;
        }
        List<String> words =
                Stream.concat(spec.container().command().stream(), spec.container().args().stream())
                        .toList();
        return findInScriptArguments(volume, words)
                .map(settings ->
                        withSettings(spec, settings)
                                .changeContainer(container ->
                                        container.command(BackupSettings.COMMAND).args(List.of())))
                .orElse(spec);
    }

    private static ServiceSpec withSettings(ServiceSpec spec, BackupSettings settings) {
        var labels = new HashMap<>(spec.labels());
        spec.backup().ifPresent(outdated -> labels.keySet().removeAll(outdated.labels().keySet()));
        labels.putAll(settings.labels());
        return spec.withLabels(labels);
    }

    /// 0.2.0 writes `sh -c SCRIPT backup VOLUME REPOSITORY KEEP SERVICE BEFORE`, and does not update the labels of later versions.
    private static Optional<BackupSettings> findInScriptArguments(
            String volume, List<String> command) {
        return command.size() == 9
                        && command.get(3).equals("backup")
                        && command.get(6).matches("[0-9]{1,18}")
                ? Optional.of(
                        new BackupSettings(
                                volume,
                                command.get(5),
                                Long.parseLong(command.get(6)),
                                command.get(7),
                                command.get(8),
                                BackupSettings.DEFAULT_BEFORE_TIMEOUT,
                                // Such a job relies on its dump, not on a pause.
                                command.get(8).isEmpty()
                                        ? BackupSettings.DEFAULT_MAX_PAUSE
                                        : Duration.ZERO,
                                BackupSettings.DEFAULT_TIMEOUT))
                : Optional.empty();
    }
}
