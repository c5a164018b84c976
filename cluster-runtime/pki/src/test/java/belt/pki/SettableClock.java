package belt.pki;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/// A clock that changes only when a test sets it.
public final class SettableClock implements InstantSource {
    private volatile Instant now = Instant.parse("2026-03-01T12:00:00Z");

    @Override
    public Instant instant() {
        return now;
    }

    public void advance(Duration time) {
        now = now.plus(time);
    }
}
