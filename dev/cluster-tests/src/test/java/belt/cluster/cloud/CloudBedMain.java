package belt.cluster.cloud;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// Runs a command as the operator of a {@link CloudBed}; started by `dev/clouds`.
public final class CloudBedMain {
    private CloudBedMain() {}

    /// @param args the clone, a folder for the disks, the command and its arguments
    public static void main(String[] args) throws IOException, InterruptedException {
        CloudBed bed = CloudBed.start(Path.of(args[0]), Path.of(args[1]));
        int code;
        try {
            var command = new ProcessBuilder(List.of(args).subList(2, args.length)).inheritIO();
            command.environment().putAll(bed.environment());
            command.environment().put("SERVER_KEY", bed.ownServer().key().toString());
            command.environment().put("SERVER_ADDRESS", OwnServer.SSH);
            command.environment().put("SERVER_USER", OwnServer.USER);
            code = command.start().waitFor();
        } finally {
            bed.close();
        }
        System.exit(code);
    }
}
