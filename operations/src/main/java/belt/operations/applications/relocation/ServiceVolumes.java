package belt.operations.applications.relocation;

import belt.client.JsonObject;
import belt.client.ServiceDocument;
import belt.client.ServiceField;
import belt.core.ClaimLabel;
import belt.model.scale.Autoscale;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// The named volumes in a service's spec. A name that this class returns may contain the template `{{.Task.Slot}}`.
public record ServiceVolumes(JsonObject spec) {
    /// A mount of a named volume.
    ///
    /// @param plain whether the volume has the default driver and no options, so that its data is in the engine's directory
    public record Mount(String volume, String target, boolean writable, boolean plain) {}

    public static boolean isPerSlot(String name) {
        return name.contains("{{");
    }

    /// Whether a name refers to this volume in any slot.
    public static boolean matches(String name, String volume) {
        return name.equals(volume) || ClaimLabel.matches(name, "", volume);
    }

    public String service() {
        return spec.text("Name");
    }

    /// Claims do not apply to global services.
    public boolean isGlobal() {
        return spec.has("Mode", "Global") || spec.has("Mode", "GlobalJob");
    }

    public boolean isJob() {
        return new ServiceDocument(spec).job();
    }

    /// The largest number of tasks that run at the same time.
    public long maxTasks() {
        var document = new ServiceDocument(spec);
        return isJob()
                ? Math.max(1, spec.number("Mode", "ReplicatedJob", "MaxConcurrent"))
                : document.autoscale()
                        .map(Autoscale::max)
                        .orElse(
                                spec.has("Mode", "Replicated", "Replicas")
                                        ? document.replicas()
                                        : 1);
    }

    /// The mounts of volumes whose names can be claimed.
    public List<Mount> mounts() {
        return spec.objects(ServiceField.MOUNTS.path()).stream()
                .filter(mount -> mount.text("Type").equals("volume"))
                .filter(mount -> ClaimLabel.isClaimable(mount.text("Source")))
                .map(this::mount)
                .toList();
    }

    private Mount mount(JsonObject mount) {
        JsonObject driver = mount.object("VolumeOptions", "DriverConfig");
        return new Mount(
                ClaimLabel.forService(mount.text("Source"), service()),
                mount.text("Target"),
                !mount.flag("ReadOnly"),
                Set.of("", "local").contains(driver.text("Name"))
                        && driver.textMap("Options").isEmpty());
    }

    public boolean mounts(String volume) {
        return mounts().stream().anyMatch(mount -> matches(mount.volume(), volume));
    }

    /// The volumes that the service's label claims.
    public List<String> listed() {
        return isGlobal() ? List.of() : names(ClaimLabel.written(spec.textMap("Labels")));
    }

    public boolean lists(String volume) {
        return contains(listed(), volume);
    }

    public boolean listsByDefault(String volume) {
        return lists(volume)
                && contains(names(ClaimLabel.byDefault(spec.textMap("Labels"))), volume);
    }

    public boolean allowsOverlap(String volume) {
        return contains(names(ClaimLabel.overlapping(spec.textMap("Labels"))), volume);
    }

    /// The volumes whose stored claims bind the service's tasks.
    public List<String> used() {
        return isGlobal()
                ? List.of()
                : Stream.concat(listed().stream(), mounts().stream().map(Mount::volume))
                        .distinct()
                        .toList();
    }

    public boolean uses(String volume) {
        return contains(used(), volume);
    }

    /// Like {@link #uses}, but without the volumes of slots that were scaled away.
    public boolean needs(String volume) {
        return uses(volume)
                && LongStream.rangeClosed(isJob() ? 0 : 1, Math.max(1, maxTasks()))
                        .anyMatch(slot -> usedIn(slot).contains(volume));
    }

    /// The volumes of the task in a slot.
    public List<String> usedIn(long slot) {
        return used().stream().map(name -> ClaimLabel.filled(name, "", slot)).toList();
    }

    private List<String> names(List<String> written) {
        return written.stream().map(name -> ClaimLabel.forService(name, service())).toList();
    }

    private static boolean contains(List<String> names, String volume) {
        return names.stream().anyMatch(name -> matches(name, volume));
    }
}
