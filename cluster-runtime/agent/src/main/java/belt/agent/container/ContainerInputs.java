package belt.agent.container;

import belt.agent.bind.FileUser;
import belt.agent.bind.ProjectFiles;
import belt.agent.task.TaskTemplate;
import belt.agent.task.TaskWork;
import belt.engine.DockerEngine;
import belt.engine.NewContainer;
import belt.model.ContainerSpec;
import belt.model.Dialect.Rule;
import belt.model.Mount;
import belt.model.NetworkAttachment;
import belt.model.SecretValues;
import belt.model.TaskId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Prepares what a container needs from its node: networks, secrets, configs, bind mounts and name files.
///
/// @param creator the task that created the container, after which its files are named
record ContainerInputs(
        TaskWork work,
        TaskId creator,
        DockerEngine engine,
        ImagePulls images,
        @Nullable ProjectFiles projectFiles,
        ContainerNetworks networks) {
    NewContainer prepare(SecretValues stored) throws InterruptedException {
        List<Mount> files = new ArrayList<>(files());
        List<ContainerPlan.Place> places = places();
        writeNameFiles("")
                .ifPresent(names -> files.addAll(names.mounts(work.spec().container(), files)));
        ContainerSpec filled = new TaskTemplate(work).filledSpec(stored);
        if (projectFiles != null) {
            filled =
                    filled.change()
                            .mounts(projectFiles.prepare(filled, FileUser.of(work, creator)))
                            .build();
        }
        return plan().container(
                        filled.change().image(images.engineName(filled.image())).build(),
                        files,
                        places,
                        stored);
    }

    /// Brings the files up to date before each start.
    void refresh(String id) throws InterruptedException {
        files(); // the files are gone if the machine rebooted after the container was created
        if (projectFiles != null) {
            projectFiles.update(work.spec().container(), FileUser.of(work, creator));
        }
        writeNameFiles(id);
    }

    private ContainerPlan plan() {
        return new ContainerPlan(work);
    }

    private List<ContainerPlan.Place> places() throws InterruptedException {
        var places = new ArrayList<ContainerPlan.Place>();
        for (NetworkAttachment each : plan().attachments()) {
            places.add(new ContainerPlan.Place(each, networks.prepare(each.network())));
        }
        return places;
    }

    Optional<IngressBypass> findBypass() throws InterruptedException {
        return IngressBypass.find(places(), work.spec().dialect().has(Rule.PROJECT_DNS));
    }

    Optional<NameFiles> nameFiles() {
        return networks.nameDirectory().map(directory -> new NameFiles(directory, creator));
    }

    /// @return empty if the container keeps the engine's files
    private Optional<NameFiles> writeNameFiles(String container) throws InterruptedException {
        Optional<IngressBypass> bypass = findBypass();
        Optional<NameFiles> names = nameFiles();
        if (bypass.isEmpty() || names.isEmpty()) {
            return Optional.empty();
        }
        names.get().write(work, container, bypass.get(), engine.networks());
        return names;
    }

    private List<Mount> files() throws InterruptedException {
        if (!work.hasFiles()) {
            return List.of();
        }
        List<Mount> mounts = plan().files(work.files().place(work));
        if (!creator.equals(work.id())) {
            work.files().link(creator, work.id());
        }
        return mounts;
    }
}
