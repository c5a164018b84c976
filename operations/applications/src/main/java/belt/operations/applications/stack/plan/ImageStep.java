package belt.operations.applications.stack.plan;

import belt.client.ServiceSummary;
import belt.model.ServiceSpec;
import belt.model.deploy.request.DeploymentStep;
import belt.model.state.ImageTags;
import belt.operations.applications.bind.BindImage;
import belt.operations.applications.image.ServiceBuild;
import belt.operations.applications.stack.image.TagRecorder;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Steps that build, upload or inspect the images of a stack.
public sealed interface ImageStep extends StackStep {
    record BuildImage(ServiceBuild build) implements ImageStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.create("image", build.image(), Phrase.note(build.describe()));
        }

        @Override
        public void execute(StackRun run) throws InterruptedException {
            run.build(build);
        }
    }

    record ShipFiles(String path, String description, BindImage content) implements ImageStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.create("bind", path, Phrase.note(description))
                    .binding(content.image().name());
        }

        @Override
        public void execute(StackRun run) throws InterruptedException {
            run.ship(content);
        }
    }

    /// Has nodes inspect the images of the services that the plan deploys.
    ///
    /// @param volumes the services that need the volumes of their images
    /// @param unconfirmed the services whose images may not exist
    /// @param notPulled the services whose images must already be on a node
    record InspectImages(Set<String> volumes, Set<String> unconfirmed, Set<String> notPulled)
            implements ImageStep, Bookkeeping {
        @Override
        public void execute(StackRun run) throws InterruptedException {
            run.inspectImages(this);
        }

        /// Applies the pull policy of a service to its one-off container.
        public InspectImages withOneOff(String service, String oneOff) {
            var all = new HashSet<>(notPulled);
            if (notPulled.contains(service)) {
                all.add(oneOff);
            }
            return new InspectImages(volumes, unconfirmed, all);
        }
    }

    /// Gives a deployed service the operator's current login for an image.
    record RefreshLogin(ServiceSummary service, String image) implements ImageStep, Bookkeeping {
        @Override
        public void execute(StackRun run) throws InterruptedException {
            run.images().logins().refresh(run.manager(), service, image);
        }
    }

    /// Records what the tags of these services mean.
    ///
    /// @param pulled the tags that the deployment has pulled on request
    record RecordTags(List<ServiceSpec> specs, Set<String> pulled)
            implements ImageStep, Bookkeeping {
        @Override
        public void execute(StackRun run) throws InterruptedException {
            run.readAhead();
            run.images()
                    .recordTags(
                            run.manager(),
                            specs.stream().map(spec -> run.complete(spec, "")).toList(),
                            pulled);
        }
    }

    /// Points tags at the images that a rollback restores, so that the next deployment keeps them.
    record RestoreTags(List<ServiceSpec> specs) implements ImageStep, Bookkeeping {
        @Override
        public void execute(StackRun run) throws InterruptedException {
            List<ImageTags.Entry> tags = new TagRecorder(run.manager()).restored(specs);
            if (!tags.isEmpty()) {
                run.send(new DeploymentStep.StoreTags(tags));
            }
        }
    }
}
