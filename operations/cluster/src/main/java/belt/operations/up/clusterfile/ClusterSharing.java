package belt.operations.up.clusterfile;

import belt.core.BeltException;
import belt.core.yaml.YamlNode;
import belt.operations.up.clusterfile.FileVariables.Layer;
import belt.operations.workspace.file.FileProblem;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// The environments on one cluster. They must describe it identically, or each `belt up` would undo the last one.
///
/// @param members in the file's order
record ClusterSharing(String cluster, List<FileInstance> members) {
    boolean isShared() {
        return members.size() > 1;
    }

    /// @throws BeltException.InvalidInput unless each has its own project name, and the same keys for the cluster
    void check() {
        var owners = new HashMap<String, String>();
        for (FileInstance member : isShared() ? members : List.<FileInstance>of()) {
            String project = member.findProjectName().orElse(member.environment() + " only");
            if (member.key(ClusterFileKeys.PROJECT_NAME).isEmpty()
                    || owners.put(project, member.environment()) != null) {
                throw member.entry()
                        .bad(
                                FileProblem.ENVIRONMENT,
                                subject()
                                        + ", so "
                                        + member.environment()
                                        + " needs its own project_name")
                        .withDetail(
                                "give each a different project_name, or its own cluster; a project that is deployed must keep its name");
            }
            for (String key : ClusterFileKeys.ENVIRONMENT.names()) {
                if (ClusterFileKeys.describesCluster(key) && !agreeOn(each -> each.key(key))) {
                    throw member.entry()
                            .bad(
                                    FileProblem.ENVIRONMENT,
                                    subject() + ", so they cannot differ in " + key)
                            .withDetail(
                                    "set it at the top of the file, or give each its own cluster");
                }
            }
        }
    }

    /// Takes the place of an environment's own variables in the keys that describe the cluster.
    ///
    /// @param inline its key `variables`
    /// @param others its name and its files, which cannot be compared with those of the other members
    Layer commonVariables(Layer inline, List<Layer> others) {
        return (name, all) -> {
            if (agreeOn(each -> each.findOwnVariable(name))) {
                Optional<Object> value = inline.find(name, all);
                if (value.isPresent()
                        || others.stream().allMatch(layer -> layer.find(name, all).isEmpty())) {
                    return value;
                }
            }
            throw new BeltException.InvalidInput(
                            FileProblem.ENVIRONMENT,
                            subject()
                                    + ", so it cannot depend on an environment's variable "
                                    + name)
                    .withDetail(
                            "define the variable only at the top of the file, or move what uses it to a Compose file");
        };
    }

    private boolean agreeOn(Function<FileInstance, Optional<YamlNode>> part) {
        YamlNode first = part.apply(members.getFirst()).orElse(null);
        return members.stream()
                .allMatch(each -> YamlTrees.areEqual(first, part.apply(each).orElse(null)));
    }

    private String subject() {
        return "the environments %s share cluster %s"
                .formatted(
                        String.join(", ", members.stream().map(FileInstance::environment).toList()),
                        cluster);
    }
}
