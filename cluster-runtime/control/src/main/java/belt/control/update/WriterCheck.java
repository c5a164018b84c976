package belt.control.update;

import belt.control.slot.ImagePreparer;
import belt.model.NodeId;
import belt.model.NodeVolumes;
import belt.model.Service;
import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import belt.model.TaskVolume;
import belt.model.VolumeWriter;
import belt.model.VolumeWriters;
import belt.store.Store;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/// Keeps an update from stopping a task whose replacement the node would reject under the rule of {@link VolumeWriters}. The check follows
/// the pull, which can take minutes.
///
/// @param executor runs the survey, which blocks
public record WriterCheck(ImagePreparer images, Store store, Survey survey, Executor executor)
        implements ImagePreparer {
    /// Asks nodes what is on their disks now, and omits those that do not answer.
    @FunctionalInterface
    public interface Survey {
        Map<NodeId, NodeVolumes> ask(Set<NodeId> nodes) throws InterruptedException;
    }

    @Override
    public CompletionStage<Result> prepare(NodeId node, ServiceSpec spec, long slot) {
        var service = new ServiceVolumes(spec);
        List<String> claimed =
                service.inSlot(slot).stream()
                        .filter(TaskVolume::isExclusive)
                        .filter(each ->
                                each.requestsClaim()
                                        || store.read(view -> view.claim(each.name())).isPresent())
                        .map(TaskVolume::name)
                        .toList();
        return images.prepare(node, spec, slot)
                .thenCompose(result ->
                        result instanceof Result.Ready && !claimed.isEmpty()
                                ? CompletableFuture.supplyAsync(
                                        () -> check(node, service, claimed), executor)
                                : CompletableFuture.completedFuture(result));
    }

    private Result check(NodeId node, ServiceVolumes service, List<String> claimed) {
        VolumeWriters writers;
        try {
            writers = survey.ask(Set.of(node)).getOrDefault(node, NodeVolumes.NONE).writers();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return new Result.Unanswered();
        }
        if (writers == null) {
            return new Result.Ready(); // the node still applies the rule itself
        }
        return writers.foreignTo(service, claimed::contains).stream()
                .filter(writer -> !writers.sharedBefore(service, writer))
                .filter(writer ->
                        store.read(view ->
                                excludesOthers(
                                        view.services().stream().map(Service::spec), writer)))
                .<Result>map(Result.VolumeInUse::new)
                .findFirst()
                .orElseGet(Result.Ready::new);
    }

    /// The task of a removed service is being stopped, and its node waits for that.
    public static boolean excludesOthers(Stream<ServiceSpec> services, VolumeWriter writer) {
        return !writer.task()
                || services.filter(each -> each.name().equals(writer.service()))
                        .anyMatch(each ->
                                new ServiceVolumes(each).excludesOthersFrom(writer.source()));
    }
}
