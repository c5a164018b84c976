package belt.cli.command.compat.dockermachine;

import belt.cli.command.Call;
import belt.cli.command.Opt;
import belt.core.BeltException;
import belt.core.Secret;
import belt.net.ProxyVariables;
import belt.operations.workspace.cluster.MachineLabels;
import belt.operations.workspace.invocation.RequestProblem;
import belt.provision.EngineOptions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// The flags of `create` that all drivers share, about the engine and classic Swarm.
final class EngineFlags {
    private static final String DEFAULT_URL = "https://get.docker.com";

    private final Opt<String> installUrl =
            Opt.text("--engine-install-url", "URL")
                    .help("ignored; Docker Engine is installed from the distribution's packages");
    private final Opt<Map<String, String>> opt =
            Opt.pairs("--engine-opt", "FLAG=VALUE")
                    .help("set an option in Docker Engine's daemon.json");
    private final Opt<List<String>> insecure =
            Opt.list("--engine-insecure-registry", "REGISTRY")
                    .help("allow access to a registry without TLS");
    private final Opt<List<String>> mirror =
            Opt.list("--engine-registry-mirror", "URL").help("use a registry mirror");
    private final Opt<Map<String, String>> label =
            Opt.pairs("--engine-label", "KEY=VALUE")
                    .help("set a label on the machine and its node");
    private final Opt<String> storage =
            Opt.text("--engine-storage-driver", "NAME").help("storage driver for Docker Engine");
    private final Opt<Map<String, String>> env =
            Opt.pairs("--engine-env", "KEY=VALUE")
                    .help("set a proxy variable for Docker Engine, such as HTTP_PROXY");
    private final Opt<List<String>> san =
            Opt.list("--tls-san", "NAME")
                    .help("add a subject alternative name to the server certificate");
    private final List<Opt<?>> swarm =
            List.of(
                    Opt.flag("--swarm").hide(),
                    Opt.flag("--swarm-master").hide(),
                    Opt.flag("--swarm-experimental").hide(),
                    Opt.text("--swarm-image", "IMAGE").hide(),
                    Opt.text("--swarm-discovery", "URL").hide(),
                    Opt.text("--swarm-strategy", "NAME").hide(),
                    Opt.text("--swarm-host", "URL").hide(),
                    Opt.text("--swarm-addr", "ADDRESS").hide(),
                    Opt.list("--swarm-opt", "FLAG=VALUE").hide(),
                    Opt.list("--swarm-join-opt", "FLAG=VALUE").hide());

    Opt<?>[] opts() {
        var all =
                new ArrayList<Opt<?>>(
                        List.of(opt, insecure, mirror, label, storage, env, installUrl, san));
        all.addAll(swarm);
        return all.toArray(Opt<?>[]::new);
    }

    /// @throws BeltException.InvalidInput for a flag of classic Swarm
    void check(Call call) {
        for (Opt<?> each : swarm) {
            if (call.values().given(each)) {
                throw Config.classicSwarm(each.longName());
            }
        }
        String url =
                call.find(installUrl)
                        .or(() -> call.io().variable("MACHINE_DOCKER_INSTALL_URL"))
                        .orElse(DEFAULT_URL);
        if (!url.equals(DEFAULT_URL)) {
            call.out()
                    .warn(
                            "--engine-install-url has no effect: belt installs Docker Engine from the distribution's packages");
        }
    }

    /// The machine's labels: Docker Machine labelled each engine with its driver too.
    Map<String, String> labels(Call call, String driver) {
        var labels = new LinkedHashMap<String, String>();
        labels.put("provider", driver);
        labels.putAll(call.get(label));
        if (!call.get(san).isEmpty()) {
            labels.put(MachineLabels.TLS_SAN, String.join(",", call.get(san)));
        }
        return labels;
    }

    EngineOptions options(Call call) {
        var settings = new LinkedHashMap<String, Object>();
        call.get(opt).forEach((key, value) -> settings.put(key, typed(value)));
        settings.forEach((key, value) ->
                EngineOptions.findRefusal(key, value)
                        .ifPresent(why -> {
                            throw new BeltException.InvalidInput(
                                    RequestProblem.BAD_VALUE, opt.longName() + ": " + why);
                        }));
        List<String> mirrors = new ArrayList<>(call.get(mirror));
        if (mirrors.isEmpty()) {
            call.io().variable("ENGINE_REGISTRY_MIRROR").ifPresent(mirrors::add);
        }
        if (!mirrors.isEmpty()) {
            settings.put("registry-mirrors", mirrors);
        }
        if (!call.get(insecure).isEmpty()) {
            settings.put("insecure-registries", call.get(insecure));
        }
        call.find(storage).ifPresent(name -> settings.put("storage-driver", name));
        return new EngineOptions(settings, proxy(call.get(env)));
    }

    private ProxyVariables proxy(Map<String, String> given) {
        var variables = new LinkedHashMap<String, Secret>();
        given.forEach((name, value) -> {
            if (!name.matches("(?i)(https?|no)_proxy")) {
                throw new BeltException.InvalidInput(
                        RequestProblem.BAD_VALUE,
                        env.longName()
                                + ": "
                                + name
                                + " is not one of HTTP_PROXY, HTTPS_PROXY or NO_PROXY");
            }
            variables.put(name.toLowerCase(Locale.ROOT), Secret.of(value));
        });
        return new ProxyVariables(variables);
    }

    private static Object typed(String value) {
        return switch (value) {
            case "true" -> true;
            case "false" -> false;
            default -> value.matches("[0-9]{1,15}") ? (Object) Long.valueOf(value) : value;
        };
    }
}
