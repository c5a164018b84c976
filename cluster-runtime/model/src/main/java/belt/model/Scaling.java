package belt.model;

import java.time.Instant;

/// A change of a service's replicas that the leader made because of its load.
///
/// @param at leader's clock
/// @param reason for people
public record Scaling(Instant at, long from, long to, String reason) {}
