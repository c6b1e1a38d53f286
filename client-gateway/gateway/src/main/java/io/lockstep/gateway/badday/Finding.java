package io.lockstep.gateway.badday;

import java.util.List;

/**
 * A mistake of the bot, or a doubt, with its evidence. Immutable.
 *
 * @param count of the mistakes that it stands for: all requests during one ban are one finding.
 */
record Finding(Kind kind, long timeMs, long count, List<Long> orderIds, String evidence)
{
    enum Kind
    {
        DOUBLED_ORDER,
        FORGOTTEN_ORDER,
        REQUEST_DURING_BAN,
        /** No mistake: the exchange cannot tell a repeat from an equal order that was meant. */
        POSSIBLY_DOUBLED_ORDER
    }
}
