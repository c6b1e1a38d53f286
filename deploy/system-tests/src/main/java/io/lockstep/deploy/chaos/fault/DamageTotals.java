package io.lockstep.deploy.chaos.fault;

/** The counts of a run's disk faults. Not thread-safe. */
final class DamageTotals
{
    int faultCount;
    int damageCount;
    long durationMs;
    int paidTwiceCount;
    int operatorActionCount;
    int restartCount;
    long repairCount;

    @Override
    public String toString()
    {
        return "disk faults " + faultCount + ", " + durationMs / Math.max(1, faultCount) + " ms each: damages " +
            damageCount + ", repairs " + repairCount + ", restarts after an exit " + restartCount + ", paid twice " +
            paidTwiceCount + ", operator actions " + operatorActionCount;
    }
}
