package io.lockstep.projection;

import io.lockstep.sbe.client.PayoutState;

import java.time.Instant;

/** The explanatory texts that a payment system gets, identical over HTTP and Kafka. Stateless. */
public final class PayoutTexts
{
    private PayoutTexts()
    {
    }

    /**
     * Explains why a withdrawal's result is withheld in this state, and how to resolve that; null if the result is not
     * withheld.
     */
    public static String whyWithheld(final PayoutState state)
    {
        return switch (state)
        {
            case NO_STANDBY -> "the payout fence is set, and the standby has not acknowledged the withdrawal; " +
                "start the standby, or, if nobody has promoted it, run: lockstep admin lift-fence";
            case UNCONFIRMED -> "the request may be from before a restore or a promotion, and paid then; it " +
                "waits for lockstep loss apply and open, and a hold also for lockstep admin confirm-hold";
            default -> null;
        };
    }

    /** The further cause of STALE_REQUEST at a restored site, to append to the usual one. */
    public static String staleSuffix(final long siteEpoch)
    {
        return 0 == siteEpoch ? "" : "; except for a deposit, it must also be later than the corrections of the " +
            "restore at " + Instant.ofEpochMilli(siteEpoch) + ", which may have lost its verdict, and for a " +
            "withdrawal or a transfer a minute later than the end of lockstep loss apply";
    }
}
