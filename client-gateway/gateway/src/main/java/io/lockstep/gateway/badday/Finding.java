package io.lockstep.gateway.badday;

import java.util.List;

/**
 * A mistake of the bot, or a suspected one, with its evidence. Immutable.
 *
 * @param count the number of mistakes that it covers. For example, all requests during one ban make one finding.
 */
record Finding(Kind kind, long timeMs, long count, List<Long> orderIds, String evidence)
{
    enum Kind
    {
        DOUBLED_ORDER,
        FORGOTTEN_ORDER,
        REQUEST_DURING_BAN,
        /**
         * Not counted as a mistake, because the exchange cannot distinguish an accidental repeat from an intended
         * identical order.
         */
        POSSIBLY_DOUBLED_ORDER
    }
}
