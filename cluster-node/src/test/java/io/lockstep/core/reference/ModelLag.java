package io.lockstep.core.reference;

import io.lockstep.core.StateVisitor;
import io.lockstep.core.limit.LimitKind;
import io.lockstep.core.types.RejectCode;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The limit on settlement lag. */
final class ModelLag
{
    private record Sample(long eventSeq, long timeNs)
    {
    }

    long nowNs;
    private final List<Sample> samples = new ArrayList<>();
    private int limitSeconds;

    Answer set(final int seconds)
    {
        Refused.when(0 != seconds && (seconds < 120 || seconds > 86_400), RejectCode.INVALID_REFERENCE_DATA);
        if (seconds == limitSeconds)
        {
            return Answer.duplicate();
        }
        limitSeconds = seconds;
        samples.removeIf((sample) -> 0 == seconds);
        return Answer.done();
    }

    Answer onTick(final long lastEventSeq, final long settledSeq)
    {
        samples.removeIf((sample) -> sample.eventSeq <= settledSeq);
        if (0 != limitSeconds && lastEventSeq > settledSeq && samples.stream().allMatch(
            (sample) -> sample.eventSeq < lastEventSeq && nowNs - sample.timeNs >= limitNs() / 60))
        {
            samples.add(new Sample(lastEventSeq, nowNs));
        }
        if (samples.size() > 128)
        {
            samples.remove(1);
        }
        return Answer.done();
    }

    void check()
    {
        Refused.when(samples.stream().anyMatch((sample) -> nowNs - sample.timeNs > limitNs()), RejectCode.BUSY);
    }

    void showLimit(final StateVisitor visitor)
    {
        if (0 != limitSeconds)
        {
            visitor.onLimit(LimitKind.SETTLEMENT_LAG, limitSeconds);
        }
    }

    void show(final StateVisitor visitor)
    {
        samples.forEach((sample) -> visitor.onUnsettled(sample.eventSeq, sample.timeNs));
    }

    private long limitNs()
    {
        return TimeUnit.SECONDS.toNanos(limitSeconds);
    }
}
