package belt.operations.applications.stack.plan;

import belt.client.SharedFile;
import belt.model.FileSpec;
import belt.model.deploy.request.DeploymentStep;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import belt.spec.json.SpecCodec;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Steps that change a stack's secrets and configs.
public sealed interface FileStep extends StackStep {
    record CreateFile(FileSpec spec) implements FileStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.create(spec.kind().toString(), spec.name(), "");
        }

        @Override
        public List<DeploymentStep> proposed() {
            return List.of(new DeploymentStep.CreateFile(spec));
        }

        @Override
        public String input() {
            return SpecCodec.file(spec.kind()).toJson(spec);
        }
    }

    record RelabelFile(SharedFile file, Map<String, String> labels) implements FileStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.update(file.kind().word(), file.name(), Phrase.note("labels"));
        }

        @Override
        public List<DeploymentStep> proposed() {
            return List.of(new DeploymentStep.RelabelFile(file.id(), labels));
        }

        @Override
        public String input() {
            return new TreeMap<>(labels).toString();
        }
    }

    record RemoveFile(SharedFile file) implements FileStep {
        @Override
        public PlannedChange planned() {
            return PlannedChange.remove(file.kind().word(), file.name(), "").binding(file.id());
        }

        @Override
        public List<DeploymentStep> proposed() {
            return List.of(new DeploymentStep.RemoveFile(file.id()));
        }
    }
}
