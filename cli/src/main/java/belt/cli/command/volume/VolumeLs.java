package belt.cli.command.volume;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.Spec;
import belt.cli.output.View;
import belt.cli.term.Tint;
import belt.client.ClusterClient;
import belt.operations.volume.BackupHealth;
import belt.operations.volume.ClaimedVolume;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// `belt volume ls`.
final class VolumeLs implements Command {
    @Override
    public Spec spec() {
        return Spec.of(Spec.Group.SERVICES, "volume ls", "List the claimed volumes and their nodes")
                .example("belt volume ls", "where the data is, and which services stay with it")
                .note(
                        "A compose file claims a volume with x-belt: {claim: true}. All volumes of one node: belt --host NODE docker volume ls.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        ClusterClient manager = call.apis().manager().client();
        List<ClaimedVolume> volumes = ClaimedVolume.list(manager);
        Map<String, BackupHealth> backups =
                BackupHealth.of(manager, volumes, call.io().clock().instant());
        call.out().list(view(backups), volumes);
        backups.values().stream()
                .filter(each -> !each.problem().isEmpty())
                .forEach(
                        each -> call.out().warn(each.problem() + " (belt why " + each.job() + ")"));
        return Exit.DONE;
    }

    private static View<ClaimedVolume> view(Map<String, BackupHealth> backups) {
        Function<ClaimedVolume, Optional<BackupHealth>> backup =
                each -> Optional.ofNullable(backups.get(each.name()));
        return View.<ClaimedVolume>of("volume", ClaimedVolume::name)
                .column("NAME", ClaimedVolume::name)
                .column("NODE", each -> each.claim().hostname())
                .column("STATE", ClaimedVolume::state)
                .tinted(each -> each.reachable() ? Tint.GOOD : Tint.BAD)
                .column("SERVICES", each -> String.join(", ", each.serviceNames()))
                .column(
                        "LAST BACKUP",
                        each -> backup.apply(each).map(BackupHealth::text).orElse(""))
                .data(each -> {
                    var data = new LinkedHashMap<String, Object>();
                    data.put("name", each.name());
                    data.put("node", each.claim().hostname());
                    data.put("state", each.state());
                    data.put("services", each.serviceNames());
                    backup.apply(each).ifPresent(health -> data.put("backup", health.data()));
                    return data;
                });
    }
}
