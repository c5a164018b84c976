package belt.model;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Builds a {@link ContainerSpec}. Not thread-safe.
public final class ContainerSpecBuilder {
    private String image = "";
    private Map<String, String> labels = Map.of();
    private List<String> command = List.of();
    private List<String> args = List.of();
    private String hostname = "";
    private List<String> env = List.of();
    private String dir = "";
    private String user = "";
    private List<String> groups = List.of();
    private boolean tty;
    private boolean openStdin;
    private boolean readOnly;
    private String stopSignal = "";
    private @Nullable Duration stopGracePeriod;
    private @Nullable Boolean init;
    private List<String> hosts = List.of();
    private List<Mount> mounts = List.of();
    private List<ProjectMount> projectMounts = List.of();
    private List<FileReference> secrets = List.of();
    private List<FileReference> configs = List.of();
    private @Nullable Healthcheck healthcheck;
    private ContainerSpec.Dns dns = ContainerSpec.Dns.NONE;
    private Map<String, String> sysctls = Map.of();
    private List<String> capabilityAdd = List.of();
    private List<String> capabilityDrop = List.of();
    private List<String> ulimits = List.of();
    private String isolation = "";
    private long oomScoreAdj;
    private Privileges privileges = Privileges.NONE;
    private String domainname = "";
    private boolean privileged;
    private String pidMode = "";
    private String ipcMode = "";
    private List<Device> devices = List.of();
    private List<DeviceRequest> deviceRequests = List.of();
    private String ociRuntime = "";
    private Map<String, String> selinuxRelabel = Map.of();
    private List<PrivatePort> privatePorts = List.of();
    private List<String> taskOptions = List.of();
    private List<String> imageVolumes = List.of();
    private boolean inheritedPorts;
    private String networkService = "";

    ContainerSpecBuilder() {}

    ContainerSpecBuilder(ContainerSpec from) {
        image = from.image();
        labels = from.labels();
        command = from.command();
        args = from.args();
        hostname = from.hostname();
        env = from.env();
        dir = from.dir();
        user = from.user();
        groups = from.groups();
        tty = from.tty();
        openStdin = from.openStdin();
        readOnly = from.readOnly();
        stopSignal = from.stopSignal();
        stopGracePeriod = from.stopGracePeriod();
        init = from.init();
        hosts = from.hosts();
        mounts = from.mounts();
        projectMounts = from.projectMounts();
        secrets = from.secrets();
        configs = from.configs();
        healthcheck = from.healthcheck();
        dns = from.dns();
        sysctls = from.sysctls();
        capabilityAdd = from.capabilityAdd();
        capabilityDrop = from.capabilityDrop();
        ulimits = from.ulimits();
        isolation = from.isolation();
        oomScoreAdj = from.oomScoreAdj();
        privileges = from.privileges();
        domainname = from.domainname();
        privileged = from.privileged();
        pidMode = from.pidMode();
        ipcMode = from.ipcMode();
        devices = from.devices();
        deviceRequests = from.deviceRequests();
        ociRuntime = from.ociRuntime();
        selinuxRelabel = from.selinuxRelabel();
        privatePorts = from.privatePorts();
        taskOptions = from.taskOptions();
        imageVolumes = from.imageVolumes();
        inheritedPorts = from.inheritedPorts();
        networkService = from.networkService();
    }

    public ContainerSpecBuilder image(String value) {
        image = value;
        return this;
    }

    public ContainerSpecBuilder labels(Map<String, String> value) {
        labels = value;
        return this;
    }

    public ContainerSpecBuilder command(List<String> value) {
        command = value;
        return this;
    }

    public ContainerSpecBuilder args(List<String> value) {
        args = value;
        return this;
    }

    public ContainerSpecBuilder hostname(String value) {
        hostname = value;
        return this;
    }

    public ContainerSpecBuilder env(List<String> value) {
        env = value;
        return this;
    }

    public ContainerSpecBuilder dir(String value) {
        dir = value;
        return this;
    }

    public ContainerSpecBuilder user(String value) {
        user = value;
        return this;
    }

    public ContainerSpecBuilder groups(List<String> value) {
        groups = value;
        return this;
    }

    public ContainerSpecBuilder tty(boolean value) {
        tty = value;
        return this;
    }

    public ContainerSpecBuilder openStdin(boolean value) {
        openStdin = value;
        return this;
    }

    public ContainerSpecBuilder readOnly(boolean value) {
        readOnly = value;
        return this;
    }

    public ContainerSpecBuilder stopSignal(String value) {
        stopSignal = value;
        return this;
    }

    public ContainerSpecBuilder stopGracePeriod(@Nullable Duration value) {
        stopGracePeriod = value;
        return this;
    }

    public ContainerSpecBuilder init(@Nullable Boolean value) {
        init = value;
        return this;
    }

    public ContainerSpecBuilder hosts(List<String> value) {
        hosts = value;
        return this;
    }

    public ContainerSpecBuilder mounts(List<Mount> value) {
        mounts = value;
        return this;
    }

    public ContainerSpecBuilder projectMounts(List<ProjectMount> value) {
        projectMounts = value;
        return this;
    }

    public ContainerSpecBuilder secrets(List<FileReference> value) {
        secrets = value;
        return this;
    }

    public ContainerSpecBuilder configs(List<FileReference> value) {
        configs = value;
        return this;
    }

    public ContainerSpecBuilder healthcheck(@Nullable Healthcheck value) {
        healthcheck = value;
        return this;
    }

    public ContainerSpecBuilder dns(ContainerSpec.Dns value) {
        dns = value;
        return this;
    }

    public ContainerSpecBuilder sysctls(Map<String, String> value) {
        sysctls = value;
        return this;
    }

    public ContainerSpecBuilder capabilityAdd(List<String> value) {
        capabilityAdd = value;
        return this;
    }

    public ContainerSpecBuilder capabilityDrop(List<String> value) {
        capabilityDrop = value;
        return this;
    }

    public ContainerSpecBuilder ulimits(List<String> value) {
        ulimits = value;
        return this;
    }

    public ContainerSpecBuilder isolation(String value) {
        isolation = value;
        return this;
    }

    public ContainerSpecBuilder oomScoreAdj(long value) {
        oomScoreAdj = value;
        return this;
    }

    public ContainerSpecBuilder privileges(Privileges value) {
        privileges = value;
        return this;
    }

    public ContainerSpecBuilder domainname(String value) {
        domainname = value;
        return this;
    }

    public ContainerSpecBuilder privileged(boolean value) {
        privileged = value;
        return this;
    }

    public ContainerSpecBuilder pidMode(String value) {
        pidMode = value;
        return this;
    }

    public ContainerSpecBuilder ipcMode(String value) {
        ipcMode = value;
        return this;
    }

    public ContainerSpecBuilder devices(List<Device> value) {
        devices = value;
        return this;
    }

    public ContainerSpecBuilder deviceRequests(List<DeviceRequest> value) {
        deviceRequests = value;
        return this;
    }

    public ContainerSpecBuilder ociRuntime(String value) {
        ociRuntime = value;
        return this;
    }

    public ContainerSpecBuilder selinuxRelabel(Map<String, String> value) {
        selinuxRelabel = value;
        return this;
    }

    public ContainerSpecBuilder privatePorts(List<PrivatePort> value) {
        privatePorts = value;
        return this;
    }

    public ContainerSpecBuilder taskOptions(List<String> value) {
        taskOptions = value;
        return this;
    }

    public ContainerSpecBuilder networkService(String value) {
        networkService = value;
        return this;
    }

    public ContainerSpecBuilder imageVolumes(List<String> value) {
        imageVolumes = value;
        return this;
    }

    public ContainerSpecBuilder inheritedPorts(boolean value) {
        inheritedPorts = value;
        return this;
    }

    public ContainerSpec build() {
        return new ContainerSpec(
                image,
                labels,
                command,
                args,
                hostname,
                env,
                dir,
                user,
                groups,
                tty,
                openStdin,
                readOnly,
                stopSignal,
                stopGracePeriod,
                init,
                hosts,
                mounts,
                secrets,
                configs,
                healthcheck,
                dns,
                sysctls,
                capabilityAdd,
                capabilityDrop,
                ulimits,
                isolation,
                oomScoreAdj,
                privileges,
                domainname,
                privileged,
                pidMode,
                ipcMode,
                devices,
                deviceRequests,
                ociRuntime,
                selinuxRelabel,
                projectMounts,
                privatePorts,
                taskOptions,
                imageVolumes,
                inheritedPorts,
                networkService);
    }
}
