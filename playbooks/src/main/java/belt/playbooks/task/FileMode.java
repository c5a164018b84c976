package belt.playbooks.task;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The permissions that a task wants: octal digits, or changes as `chmod` reads them (`u=rwX,g+r,o=`).
///
/// @param octal all bits; -1 if it is a list of changes
/// @param changes in order
public record FileMode(int octal, List<Change> changes) {
    private static final Pattern OCTAL = Pattern.compile("0?[0-7]{3,4}");
    private static final Pattern CHANGE = Pattern.compile("([ugoa]*)((?:[-+=][rwxXstugo]*)+)");
    private static final Pattern OPERATION = Pattern.compile("([-+=])([rwxXstugo]*)");
    public static final int NEW_FILE = 0666; // both before the umask
    public static final int NEW_FOLDER = 0777;
    private static final int ALL = 07777;
    private static final int UMASK =
            022; // root's on the nodes; it counts where nobody is named, as in `+w`

    /// @param who of `ugo`
    /// @param operator `+`, `-` or `=`
    /// @param what letters of `rwxXst`, and of `ugo` to copy from
    private record Change(String who, boolean masked, char operator, String what) {}

    /// Empty if the text is no mode.
    static Optional<FileMode> parse(String text) {
        if (OCTAL.matcher(text).matches()) {
            return Optional.of(new FileMode(Integer.parseInt(text, 8), List.of()));
        }
        var changes = new ArrayList<Change>();
        for (String part : text.split(",", -1)) {
            Matcher change = CHANGE.matcher(part);
            if (!change.matches()) {
                return Optional.empty();
            }
            String who = change.group(1);
            boolean all = who.isEmpty() || who.contains("a");
            Matcher operation = OPERATION.matcher(change.group(2));
            while (operation.find()) {
                changes.add(
                        new Change(
                                all ? "ugo" : who,
                                who.isEmpty(),
                                operation.group(1).charAt(0),
                                operation.group(2)));
            }
        }
        return Optional.of(new FileMode(-1, List.copyOf(changes)));
    }

    /// The permissions of a file here. Windows has none: there, only the usual ones.
    public static int ofFile(Path file) throws IOException {
        boolean known = file.getFileSystem().supportedFileAttributeViews().contains("unix");
        return known && Files.getAttribute(file, "unix:mode") instanceof Integer mode
                ? mode & ALL
                : NEW_FILE & ~UMASK;
    }

    /// The permissions of a path that had others before.
    public int after(int before, boolean folder) {
        if (octal >= 0) {
            return octal;
        }
        int mode = before;
        for (Change change : changes) {
            for (int i = 0; i < change.who().length(); i++) {
                char who = change.who().charAt(i);
                int shift = "ogu".indexOf(who) * 3;
                int special = who == 'u' ? 04000 : who == 'g' ? 02000 : 01000;
                int bits = bits(change.what(), before, folder, who, shift);
                bits = change.masked() ? bits & ~UMASK : bits;
                mode =
                        switch (change.operator()) {
                            case '+' -> mode | bits;
                            case '-' -> mode & ~bits;
                            default -> mode & ~(7 << shift | special) | bits;
                        };
            }
        }
        return mode & ALL;
    }

    private static int bits(String what, int before, boolean folder, char who, int shift) {
        int bits = 0;
        for (int i = 0; i < what.length(); i++) {
            char letter = what.charAt(i);
            bits |=
                    switch (letter) {
                        case 'r' -> 4 << shift;
                        case 'w' -> 2 << shift;
                        case 'x' -> 1 << shift;
                        case 'X' -> folder || (before & 0111) != 0 ? 1 << shift : 0;
                        case 's' -> who == 'u' ? 04000 : who == 'g' ? 02000 : 0;
                        case 't' -> who == 'o' ? 01000 : 0;
                        default -> (before >> "ogu".indexOf(letter) * 3 & 7) << shift;
                    };
        }
        return bits;
    }
}
