package io.lockstep.market;

import java.util.concurrent.TimeUnit;

/**
 * Chooses the interval between two steps of the market. Every order is recorded permanently, so the market slows down
 * while no other client is active. Single-threaded.
 */
final class Pace
{
    private static final long COMPANY_NS = TimeUnit.SECONDS.toNanos(30);

    private final long aloneNs;
    private final long inCompanyNs;
    private long othersEventCount = -1;
    private long companyNs;
    private boolean hasCompany;

    /**
     * @param aloneNs minimum interval while no other client is active.
     * @param inCompanyNs minimum interval for 30 s after the start, and after another client's event.
     */
    Pace(final long aloneNs, final long inCompanyNs)
    {
        this.aloneNs = aloneNs;
        this.inCompanyNs = inCompanyNs;
    }

    /**
     * Returns the minimum interval between two steps.
     *
     * @param eventCount events that other clients have caused so far.
     * @param nowNs from a monotonic clock.
     */
    long intervalNs(final long eventCount, final long nowNs)
    {
        if (eventCount != othersEventCount)
        {
            othersEventCount = eventCount;
            companyNs = nowNs;
            hasCompany = true;
        }
        hasCompany &= nowNs - companyNs < COMPANY_NS;
        return hasCompany ? inCompanyNs : aloneNs;
    }
}
