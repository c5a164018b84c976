package belt.cli.command.compose;

import belt.core.ProblemCode;

/// Why a preview cannot be deployed, or a rehearsal has not passed.
public enum PreviewProblem implements ProblemCode {
    OTHER_DATA("stack.preview-data", "Remove the preview, or choose another name"),
    RELEASE_FAILED("stack.rehearsal-failed", "Fix the release, then rehearse it again"),
    NO_VERDICT("stack.rehearsal-incomplete", "Fix the cause, then rehearse the release again");

    private final String id;
    private final String fix;

    PreviewProblem(String id, String fix) {
        this.id = id;
        this.fix = fix;
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public String fix() {
        return fix;
    }
}
