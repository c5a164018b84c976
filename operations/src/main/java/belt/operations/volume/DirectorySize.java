package belt.operations.volume;

import belt.provision.ssh.SshSession;
import java.util.List;

/// An estimate of the size of a directory on a node.
///
/// @param diskBytes the space that it uses
/// @param fileBytes the total length of its files
/// @param holeBytes the part of that length that is in holes of sparse files
record DirectorySize(long diskBytes, long fileBytes, long holeBytes) {
    static DirectorySize measure(SshSession session, String directory) throws InterruptedException {
        long[] numbers =
                session.require(
                                "measure " + directory,
                                MoveScript.MEASURE.command(List.of(directory)))
                        .stdout()
                        .lines()
                        .mapToLong(Long::parseLong)
                        .toArray();
        return new DirectorySize(numbers[0] * 1024, numbers[1], numbers[2]);
    }
}
