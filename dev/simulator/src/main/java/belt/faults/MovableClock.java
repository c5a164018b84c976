package belt.faults;

import belt.simulator.SimulationFailed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;

/// The clock of one process and its children, by libfaketime. Measured durations are not affected, as by a real clock that
/// is set.
///
/// @param offset the file with the difference, which the processes read at each call
/// @param library libfaketime
record MovableClock(Path offset, Path library) {
    static MovableClock create(Path offset) throws IOException, SimulationFailed {
        try (var libraries = Files.newDirectoryStream(Path.of("/usr/lib"), "*-linux-gnu")) {
            for (Path folder : libraries) {
                Path library = folder.resolve("faketime/libfaketimeMT.so.1");
                if (Files.exists(library)) {
                    var clock = new MovableClock(offset, library);
                    clock.move(0);
                    return clock;
                }
            }
        }
        throw new SimulationFailed("libfaketime is missing: apt-get install libfaketime");
    }

    Map<String, String> environment() {
        return Map.of(
                "LD_PRELOAD",
                library.toString(),
                "FAKETIME_TIMESTAMP_FILE",
                offset.toString(),
                "FAKETIME_NO_CACHE",
                "1",
                // with other times of its jars, Java would start without its cache
                "NO_FAKE_STAT",
                "1",
                "FAKETIME_DONT_FAKE_MONOTONIC",
                "1",
                // otherwise waits of the Java runtime end at once
                "FAKETIME_FORCE_MONOTONIC_FIX",
                "0");
    }

    void move(int seconds) throws IOException {
        Path next = offset.resolveSibling("clock.next");
        Files.writeString(next, "%+d%n".formatted(seconds));
        Files.move(next, offset, StandardCopyOption.ATOMIC_MOVE);
    }
}
