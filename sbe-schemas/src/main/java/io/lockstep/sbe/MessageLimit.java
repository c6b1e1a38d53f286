package io.lockstep.sbe;

import io.lockstep.sbe.client.CancelAllAfterEncoder;
import io.lockstep.sbe.client.CancelConnectionOrdersEncoder;
import io.lockstep.sbe.client.CancelOrderEncoder;
import io.lockstep.sbe.client.CancelOrderListEncoder;
import io.lockstep.sbe.client.MassCancelEncoder;
import io.lockstep.sbe.client.ReplaceQuotesEncoder;

/** The values of SetMessageLimit's {@code messagesPerSecond}, and the rules on which nodes and clients must agree. */
public final class MessageLimit
{
    public static final int FEATURE_LEVEL = 9;
    public static final int UNLIMITED = 0;
    /** For one key: removes its own limit, so that the limit for all keys applies. */
    public static final int OF_ALL_KEYS = -1;
    /** The lowest limit. At this rate the largest ReplaceQuotes costs less than half a second of usage. */
    public static final int MIN = 100;
    public static final int MAX = 1_000_000;
    /** The limit that the launcher and the gateway set after a genesis, from the defaults of 0.8 on. */
    public static final int OF_NEW_EXCHANGE = 5_000;
    /** The cap on a key's usage. It makes a lockout end before a client's default reply timeout. */
    public static final long MAX_USAGE_NS = 3_000_000_000L;
    /** The valid values, for error messages. */
    public static final String RANGE = MIN + " to " + MAX + ", 0 for no limit, or for one key -1";

    private MessageLimit()
    {
    }

    public static boolean isValid(final int messagesPerSecond, final boolean isOfOneKey)
    {
        return UNLIMITED == messagesPerSecond || OF_ALL_KEYS == messagesPerSecond && isOfOneKey ||
            messagesPerSecond >= MIN && messagesPerSecond <= MAX;
    }

    /** @param levelCount of a ReplaceQuotes, and otherwise 0. */
    public static int messageCount(final int levelCount)
    {
        return Math.max(1, levelCount);
    }

    /** Whether a command may use the room that is left for cancels. */
    public static boolean isCancel(final int templateId, final int levelCount)
    {
        return switch (templateId)
        {
            case CancelOrderEncoder.TEMPLATE_ID, CancelOrderListEncoder.TEMPLATE_ID, MassCancelEncoder.TEMPLATE_ID,
                CancelConnectionOrdersEncoder.TEMPLATE_ID, CancelAllAfterEncoder.TEMPLATE_ID -> true;
            case ReplaceQuotesEncoder.TEMPLATE_ID -> 0 == levelCount;
            default -> false;
        };
    }
}
