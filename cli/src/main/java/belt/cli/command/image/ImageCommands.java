package belt.cli.command.image;

import belt.cli.command.Call;
import belt.cli.command.Catalog;
import belt.cli.command.Command;
import belt.cli.output.Result;
import belt.model.image.ClusterImage;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Commands about the images that the cluster keeps itself.
public final class ImageCommands implements Catalog {
    @Override
    public List<String> names() {
        return List.of("image ls", "image push", "image pull", "image rm");
    }

    @Override
    public @Nullable Command find(String name) {
        return switch (name) {
            case "image ls" -> new ImageLs();
            case "image push" -> new ImagePush();
            case "image pull" -> new ImagePull();
            case "image rm" -> new ImageRm();
            default -> null;
        };
    }

    /// Prints the name by which services run an image that has arrived.
    static void show(Call call, ClusterImage image) {
        String pinned = image.name() + "@" + image.digest();
        call.out().result(Result.of("image", pinned, "stored"), pinned);
        call.out().next("belt service create " + image.name());
    }
}
