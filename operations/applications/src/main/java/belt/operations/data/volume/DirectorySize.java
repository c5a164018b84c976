package belt.operations.data.volume;

import belt.provision.ssh.SshSession;
import java.util.List;

/// An estimate of the size of a directory on a node.
///
/// @param diskBytes the space that it uses
/// @param fileBytes the total length of its files
/// @param holeBytes the part of that length that is in holes of sparse files
/// @param largestBytes the space that its largest file uses
record DirectorySize(long diskBytes, long fileBytes, long holeBytes, long largestBytes) {
    /// The space that a transfer needs. With holes, rsync builds each file next to its previous version.
    long neededBytes() {
        return diskBytes + (holeBytes > 0 ? largestBytes : 0);
    }

    static DirectorySize measure(SshSession session, String directory) throws InterruptedException {
        long[] numbers =
                session.require(
                                "measure " + directory,
                                MoveScript.MEASURE.command(List.of(directory)))
                        .stdout()
                        .lines()
                        .mapToLong(Long::parseLong)
                        .toArray();
        return new DirectorySize(numbers[0] * 1024, numbers[1], numbers[2], numbers[3]);
    }
}
