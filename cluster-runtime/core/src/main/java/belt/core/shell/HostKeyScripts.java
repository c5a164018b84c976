package belt.core.shell;

/// Replaces a machine's SSH host key in two steps, so that clients can learn the new key before the machine presents it.
public final class HostKeyScripts {
    /// The comment of keys from user data.
    public static final String FIRST_BOOT = "belt-first-boot";

    private HostKeyScripts() {}

    /// Prints the public half of the pending key, which it creates if there is none.
    public static String create() {
        return ShellScript.load(HostKeyScripts.class, "create-host-key.sh").text();
    }

    /// Makes sshd present the pending key. Open connections continue.
    public static String activate() {
        return ShellScript.load(HostKeyScripts.class, "activate-host-key.sh").text();
    }

    /// Whether the line of a public key came from user data.
    public static boolean isFirstBoot(String line) {
        return line.strip().endsWith(" " + FIRST_BOOT);
    }
}
