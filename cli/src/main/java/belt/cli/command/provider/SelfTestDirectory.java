package belt.cli.command.provider;

import belt.cli.command.Call;
import belt.core.RandomId;
import belt.core.Secret;
import belt.core.Sha256;
import belt.operations.workspace.state.ClusterConfig;
import belt.operations.workspace.state.ClusterState;
import belt.operations.workspace.state.StateLock;
import belt.operations.workspace.state.Workspace;
import belt.provider.Credentials;
import belt.provider.ProviderType;
import belt.provider.selftest.SelfTest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/// The directory of one self-test. It exists from before the first purchase until everything is removed, and is locked while in use.
///
/// @param state has the name of the test's cluster, and the provider's options as its configuration
record SelfTestDirectory(ClusterState state, StateLock lock) implements AutoCloseable {
    private static final String ACCOUNT_DIGEST = "account-digest";

    private static Workspace all(Call call) {
        return new Workspace(
                call.io().xdg("XDG_STATE_HOME", ".local/state").resolve("self-tests"),
                call.access());
    }

    /// The running and unfinished tests of a provider.
    static List<ClusterState> list(Call call, ProviderType type) {
        Workspace all = all(call);
        return all.clusters().stream()
                .map(all::require)
                .filter(each -> each.config().driver().equals(type.name()))
                .toList();
    }

    static SelfTestDirectory create(
            Call call, ClusterConfig config, String accountId, Credentials credentials) {
        SelfTestDirectory directory =
                lock(call, all(call).prepare("belt-self-test-" + RandomId.next().substring(0, 8)));
        // Without a workspace here, commands would look for one in the parent directories.
        directory.state.writeBelow(Workspace.FOLDER + "/.keep", "");
        directory.state.writeSecret(
                directory.state.folder().resolve(ACCOUNT_DIGEST),
                directory.digest(accountId, credentials).getBytes(StandardCharsets.UTF_8));
        directory.state.save(config);
        return directory;
    }

    /// @throws BeltException.Conflict if the test is still running
    static SelfTestDirectory lock(Call call, ClusterState state) {
        return new SelfTestDirectory(state, state.lock("provider check", call.io().clock()));
    }

    String name() {
        return state.name();
    }

    /// A machine name that no other test has.
    String machine(String suffix) {
        return name().replace("belt-self-test-", SelfTest.MACHINE_PREFIX) + "-" + suffix;
    }

    Path workspace() {
        return state.folder().resolve(Workspace.FOLDER);
    }

    /// The state of the test's cluster, which may not exist.
    ClusterState cluster() {
        return new ClusterState(workspace().resolve(name()), state.access());
    }

    boolean wasCreatedWith(String accountId, Credentials credentials) {
        return state.read(ACCOUNT_DIGEST).orElse("").equals(digest(accountId, credentials));
    }

    /// An account without an id is identified by its credentials.
    private String digest(String accountId, Credentials credentials) {
        return Sha256.ofText(
                name()
                        + (accountId.isEmpty()
                                ? credentials.secrets().values().stream()
                                        .map(Secret::reveal)
                                        .sorted()
                                        .collect(Collectors.joining(" "))
                                : accountId));
    }

    @Override
    public void close() {
        lock.close();
    }
}
