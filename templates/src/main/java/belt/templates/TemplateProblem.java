package belt.templates;

import belt.core.ProblemCode;

/// Problems of rendering node files and cluster files.
public enum TemplateProblem implements ProblemCode {
    VALUE_UNUSABLE(
            "template.value-unusable", "Remove the line break or control character from the value"),
    BROKEN("template.broken", "Correct the template at the reported line");

    private final String id;
    private final String fix;

    TemplateProblem(String id, String fix) {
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
