package belt.provider.hetzner.testkit;

/// An error answer.
final class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1;

    final int status;
    final String code;

    Refusal(int status, String code, String message) {
        super(message);
        this.status = status;
        this.code = code;
    }

    static void unless(boolean valid, String field) {
        if (!valid) {
            throw new Refusal(422, "invalid_input", "invalid input in field '" + field + "'");
        }
    }

    static Refusal notFound(String what) {
        return new Refusal(404, "not_found", what + " not found");
    }
}
