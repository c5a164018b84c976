package belt.cluster.cloud;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// Runs a command as the operator of a {@link CloudBed}; started by `dev/clouds`.
public final class CloudBedMain {
    private CloudBedMain() {}

    /// @param args the clone, a folder for the disks, a seed or nothing, {@link Condition}s separated by blanks,
    ///     whether to start the clouds, the command and its arguments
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
        var command = new ProcessBuilder(List.of(args).subList(5, args.length)).inheritIO();
        Path folder = Path.of(args[1]);
        System.exit(
                Boolean.parseBoolean(args[4])
                        ? runWithClouds(
                                command,
                                CloudBed.start(Path.of(args[0]), folder, conditions),
                                args[2],
                                !List.of(conditions).contains(Condition.SIMULATED_DROPLETS))
                        : runWithoutClouds(command, NetworkBed.start(folder, conditions)));
    }

    private static int runWithClouds(
            ProcessBuilder command, CloudBed bed, String seed, boolean withServer)
            throws IOException, InterruptedException {
        try {
            if (!seed.isEmpty()) {
                bed.misbehave(Long.parseLong(seed));
            }
            command.environment().putAll(bed.environment());
            if (withServer) {
                command.environment().put("SERVER_KEY", bed.ownServer().key().toString());
                command.environment().put("SERVER_ADDRESS", OwnServer.SSH);
                command.environment().put("SERVER_USER", OwnServer.USER);
            }
            return run(command, bed.network());
        } finally {
            bed.close();
        }
    }

    private static int runWithoutClouds(ProcessBuilder command, NetworkBed bed)
            throws IOException, InterruptedException {
        try {
            command.environment().putAll(bed.environment());
            return run(command, bed);
        } finally {
            bed.close();
        }
    }

    private static int run(ProcessBuilder command, NetworkBed bed)
            throws IOException, InterruptedException {
        try (var control = new RegistryControl(bed)) {
            command.environment().put("BED_CONTROL", control.url());
            return command.start().waitFor();
        }
    }
}
