package belt.operations.volume;

import belt.core.BeltException;
import belt.core.ByteSize;
import belt.operations.invocation.Reporter;
import belt.operations.ssh.OutputCapture;
import belt.provision.ssh.ExecResult;
import java.io.IOException;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/// Copies a volume's data from one machine to another through this one, so that they need no access to each other.
record VolumeCopy(String volume, VolumeFolder from, VolumeFolder to, Reporter out) {
    private static final int PIPE_BYTES = 1 << 20;
    private static final int ERROR_BYTES = 4096;

    /// Copies while the data is in use.
    ///
    /// @throws BeltException.Refused if it does not fit
    void begin() throws InterruptedException {
        from.run("prepare the copy of " + volume, VolumeScripts.FORGET);
        long free =
                Long.parseLong(to.run("prepare a folder for " + volume, VolumeScripts.PREPARE))
                        * 1024;
        long size = Long.parseLong(from.run("measure " + volume, VolumeScripts.SIZE)) * 1024;
        if (size > free) {
            throw new BeltException.Refused(
                            VolumeProblem.CANNOT_MOVE,
                            "volume "
                                    + volume
                                    + " takes "
                                    + new ByteSize(size)
                                    + ", and "
                                    + to.machine()
                                    + " has "
                                    + new ByteSize(free)
                                    + " free")
                    .withRemedy("belt ssh " + to.machine() + " df -h");
        }
        transfer(true);
    }

    /// Copies the rest, once nothing writes any more, and puts the copy in the place of the target's data.
    void finish() throws InterruptedException {
        if (!isEqualAfterIncrement()) {
            out.say(
                    "the changes of "
                            + volume
                            + " could not be copied alone: copying all of it again");
            from.run("prepare the copy of " + volume, VolumeScripts.FORGET);
            to.run("prepare a folder for " + volume, VolumeScripts.PREPARE);
            transfer(false);
            if (!isEqual()) {
                throw failed(
                        "the copy on "
                                + to.machine()
                                + " differs from the data on "
                                + from.machine());
            }
        }
        to.run("put the copy of " + volume + " in place", VolumeScripts.TAKE_OVER);
    }

    /// tar cannot follow every renaming of folders, and misses changes if the clock was set back.
    private boolean isEqualAfterIncrement() throws InterruptedException {
        try {
            transfer(false);
        } catch (BeltException.OperationFailed e) {
            out.detail(String.valueOf(e.getMessage()));
            return false;
        }
        return isEqual();
    }

    private boolean isEqual() throws InterruptedException {
        return from.run("list " + volume, VolumeScripts.DIGEST_OF_DATA)
                .equals(to.run("list the copy of " + volume, VolumeScripts.DIGEST_OF_COPY));
    }

    /// Frees the room of an unfinished copy, if the machine still answers.
    void discard() throws InterruptedException {
        try {
            to.run("remove the copy of " + volume, VolumeScripts.DISCARD);
        } catch (BeltException e) {
            out.detail(String.valueOf(e.getMessage()));
        }
    }

    /// @param live whether files may change or vanish meanwhile
    private void transfer(boolean live) throws InterruptedException {
        var errors = new OutputCapture(ERROR_BYTES);
        ExecResult received;
        FutureTask<ExecResult> sending;
        try (var in = new PipedInputStream(PIPE_BYTES)) {
            var pipe = new PipedOutputStream(in);
            sending =
                    new FutureTask<>(() -> {
                        try (pipe) {
                            return from.session()
                                    .run(from.command(VolumeScripts.SEND).writing(pipe, errors));
                        }
                    });
            Thread.ofVirtual().name("volume-from-" + from.machine()).start(sending);
            received = to.session().run(to.command(VolumeScripts.RECEIVE).reading(in));
        } catch (IOException e) {
            throw new BeltException.Bug("a pipe of this process cannot be made", e);
        }
        ExecResult sent = null;
        try {
            sent = sending.get();
        } catch (ExecutionException e) {
            if (received.ok() || e.getCause() instanceof BeltException.Unreachable) {
                throw e.getCause() instanceof BeltException problem
                        ? problem
                        : failed(from.machine() + ": " + e.getCause());
            }
        }
        if (!received.ok()) {
            throw failed(
                    to.machine()
                            + " cannot write it: "
                            + received.stderr().lines().findFirst().orElse(received.describe()));
        }
        if (sent != null && !sent.ok() && !live) {
            throw failed(
                    from.machine()
                            + " cannot read it: "
                            + errors.text().lines().findFirst().orElse(sent.describe()));
        }
    }

    private BeltException failed(String why) {
        return new BeltException.OperationFailed(
                        VolumeProblem.COPY_FAILED, "volume " + volume + " was not copied: " + why)
                .withDetail("its data is whole on " + from.machine());
    }
}
