package io.lockstep.gateway.model.history;

/** The inclusive range of events whose audit events and rejects the store has. */
public record TrailCoverage(long firstSeq, long lastSeq)
{
}
