package belt.model;

import java.util.ArrayList;
import java.util.List;

/// The settings that weaken a container's isolation from its node, named as in a compose file.
public final class HostAccess {
    /// The label of containers that have {@link #restricted} settings. Its value lists them.
    public static final String LABEL = "belt.host-access";

    private HostAccess() {}

    /// The settings that require the admin role.
    public static List<String> restricted(ContainerSpec spec) {
        var settings = new ArrayList<String>();
        if (spec.privileged()) {
            settings.add("privileged");
        }
        if (!spec.pidMode().isEmpty()) {
            settings.add("pid: " + spec.pidMode());
        }
        if (spec.ipcMode().equals("host")) {
            settings.add("ipc: host");
        }
        spec.devices().forEach(device -> settings.add("device " + device.source()));
        if (!spec.deviceRequests().isEmpty()) {
            settings.add("gpus");
        }
        if (!spec.ociRuntime().isEmpty() && !spec.ociRuntime().equals("runc")) {
            settings.add("runtime: " + spec.ociRuntime());
        }
        return settings;
    }

    /// The restricted settings, and the security options that turn off a confinement.
    public static List<String> all(ContainerSpec spec) {
        var settings = new ArrayList<>(restricted(spec));
        spec.privileges().securityOptions().stream()
                .filter(option -> option.endsWith("=unconfined") || option.equals("label=disable"))
                .forEach(settings::add);
        return settings;
    }
}
