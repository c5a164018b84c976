package belt.cli.term;

/// Text of other machines on the operator's terminal, which must not obey it.
public final class VisibleText {
    private VisibleText() {}

    /// Control characters as `^[`, except line ends and tabs.
    public static String of(String text) {
        StringBuilder visible = null;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            boolean lineEnd = c == '\r' && i + 1 < text.length() && text.charAt(i + 1) == '\n';
            boolean plain = c == '\n' || c == '\t' || lineEnd || !Character.isISOControl(c);
            if (visible == null && !plain) {
                visible = new StringBuilder(text.substring(0, i));
            }
            if (visible != null) {
                visible.append(plain ? String.valueOf(c) : caret(c));
            }
        }
        return visible == null ? text : visible.toString();
    }

    /// As `cat -v` writes them.
    private static String caret(char c) {
        return c < 0x80 ? "^" + (char) (c ^ 0x40) : "M-^" + (char) (c - 0x40);
    }
}
