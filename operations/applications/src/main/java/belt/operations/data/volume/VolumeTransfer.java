package belt.operations.data.volume;

import belt.core.BeltException;
import belt.core.ByteSize;
import belt.core.StopRequest;
import belt.operations.Progress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Copies one volume's files with rsync.
///
/// @param index of the volume among the link's directories
/// @param destination the staged directory on the target
record VolumeTransfer(
        String volume, RsyncLink link, int index, String destination, StopRequest interrupts) {
    private static final Pattern PROGRESS =
            Pattern.compile("([0-9,]{1,23}) +[0-9]+% +\\S+ +\\S+( +\\(xfr[^)]*\\))? *(.*)");

    /// rsync's exit codes for files that failed or vanished, which is normal while tasks write.
    private static final Set<Integer> PARTIAL = Set.of(23, 24);

    /// Causes that the final pass would only meet again: EIO, ENOSPC, EOPNOTSUPP and EDQUOT.
    private static final Pattern FATAL = Pattern.compile(".*\\((5|28|95|122)\\)");

    private static final int BAR_WIDTH = 20;

    /// Copies while the files are in use. Nothing relies on the result: it only shortens the final pass.
    void precopy(DirectorySize size, Progress progress) throws InterruptedException {
        pass(true, size, progress);
    }

    /// Makes the copy equal to files that nothing writes. Every block is read on both sides, because writes through a memory mapping need
    /// not change a file's time. `--checksum` would not do: it does not report read errors.
    void finish(DirectorySize size, Progress progress) throws InterruptedException {
        pass(false, size, progress);
    }

    private void pass(boolean live, DirectorySize size, Progress progress)
            throws InterruptedException {
        var request =
                new ArrayList<>(
                        List.of(
                                Integer.toString(index),
                                destination,
                                live ? "--whole-file" : "--ignore-times"));
        // Never both: some versions then keep old bytes where a file now ends in zeros.
        request.add(size.holeBytes() > 0 ? "--sparse" : "--inplace");
        if (size.holeBytes() > size.diskBytes()) {
            request.add("--compress"); // rsync sends holes as zeros
        }
        var firstError = new CompletableFuture<String>();
        var fatalError = new CompletableFuture<String>();
        var doneBytes = new AtomicLong();
        var rsync =
                new FutureTask<>(() ->
                        link.run(
                                request,
                                line -> {
                                    Matcher counted = PROGRESS.matcher(line);
                                    String message = line;
                                    if (counted.matches()) {
                                        doneBytes.set(
                                                Long.parseLong(counted.group(1).replace(",", "")));
                                        message = counted.group(3);
                                    }
                                    if (!message.isEmpty()
                                            && !(live && message.startsWith("file has vanished"))) {
                                        firstError.complete(message);
                                    }
                                    if (FATAL.matcher(message).matches()) {
                                        fatalError.complete(message);
                                    }
                                }));
        int code =
                await(
                        rsync,
                        () ->
                                progress.step(
                                        volume,
                                        (live ? "copying " : "verifying ")
                                                + bar(doneBytes.get(), size.fileBytes())));
        if (fatalError.isDone() || (code != 0 && !(live && PARTIAL.contains(code)))) {
            throw new BeltException.OperationFailed(
                    VolumeProblem.COPY_FAILED,
                    "volume "
                            + volume
                            + " was not copied: "
                            + fatalError.getNow(
                                    firstError.getNow("rsync exited with code " + code)));
        }
        progress.done(volume, (live ? "copied " : "verified ") + new ByteSize(size.fileBytes()));
    }

    private int await(FutureTask<Integer> rsync, Runnable showProgress)
            throws InterruptedException {
        Thread thread = Thread.ofVirtual().name("volume-rsync").start(rsync);
        try {
            do {
                interrupts.check();
                showProgress.run();
            } while (!thread.join(Duration.ofMillis(500)));
            return rsync.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof BeltException problem
                    ? problem
                    : new BeltException.Bug("copying volume " + volume + " failed", e);
        } finally {
            rsync.cancel(true);
            thread.join(Duration.ofSeconds(10)); // it ends the remote command
        }
    }

    private static String bar(long doneBytes, long totalBytes) {
        int percent = Math.clamp(100 * doneBytes / Math.max(1, totalBytes), 0, 100);
        int filled = percent * BAR_WIDTH / 100;
        return "["
                + "=".repeat(filled)
                + " ".repeat(BAR_WIDTH - filled)
                + "] "
                + percent
                + "% of "
                + new ByteSize(totalBytes);
    }
}
