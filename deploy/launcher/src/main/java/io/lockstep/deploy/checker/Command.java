package io.lockstep.deploy.checker;

/** A group of events. The first sequence number orders commands, and serves as the checker's logical time. */
final class Command
{
    final long firstSeq;
    final long timeMs;
    long lastSeq;

    Command(final long firstSeq, final long timeMs)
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
