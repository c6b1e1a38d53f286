package io.lockstep.deploy.chaos;

import io.lockstep.sbe.common.RejectCode;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Evaluates an overload by counts and not by times, so that a busy machine causes no false alarm. A light user's wait
 * is the number of flood orders that were in flight when the user sent an order, and were answered before that order.
 * Not thread-safe.
 */
final class FloodTally
{
    static final int MAX_IN_FLIGHT = 32_768;

    /**
     * The limit for a light user's wait. It is most of what the flooder may have in flight, and far more than the
     * leader admits at once.
     */
    private static final int MAX_WAIT_ORDERS = MAX_IN_FLIGHT / 4 * 3;

    private final Map<RejectCode, Long> wrongRejects = new EnumMap<>(RejectCode.class);
    private long sentCount;
    private long answeredCount;
    private long backPressureCount;
    private long unknownCount;
    private long servedCount;
    private long sentBeforeLight;
    private long answeredBeforeLight;
    private long longestWaitOrders;

    void onSent(final boolean isFlood)
    {
        if (isFlood)
        {
            sentCount++;
        }
        else
        {
            sentBeforeLight = sentCount;
            answeredBeforeLight = answeredCount;
        }
    }

    void onBackPressure()
    {
        backPressureCount++;
    }

    /** Every order is valid and funded, so the only right reject is {@code BUSY} for the flooder. */
    void onAnswer(final boolean isFlood, final RejectCode code)
    {
        if (RejectCode.NONE != code && !(isFlood && RejectCode.BUSY == code))
        {
            wrongRejects.merge(code, 1L, Long::sum);
        }
        if (isFlood)
        {
            answeredCount++;
        }
        else
        {
            servedCount++;
            longestWaitOrders =
                Math.max(longestWaitOrders, Math.min(sentBeforeLight, answeredCount) - answeredBeforeLight);
        }
    }

    void onUnknown(final long count)
    {
        unknownCount += count;
    }

    long sentCount()
    {
        return sentCount;
    }

    List<String> findings()
    {
        final List<String> findings = new ArrayList<>();
        if (0 == answeredCount || 0 == servedCount)
        {
            findings.add("the flooder got " + answeredCount + " answers, and the light user " + servedCount);
        }
        if (unknownCount > 0)
        {
            findings.add(unknownCount + " unknown outcomes");
        }
        if (!wrongRejects.isEmpty())
        {
            findings.add("valid orders were rejected: " + wrongRejects);
        }
        if (longestWaitOrders > MAX_WAIT_ORDERS)
        {
            findings.add("a light user waited behind " + longestWaitOrders + " orders, over " + MAX_WAIT_ORDERS);
        }
        return findings;
    }

    @Override
    public String toString()
    {
        return "the flooder sent " + sentCount + " orders, and met back pressure " + backPressureCount + " times; " +
            "a light user got " + servedCount + " answers, behind at most " + longestWaitOrders + " of them";
    }
}
