package belt.farm;

import belt.core.shell.AuthorizedKeysEdit;
import belt.daemon.trust.SshAccess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Edits the one `authorized_keys` file of a simulated machine as belt's script does.
record SimulatedSshAccess(MachineDisk disk) implements SshAccess {
    @Override
    public String edit(AuthorizedKeysEdit edit, List<String> old, String key, String mark) {
        List<String> lines = disk.read(SimulatedMachine.AUTHORIZED_KEYS).lines().toList();
        var kept = new ArrayList<>(lines);
        boolean hasOld = kept.removeIf(line -> old.stream().anyMatch(line::contains));
        boolean hasNew = lines.stream().anyMatch(line -> line.contains(key));
        switch (edit) {
            case LIST -> {
                return (hasOld ? "old\n" : "") + (hasNew ? "new\n" : "");
            }
            case ADD -> {
                if (hasOld && !hasNew) {
                    write(Stream.concat(lines.stream(), Stream.of(key)).toList());
                }
            }
            case REMOVE, REVOKE -> write(kept);
        }
        return "";
    }

    private void write(List<String> lines) {
        try {
            disk.write(SimulatedMachine.AUTHORIZED_KEYS, String.join("\n", lines) + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String hostKey() {
        return disk.read(SimulatedMachine.HOST_KEY);
    }
}
