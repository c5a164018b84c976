package belt.playbooks.task;

import java.util.List;

/// An argument that a module takes, and which values are valid.
///
/// @param words the valid values of a `WORD`; empty otherwise
public record ModuleArgument(String name, Type type, List<String> words) {
    static final String PACKAGE_STATES = "state=present|installed|latest|absent|removed";
    static final String RPM_OPTIONS =
            " enablerepo disablerepo disable_gpg_check:flag allow_downgrade:flag";
    static final String SERVICE_STATES = "state=started|stopped|restarted|reloaded";

    public enum Type {
        ANY,
        FLAG,
        NUMBER,
        MODE,
        WORD
    }

    /// @param written `name`, `name:flag`, `name:number`, `name:mode`, or `name=one|another`
    static ModuleArgument parse(String written) {
        String[] words = written.split("=", 2);
        if (words.length == 2) {
            return new ModuleArgument(words[0], Type.WORD, List.of(words[1].split("\\|")));
        }
        String[] typed = written.split(":", 2);
        Type type =
                switch (typed.length == 2 ? typed[1] : "") {
                    case "" -> Type.ANY;
                    case "flag" -> Type.FLAG;
                    case "number" -> Type.NUMBER;
                    case "mode" -> Type.MODE;
                    default -> throw new IllegalArgumentException(written);
                };
        return new ModuleArgument(typed[0], type, List.of());
    }
}
