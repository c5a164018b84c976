package belt.operations.data.volume;

import belt.client.ClusterClient;
import belt.core.RandomId;
import belt.core.codec.RecordCodec;
import belt.model.CopyMetadata;
import belt.model.StagedCopy;
import belt.model.VolumeIdentity;
import belt.operations.workspace.invocation.Reporter;
import belt.provision.ssh.SshSession;
import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Manages copies over SSH, on a node whose beltd predates them. beltd lists and expires them once it is upgraded.
record LegacyCopies(
        Reporter out,
        InstantSource clock,
        SshSession session,
        ClusterClient engine,
        String volume,
        Map<String, String> labels)
        implements NodeCopies {
    @Override
    public StagedCopy stage(VolumeIdentity identity) throws InterruptedException {
        List<String> lines = run("stage", CopyMetadata.State.INCOMPLETE, identity.copy());
        return new StagedCopy(lines.getFirst(), Long.parseLong(lines.getLast()) * 1024);
    }

    /// The transfer has synced the copy, and no claim can name it.
    @Override
    public void seal(VolumeIdentity identity) {}

    @Override
    public void activate(VolumeIdentity identity) throws InterruptedException {
        run("activate", CopyMetadata.State.RETAINED, identity.copy()).forEach(this::sayRetained);
    }

    @Override
    public void discard(VolumeIdentity identity) throws InterruptedException {
        run("discard", CopyMetadata.State.INCOMPLETE, identity.copy());
    }

    @Override
    public void retire(@Nullable VolumeIdentity identity) throws InterruptedException {
        run("retire", CopyMetadata.State.RETAINED, newId()).forEach(this::sayRetained);
        engine.volumes().remove(volume);
    }

    private void sayRetained(String directory) {
        out.say(
                session.target().node()
                        + " keeps its previous data in "
                        + directory
                        + ", and lists it once it is upgraded");
    }

    private List<String> run(String action, CopyMetadata.State state, String id)
            throws InterruptedException {
        String data = engine.volumes().create(volume, labels).mountpoint();
        byte[] metadata =
                RecordCodec.of(CopyMetadata.class)
                        .encode(
                                new CopyMetadata(
                                        volume,
                                        labels,
                                        state,
                                        clock.instant(),
                                        null,
                                        null,
                                        Duration.ZERO));
        return session.require(
                        action + " a copy of volume " + volume,
                        MoveScript.LEGACY_COPIES
                                .command(List.of(action, data, id, newId()))
                                .reading(new ByteArrayInputStream(metadata)))
                .stdout()
                .lines()
                .toList();
    }

    private static String newId() {
        return RandomId.next().substring(0, 12);
    }
}
