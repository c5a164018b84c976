package belt.model.deploy;

import java.time.Duration;

/// How long the leader waits for one thing.
///
/// @param sliding whether the time starts again when more tasks run than ever before
public record TimeLimit(Duration duration, boolean sliding) {}
