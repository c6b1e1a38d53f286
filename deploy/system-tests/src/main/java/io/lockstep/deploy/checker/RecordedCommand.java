package io.lockstep.deploy.checker;

/** The events of one applied command. {@code firstSeq} orders commands, and serves as the checker's logical clock. */
final class RecordedCommand
{
    final long firstSeq;
    final long timeMs;
    long lastSeq;

    RecordedCommand(final long firstSeq, final long timeMs)
    {
        this.firstSeq = firstSeq;
        this.timeMs = timeMs;
    }

    @Override
    public String toString()
    {
        return "events " + firstSeq + " to " + lastSeq + " at " + timeMs;
    }
}
