package belt.operations.up;

import belt.client.ClusterClient;
import belt.client.JsonObject;
import belt.client.ServiceField;
import belt.client.SharedFile;
import belt.core.BeltException;
import belt.core.Secret;
import belt.core.Sha256;
import belt.core.shell.ShellScript;
import belt.model.group.GroupLabels;
import belt.operations.Progress;
import belt.operations.access.api.Apis;
import belt.operations.membership.member.NodeChanges;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.up.clusterfile.Group;
import belt.operations.up.clusterfile.GroupRules;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.cluster.ClusterProviders;
import belt.operations.workspace.cluster.NodeLabels;
import belt.operations.workspace.cluster.Providers;
import belt.operations.workspace.credential.CredentialFinder;
import belt.operations.workspace.file.FileProblem;
import belt.provider.Credentials;
import belt.provider.Machine;
import belt.provider.ProviderOption;
import belt.provider.ProviderType;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The controller of groups as a service: one process on a manager, with the providers' credentials as a secret.
final class ControllerService {
    private static final String SECRET_PREFIX = GroupLabels.SERVICE + "-";

    /// Its folder has the cluster's keys, so it is in memory that only the task sees. A new task gets it from the mirror.
    private static final String SCRIPT =
            ShellScript.load(ControllerService.class, "run-controller.sh")
                    .with("own_node_variable", GroupLabels.OWN_NODE)
                    .text();

    private final ClusterContext context;
    private final ControllerProgram program;
    private final Secret accounts;

    /// @throws BeltException.MissingCredentials if a group's provider has none that can be passed on
    ControllerService(ClusterContext context, GroupRules rules) throws InterruptedException {
        this.context = context;
        var variables = new TreeMap<String, String>();
        for (Group group : rules.groups()) {
            variables.putAll(variables(group));
        }
        this.accounts =
                Secret.of(
                        variables.entrySet().stream()
                                .map(each -> each.getKey() + "=" + each.getValue().strip() + "\n")
                                .collect(Collectors.joining("", "BELT_YES=false\n", "")));
        this.program = new ControllerProgram(context);
    }

    /// What a provider reads from its environment here, with the secrets of its account.
    private Map<String, String> variables(Group group) throws InterruptedException {
        ProviderType type = Providers.require(group.machines().provider(), context.environment());
        var options = new HashMap<>(context.providers().options(type.name()));
        options.putAll(group.machines().options());
        Credentials found =
                new CredentialFinder(context.environment())
                        .find(
                                type,
                                Optional.ofNullable(options.get(ClusterProviders.ACCOUNT))
                                        .filter(name -> !name.isEmpty()));
        if (Providers.builtIn(type.name()).isEmpty()
                || found.secrets().isEmpty() && !options.containsKey("instance-credentials")) {
            throw new BeltException.MissingCredentials(
                            FileProblem.CANNOT_RUN,
                            group.machines().where()
                                    + ": the controller on a manager needs a provider of belt's own, and its credentials from an account or the environment")
                    .withDetail(
                            "else leave the key controller out, and run belt cluster autoscale here")
                    .withRemedy("belt help providers");
        }
        var variables = new HashMap<String, String>();
        for (ProviderOption option : type.options()) {
            for (String name : option.environment()) {
                (option.secret()
                                ? found.find(option.key()).map(Secret::reveal)
                                : context.environment().variable(name))
                        .ifPresent(value -> variables.put(name, value));
            }
        }
        return variables;
    }

    private String secretName() {
        return SECRET_PREFIX + Sha256.ofText(accounts.reveal()).substring(0, 12);
    }

    /// The file's managers that lack the program.
    List<String> lacking(ClusterFile file, CurrentState now) {
        return file.machines().stream()
                .filter(ClusterFile.Machines::manager)
                .flatMap(group -> group.names().stream())
                .filter(name ->
                        !program.digest()
                                .equals(
                                        Optional.ofNullable(now.nodes().get(name))
                                                .map(node -> node.labels().get(GroupLabels.PROGRAM))
                                                .orElse("")))
                .toList();
    }

    boolean isCurrent(CurrentState now) {
        CurrentState.PresentService service = now.services().get(GroupLabels.SERVICE);
        return service != null
                && version().equals(service.live().labels().get(GroupLabels.PROGRAM));
    }

    private String version() {
        return program.digest() + " " + secretName();
    }

    void install(List<Machine> managers, Apis apis, NodeChanges nodes, Progress progress)
            throws InterruptedException {
        context.cluster().markShared();
        program.install(managers, progress);
        for (Machine machine : managers) {
            nodes.changeLabels(
                    machine.name(),
                    labels -> NodeLabels.with(labels, GroupLabels.PROGRAM, program.digest()));
        }
        ClusterClient manager = apis.manager().client();
        String secret =
                secrets(manager)
                        .filter(each -> each.name().equals(secretName()))
                        .map(SharedFile::id)
                        .findFirst()
                        .orElseGet(() ->
                                manager.files()
                                        .create(
                                                SharedFile.Kind.SECRET,
                                                JsonObject.empty()
                                                        .put(secretName(), "Name")
                                                        .put(
                                                                Base64.getEncoder()
                                                                        .encodeToString(
                                                                                accounts.reveal()
                                                                                        .getBytes(
                                                                                                StandardCharsets
                                                                                                        .UTF_8)),
                                                                "Data")));
        if (manager.services().find(GroupLabels.SERVICE).isEmpty()) {
            manager.services().create(spec(secret));
        } else {
            manager.services().change(GroupLabels.SERVICE, _ -> spec(secret));
        }
        removeSecrets(manager, secret);
    }

    private JsonObject spec(String secret) {
        JsonObject file =
                JsonObject.empty()
                        .put(secret, "SecretID")
                        .put(secretName(), "SecretName")
                        .put(
                                JsonObject.empty()
                                        .put("accounts", "Name")
                                        .put("0", "UID")
                                        .put("0", "GID")
                                        .put(0400, "Mode"),
                                "File");
        return JsonObject.empty()
                .put(GroupLabels.SERVICE, "Name")
                .put(version(), "Labels", GroupLabels.PROGRAM)
                .put(1, "Mode", "Replicated", "Replicas")
                .put("belt/exec", ServiceField.RUNTIME.path())
                .put(
                        List.of("sh", "-c", SCRIPT, program.launcher()),
                        ServiceField.task("ContainerSpec", "Command"))
                .put(List.of(file), ServiceField.task("ContainerSpec", "Secrets"))
                .put(
                        List.of(
                                "node.role==manager",
                                "node.labels." + GroupLabels.PROGRAM + "==" + program.digest()),
                        ServiceField.CONSTRAINTS.path());
    }

    static void remove(ClusterClient manager) {
        manager.services()
                .find(GroupLabels.SERVICE)
                .ifPresent(service -> manager.services().remove(service.id()));
        removeSecrets(manager, "");
    }

    private static Stream<SharedFile> secrets(ClusterClient manager) {
        return manager.files().list(SharedFile.Kind.SECRET).stream()
                .filter(each -> each.name().matches(SECRET_PREFIX + "[0-9a-f]{12}"));
    }

    private static void removeSecrets(ClusterClient manager, String kept) {
        secrets(manager)
                .filter(each -> !each.id().equals(kept))
                .forEach(each -> manager.files().remove(SharedFile.Kind.SECRET, each.id()));
    }
}
