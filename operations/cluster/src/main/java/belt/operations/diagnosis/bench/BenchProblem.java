package belt.operations.diagnosis.bench;

import belt.core.ProblemCode;

/// Why a cluster is not measured, or results not compared.
public enum BenchProblem implements ProblemCode {
    UNREADABLE("bench.unreadable", "Create a results file with belt bench run --save FILE"),
    TOO_FEW_MANAGERS("bench.too-few-managers", "Add managers with belt node promote NODE"),
    TOO_SLOW("bench.too-slow", "Run belt doctor to find the cause");

    private final String id;
    private final String fix;

    BenchProblem(String id, String fix) {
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
