package belt.operations.diagnosis.bench;

import belt.core.ProblemCode;

/// Why a cluster is not measured, or results not compared.
public enum BenchProblem implements ProblemCode {
    UNREADABLE("bench.unreadable", "Write one with belt bench run --save FILE"),
    TOO_FEW_MANAGERS("bench.too-few-managers", "Make more managers with belt node promote NODE"),
    TOO_SLOW("bench.too-slow", "Look for the cause with belt doctor");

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
