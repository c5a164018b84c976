package belt.core.shell;

/// Lets backups and moves read a volume whose content was adopted from a directory of its node.
public final class VolumeView {
    private VolumeView() {}

    /// Defines the shell function `in_volume_view`.
    public static ShellScript function() {
        return ShellScript.load(VolumeView.class, "volume-view.sh");
    }
}
