package belt.daemon;

import belt.core.BeltException;
import belt.daemon.config.DaemonConfig;
import belt.engine.ContainerSetup;
import belt.engine.DockerEngine;
import belt.linux.MountNamespace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Gives beltd's socket to the containers that mount `/run/docker.sock`. A mount keeps the socket that was at the path
/// when the container started: the engine's, or that of a former beltd. For one thread at a time.
final class SocketMounts {
    private static final Logger LOG = LoggerFactory.getLogger(SocketMounts.class);

    private final DockerEngine engine;
    private final Path path;
    private final Path shared;
    private final List<String> sources;

    /// The first start of a beltd on this machine. Containers that have run since before are left as they are.
    private final Instant installed;

    /// The first processes of the containers that have been dealt with.
    private final Set<Long> checked = new HashSet<>();

    /// Whether no beltd has seen the containers since the machine booted.
    private boolean afterBoot;

    /// To be called before beltd listens.
    SocketMounts(DaemonConfig config, DockerEngine engine) {
        this.engine = engine;
        this.path = Path.of(config.dockerSocket());
        this.shared = config.runDir().resolve(DockerSocket.SHARED);
        String inRun = config.dockerSocket().replaceFirst("^/var/run/", "/run/");
        this.sources = inRun.startsWith("/run/") ? List.of(inRun, "/var" + inRun) : List.of(inRun);
        this.afterBoot = !Files.exists(shared);
        // the lock's file is created once, and never written
        this.installed =
                Instant.ofEpochMilli(
                        config.stateDir().resolve(Daemon.LOCK).toFile().lastModified());
    }

    void repair() throws IOException, InterruptedException {
        List<ContainerSetup> found =
                engine.inspect(Map.of("volume", sources, "status", List.of("running", "paused")));
        if (!DockerSocket.sameFile(path, shared)) {
            return;
        }
        checked.retainAll(found.stream().map(each -> each.state().pid()).toList());
        for (ContainerSetup each : found) {
            Instant started = each.startedAt();
            long pid = each.state().pid();
            if (started != null && started.isAfter(installed) && pid > 0 && checked.add(pid)) {
                try {
                    repair(each);
                } catch (IOException | BeltException e) {
                    LOG.warn(
                            "container {} may need a restart to reach beltd at {}: {}",
                            each.state().name(),
                            path,
                            e.getMessage());
                }
            }
        }
        afterBoot = false;
    }

    private void repair(ContainerSetup container) throws IOException, InterruptedException {
        String name = container.state().name();
        var mounts = new MountNamespace(container.state().pid());
        for (ContainerSetup.Bind bind : container.binds()) {
            if (!sources.contains(bind.source()) || mounts.isSameFile(bind.target(), shared)) {
                continue;
            }
            if (afterBoot && container.restarts()) {
                // it has just learnt that there is no cluster, and keeps its connections to the
                // engine
                LOG.info("restarting container {}: it mounted {} before beltd ran", name, path);
                engine.restart(container.state().id());
                return;
            }
            mounts.replace(bind.target(), shared, bind.readOnly());
            LOG.info("mounted {} anew in container {}", path, name);
        }
    }
}
