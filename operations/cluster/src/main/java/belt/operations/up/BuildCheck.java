package belt.operations.up;

import belt.core.BeltException;
import belt.operations.applications.image.BuildSource;
import belt.operations.applications.image.ImageBuilds;
import belt.operations.applications.image.ServiceBuild;
import belt.operations.machines.machine.MachineCreator;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.workspace.invocation.Reporter;
import belt.provider.CreatePlan;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Finds builds that cannot run on the planned machines, before anything is bought.
record BuildCheck(MachineCreator creator, Reporter out) {
    /// The images whose packages have Docker Engine 20.10.
    private static final Pattern WITHOUT_BUILDKIT = Pattern.compile("debian-1[12](-.*)?");

    public void check(Comparison plan) throws InterruptedException {
        List<ServiceBuild> wanted =
                plan.stacks().stream().flatMap(stack -> stack.builds().stream()).toList();
        if (!plan.nodes().change()) {
            return;
        }
        List<BuildSource> sources =
                wanted.stream()
                        .flatMap(build -> build.source().inBuildOrder(_ -> true).stream())
                        .toList();
        sources.forEach(source -> source.checkFiles(out));
        List<String> reasons =
                sources.stream()
                        .flatMap(source -> source.buildKitReasons().stream())
                        .distinct()
                        .toList();
        if (!reasons.isEmpty() && plan.currentState().machines().isEmpty()) {
            checkImages(plan.steps(), reasons);
        }
    }

    /// Refuses a new cluster only if all its images are known to be too old. Each build checks the real nodes again.
    private void checkImages(List<UpStep> steps, List<String> reasons) throws InterruptedException {
        var tooOld = new ArrayList<String>();
        for (UpStep step : steps) {
            if (step instanceof UpStep.MakeMachines(var group, var names) && group.engine()) {
                String image = image(group, names);
                if (!WITHOUT_BUILDKIT.matcher(image).matches()) {
                    return;
                }
                tooOld.add(group.where() + ": the image " + image + " has Docker Engine 20.10");
            }
        }
        if (!tooOld.isEmpty()) {
            throw ImageBuilds.needsBuildKit(reasons, tooOld);
        }
    }

    /// Empty if it is unknown.
    private String image(ClusterFile.Machines group, List<String> names)
            throws InterruptedException {
        if (!group.image().isEmpty()) {
            return group.image();
        }
        try {
            CreatePlan plan = creator.plan(group.provider(), MachineChanges.request(group, names));
            return plan.platform()
                    .map(CreatePlan.Platform::image)
                    .or(() ->
                            plan.batches().stream().map(batch -> batch.spec().image()).findFirst())
                    .orElse("");
        } catch (
                BeltException
                        e) { // a plan needs no credentials, and creating the machines reports it
            out.detail(String.valueOf(e.getMessage()));
            return "";
        }
    }
}
