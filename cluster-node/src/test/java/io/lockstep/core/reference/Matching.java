package io.lockstep.core.reference;

import io.lockstep.core.types.SelfTradePrevention;

import java.util.List;

/**
 * The reference model's matching rules: which orders trade, how much, and when matching stops. The effects are applied
 * elsewhere, so that the same rules serve both real and simulated matching.
 */
final class Matching
{
    /** Why an incoming order stopped. */
    enum Stop
    {
        /** Nothing is left of it, or by quote quantity not enough for a lot. */
        DONE,
        /** It met its owner and ends. */
        SELF_TRADE,
        /** No resting order remains within the taker's limit. */
        OUT_OF_REACH,
        /** What it may spend does not buy a lot at the next price. */
        AFFORDS_NONE,
        /** It has met as many resting orders as it may. */
        FILL_LIMIT
    }

    /** What a meeting brings about. Quantities of both orders and the queue are kept by the caller. */
    interface Effects
    {
        /** Both orders already show their state after it. */
        void fill(ModelOrder taker, ModelOrder maker, long lots);

        /** Comes before the effects of a self-trade. */
        void prevent(ModelOrder taker, ModelOrder maker, long lots);

        /** Ends because its owner came. */
        void expireMaker(ModelOrder maker);

        /** Both still show their state before it. */
        void decrement(ModelOrder taker, ModelOrder maker, long lots);
    }

    private Matching()
    {
    }

    /** @param maxFills 0 for no limit. */
    static Stop run(
        final ModelOrder taker,
        final long limitTicks,
        final int maxFills,
        final ModelInstrument instrument,
        final Effects effects)
    {
        final List<ModelOrder> makers = instrument.opposite(taker.side);
        for (long met = 0; !taker.isDone(); met++)
        {
            if (makers.isEmpty() || !taker.accepts(makers.get(0).priceTicks, limitTicks))
            {
                return Stop.OUT_OF_REACH;
            }
            final ModelOrder maker = makers.get(0);
            final long wanted = taker.wantedLots(maker.priceTicks);
            if (0 == wanted)
            {
                return Stop.AFFORDS_NONE;
            }
            if (0 != maxFills && met == maxFills)
            {
                return Stop.FILL_LIMIT;
            }
            final boolean isOwn = maker.account == taker.account;
            final SelfTradePrevention mode = isOwn ? taker.selfTradePrevention : SelfTradePrevention.NONE;
            final long lots = Math.min(wanted, maker.shown);
            if (SelfTradePrevention.NONE != mode)
            {
                effects.prevent(taker, maker, lots);
            }
            if (SelfTradePrevention.NONE == mode)
            {
                taker.onFill(lots, maker.priceTicks);
                maker.onFill(lots, maker.priceTicks);
                effects.fill(taker, maker, lots);
                requeue(maker, instrument);
            }
            else if (SelfTradePrevention.DECREMENT == mode)
            {
                effects.decrement(taker, maker, lots);
                requeue(maker, instrument);
            }
            else
            {
                if (SelfTradePrevention.EXPIRE_TAKER != mode)
                {
                    makers.remove(maker);
                    effects.expireMaker(maker);
                }
                if (SelfTradePrevention.EXPIRE_MAKER != mode)
                {
                    return Stop.SELF_TRADE;
                }
            }
        }
        return Stop.DONE;
    }

    /** An order that shows nothing any more leaves, or shows its next part behind the others at its price. */
    private static void requeue(final ModelOrder maker, final ModelInstrument instrument)
    {
        if (0 == maker.shown)
        {
            instrument.side(maker.side).remove(maker);
            if (maker.leaves > 0)
            {
                instrument.rest(maker);
            }
        }
    }
}
