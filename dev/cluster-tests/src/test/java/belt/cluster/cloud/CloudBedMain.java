package belt.cluster.cloud;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// Runs a command as the operator of a {@link CloudBed}; started by `dev/clouds`.
public final class CloudBedMain {
    private CloudBedMain() {}

    /// @param args the clone, a folder for the disks, a seed or nothing, {@link Condition}s separated by blanks,
    ///     the command and its arguments
    public static void main(String[] args) throws IOException, InterruptedException {
        // The servers of a bed that failed to close would keep the JVM alive.
        Thread.currentThread()
                .setUncaughtExceptionHandler((_, failure) -> {
                    failure.printStackTrace();
                    System.exit(1);
                });
        Condition[] conditions =
                Stream.of(args[3].split(" "))
                        .filter(name -> !name.isEmpty())
                        .map(Condition::valueOf)
                        .toArray(Condition[]::new);
        CloudBed bed = CloudBed.start(Path.of(args[0]), Path.of(args[1]), conditions);
        int code;
        try {
            if (!args[2].isEmpty()) {
                bed.misbehave(Long.parseLong(args[2]));
            }
            var command = new ProcessBuilder(List.of(args).subList(4, args.length)).inheritIO();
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
