package belt.model.deploy;

import java.util.List;

/// Asks the leader to report on some services until all of them meet their expectations.
public record WaitRequest(List<Expectation> expectations, TimeLimit limit) {
    /// Keeps the request within the API's limit for a URL.
    public static final int MAX_EXPECTATIONS = 300;
}
