package belt.operations.applications.stack.mount;

import belt.client.ClusterClient;
import belt.model.Mount;
import belt.operations.applications.bind.Bind;
import belt.operations.applications.stack.LiveStack;
import belt.operations.applications.stack.StackSource;
import belt.operations.applications.stack.StackSpec;
import belt.operations.workspace.invocation.Reporter;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/// Keeps a bind mount such as `~/data` on the directory that has its data, if the stack was deployed with root's home directory.
///
/// @param kept the deployed path, by the source in the files
public record HomeBinds(Map<String, String> kept) {
    public static StackSpec keepDeployed(
            ClusterClient manager, StackSpec stack, LiveStack all, Reporter out) {
        var kept = new TreeMap<>(stack.source().rootPaths());
        stack.source().binds().stream()
                .filter(bind -> bind.declared() != null)
                .forEach(bind -> kept.remove(bind.mount().source()));
        if (kept.isEmpty()) {
            return stack;
        }
        Set<String> mounted = new HashSet<>();
        all.of(stack.name()).services().stream()
                .flatMap(service -> service.spec().container().mounts().stream())
                .forEach(mount -> mounted.add(mount.source()));
        // Claims outlive their services.
        Set<String> claims = new HashSet<>();
        manager.volumes().claims().forEach(claim -> claims.add(claim.volume()));
        Predicate<String> used =
                path ->
                        mounted.contains(path)
                                || claims.contains(Bind.claimOfNodePath(stack.name(), path));
        kept.entrySet().removeIf(each -> used.test(each.getKey()) || !used.test(each.getValue()));
        kept.forEach((source, deployed) ->
                out.warnOnce(
                        "%s keeps using %s instead of %s, because it was deployed with root's home directory; to choose, write the absolute path in the Compose file"
                                .formatted(stack.name(), deployed, source)));
        return new HomeBinds(kept).applyTo(stack);
    }

    private StackSpec applyTo(StackSpec stack) {
        StackSource source =
                stack.source().withBinds(stack.source().binds().stream().map(this::keep).toList());
        return new StackSpec(
                        stack.name(), stack.networks(), stack.files(), stack.services(), source)
                .mapServices(spec ->
                        spec.changeContainer(container ->
                                container.mounts(
                                        spec.container().mounts().stream()
                                                .map(this::keep)
                                                .toList())));
    }

    private Bind keep(Bind bind) {
        return kept.containsKey(bind.mount().source())
                ? new Bind(
                        bind.service(),
                        bind.place(),
                        keep(bind.mount()),
                        bind.project(),
                        false,
                        null)
                : bind;
    }

    private Mount keep(Mount mount) {
        return mount.withSource(kept.getOrDefault(mount.source(), mount.source()));
    }
}
