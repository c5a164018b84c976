package belt.cli.command.up;

import belt.cli.command.Call;
import belt.core.BeltException;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.workspace.cluster.Providers;
import belt.provider.ProviderType;
import java.util.LinkedHashMap;
import java.util.List;

/// The providers that a file's machines come from.
final class FileProviders {
    private FileProviders() {}

    /// @throws BeltException.InvalidInput naming the place in the file if there is none of a name
    static List<ProviderType> of(Call call, ClusterFile file) {
        var types = new LinkedHashMap<String, ProviderType>();
        for (ClusterFile.Machines group : file.machines()) {
            types.computeIfAbsent(group.provider(), _ -> require(call, group));
        }
        return List.copyOf(types.values());
    }

    private static ProviderType require(Call call, ClusterFile.Machines group) {
        try {
            return Providers.require(group.provider(), call.io().environment());
        } catch (BeltException.InvalidInput e) {
            BeltException placed =
                    new BeltException.InvalidInput(
                            e.code(), group.where() + ": " + e.getMessage(), e);
            e.detail().ifPresent(placed::withDetail);
            e.remedy().ifPresent(placed::withRemedy);
            throw placed;
        }
    }
}
