package belt.templates;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The files that belt writes on a node. Each record holds everything its file depends on, so that equal records give
/// identical bytes; an unchanged file is recognised by its checksum. The paths are those of docs/design/contracts.md
/// §1.
public sealed interface NodeFile {
    /// The template's name under `belt/templates/`.
    String template();

    /// The template's variables; any other name in it is an error.
    Map<String, Object> variables();

    /// The systemd unit `beltd.service`.
    ///
    /// @param binary absolute path of `bin/beltd`
    /// @param config absolute path of `beltd.yaml`
    /// @param afterEngine whether it starts after `docker.service`
    record BeltdUnit(String binary, String config, boolean afterEngine) implements NodeFile {
        @Override
        public String template() {
            return "beltd.service";
        }

        @Override
        public Map<String, Object> variables() {
            return Map.of("binary", binary, "config", config, "afterEngine", afterEngine);
        }
    }

    /// A drop-in for the systemd scopes of containers. At shutdown, {@link BeltdUnit} stops the tasks with their own signals. Without this
    /// ordering, systemd would first send SIGTERM to all their processes.
    record ContainerScope() implements NodeFile {
        @Override
        public String template() {
            return "container-scope.conf";
        }

        @Override
        public Map<String, Object> variables() {
            return Map.of();
        }
    }

    /// `/etc/belt/supervise`, for machines where systemd is not PID 1.
    ///
    /// @param services the supervised daemons, in the order to start them
    record SuperviseScript(List<Service> services) implements NodeFile {
        public SuperviseScript {
            services = List.copyOf(services);
        }

        /// @param name lower-case letters
        /// @param command a shell command line that is run by `exec`
        /// @param finalCodes exit codes after which it is not restarted
        /// @param stopSeconds how long it may take to exit before it is killed
        public record Service(
                String name, String command, List<Integer> finalCodes, int stopSeconds) {
            public Service {
                finalCodes = List.copyOf(finalCodes);
            }

            Map<String, Object> variables() {
                return Map.of(
                        "name",
                        name,
                        "command",
                        command,
                        "finalCodes",
                        finalCodes,
                        "stopSeconds",
                        stopSeconds);
            }
        }

        @Override
        public String template() {
            return "supervise";
        }

        @Override
        public Map<String, Object> variables() {
            return Map.of("services", services.stream().map(Service::variables).toList());
        }
    }

    /// `/etc/init.d/belt-node`, by which OpenRC starts the supervisor.
    record OpenRcScript() implements NodeFile {
        @Override
        public String template() {
            return "openrc";
        }

        @Override
        public Map<String, Object> variables() {
            return Map.of();
        }
    }

    /// `/etc/yum.repos.d/docker-ce.repo`.
    ///
    /// @param folder the system's folder in Docker's package source: `rhel` or `centos`
    record DockerSource(String folder) implements NodeFile {
        @Override
        public String template() {
            return "docker-ce.repo";
        }

        @Override
        public Map<String, Object> variables() {
            return Map.of("folder", folder);
        }
    }

    /// `/etc/docker/daemon.json`. The caller merges it with an existing file.
    ///
    /// @param entries key → value as JSON text, in the order to write them
    record EngineConfig(Map<String, String> entries) implements NodeFile {
        public EngineConfig {
            entries = new LinkedHashMap<>(entries);
        }

        @Override
        public String template() {
            return "daemon.json";
        }

        @Override
        public Map<String, Object> variables() {
            return Map.of(
                    "entries",
                    entries.entrySet().stream()
                            .map(e -> Map.of("key", e.getKey(), "value", e.getValue()))
                            .toList());
        }
    }

    /// The drop-in that gives the engine's unit a proxy.
    ///
    /// @param file has the variables
    record EngineProxy(String file) implements NodeFile {
        @Override
        public String template() {
            return "belt-proxy.conf";
        }

        @Override
        public Map<String, Object> variables() {
            return Map.of("file", file);
        }
    }

    /// Keeps needrestart from restarting beltd after an upgrade of packages.
    record NeedrestartExemption() implements NodeFile {
        @Override
        public String template() {
            return "needrestart.conf";
        }

        @Override
        public Map<String, Object> variables() {
            return Map.of();
        }
    }

    /// `/etc/sysctl.d/90-belt.conf`.
    ///
    /// @param sizedFor the cluster size behind the values, for a comment in the file
    /// @param values key → value, in the order to write them
    record SysctlDropIn(String sizedFor, Map<String, String> values) implements NodeFile {
        public SysctlDropIn {
            values = new LinkedHashMap<>(values);
        }

        @Override
        public String template() {
            return "sysctl.conf";
        }

        @Override
        public Map<String, Object> variables() {
            return Map.of(
                    "sizedFor",
                    sizedFor,
                    "values",
                    values.entrySet().stream()
                            .map(e -> Map.of("key", e.getKey(), "value", e.getValue()))
                            .toList());
        }
    }

    /// `/etc/belt/beltd.yaml`.
    ///
    /// @param advertiseAddr its address for the other nodes
    /// @param site the name of its site; empty for the default site
    /// @param publicAddr its address for other sites; empty if it has none of its own
    /// @param hostname the node's name
    /// @param engineSocket the local engine's socket; empty on nodes without an engine
    /// @param labels engine labels, `key=value`
    /// @param logLevel `debug`, `info`, `warn` or `error`
    record BeltdConfig(
            String advertiseAddr,
            String site,
            String publicAddr,
            String hostname,
            String engineSocket,
            List<String> labels,
            String logLevel)
            implements NodeFile {
        public BeltdConfig {
            labels = List.copyOf(labels);
        }

        @Override
        public String template() {
            return "beltd.yaml";
        }

        @Override
        public Map<String, Object> variables() {
            return Map.of(
                    "advertiseAddr",
                    advertiseAddr,
                    "site",
                    site,
                    "publicAddr",
                    publicAddr,
                    "hostname",
                    hostname,
                    "engineSocket",
                    engineSocket,
                    "labels",
                    labels,
                    "logLevel",
                    logLevel);
        }
    }

    /// The script that a machine runs at its first boot to become a node by itself. It contains `@BELT_NAMES@`, `@BELT_REGION@` and
    /// `@BELT_TICKET@` as placeholders for values that differ between calls of the provider.
    ///
    /// @param cluster the cluster's name
    /// @param places what depends on the region of a call
    /// @param networks the ranges that select the place, separated by blanks; empty if the region does
    /// @param tunnels whether the machine needs WireGuard
    /// @param bundles the node bundles that managers serve
    /// @param kernel the kernel settings
    /// @param rootPem the cluster's root certificate
    /// @param files the content of the other files
    /// @param operator the operator's own script, which runs first; empty for none
    record JoinScript(
            String cluster,
            List<Place> places,
            String networks,
            boolean tunnels,
            List<Bundle> bundles,
            Kernel kernel,
            String rootPem,
            Files files,
            String operator)
            implements NodeFile {
        public JoinScript {
            places = List.copyOf(places);
            bundles = List.copyOf(bundles);
        }

        /// @param region a pattern of the shell's `case` for the call's region
        /// @param site the site's name; empty for the default site
        /// @param ranges those of its cluster addresses, separated by blanks
        /// @param managers the managers to contact from there, `host:port`, separated by blanks
        /// @param certified `contacted=named` for those whose certificate names another address, separated by blanks
        public record Place(
                String region, String site, String ranges, String managers, String certified) {}

        /// @param version the same for all architectures
        /// @param arch as `uname -m` reports it
        /// @param sha256 64 hexadecimal digits
        public record Bundle(String version, String arch, String sha256) {}

        /// @param head the drop-in's first line; its values depend on the machine's own
        /// @param settings the settings
        public record Kernel(String head, List<Setting> settings) {
            public Kernel {
                settings = List.copyOf(settings);
            }
        }

        /// @param atLeast whether a higher existing value stays
        public record Setting(String key, long value, boolean atLeast) {}

        /// @param config `beltd.yaml`, with `@BELT_NAME@` and `@BELT_ADDRESS@` for values known only on the machine
        /// @param unit `beltd.service`
        /// @param supervise for machines without systemd, by gzip and Base64
        /// @param muslJava the folder of Alpine's own Java
        /// @param engineConfig `daemon.json`; empty for machines without an engine
        /// @param dockerSource `docker-ce.repo`, for systems without an engine of their own
        /// @param engineOptions a cluster file's engine options as JSON; empty for none
        /// @param engineProxy `proxy.env` for those options; empty for none
        public record Files(
                String config,
                String unit,
                String supervise,
                String muslJava,
                String engineConfig,
                String dockerSource,
                String engineOptions,
                String engineProxy) {}

        @Override
        public String template() {
            return "join.sh";
        }

        @Override
        public Map<String, Object> variables() {
            var all = new LinkedHashMap<String, Object>();
            all.put("cluster", cluster);
            all.put(
                    "places",
                    places.stream()
                            .map(p ->
                                    Map.of(
                                            "region",
                                            p.region(),
                                            "site",
                                            p.site(),
                                            "ranges",
                                            p.ranges(),
                                            "managers",
                                            p.managers(),
                                            "certified",
                                            p.certified()))
                            .toList());
            all.put("sited", places.stream().anyMatch(p -> !p.site().isEmpty()));
            all.put("tunnels", tunnels);
            all.put("networks", networks);
            all.put("version", bundles.getFirst().version());
            all.put(
                    "bundles",
                    bundles.stream()
                            .map(b -> Map.of("arch", b.arch(), "sha256", b.sha256()))
                            .toList());
            all.put("sysctlHead", kernel.head());
            all.put(
                    "sysctl",
                    kernel.settings().stream()
                            .map(s ->
                                    Map.of(
                                            "key",
                                            s.key(),
                                            "value",
                                            Long.toString(s.value()),
                                            "atLeast",
                                            s.atLeast() ? "1" : "0"))
                            .toList());
            all.put("rootPem", rootPem);
            all.put("config", files.config());
            all.put("unit", files.unit());
            all.put("supervise", files.supervise());
            all.put("muslJava", files.muslJava());
            all.put("engine", !files.engineConfig().isEmpty());
            all.put("engineConfig", files.engineConfig());
            all.put("dockerSource", files.dockerSource());
            all.put("engineOptions", files.engineOptions());
            all.put("engineProxy", files.engineProxy());
            all.put("operator", operator);
            all.put("file", "/etc/belt/proxy.env"); // for the drop-in that it includes
            return all;
        }
    }
}
