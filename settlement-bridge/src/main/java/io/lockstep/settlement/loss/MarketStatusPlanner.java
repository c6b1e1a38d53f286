package io.lockstep.settlement.loss;

import io.lockstep.client.event.EventView;
import io.lockstep.sbe.client.HaltTradingDecoder;
import io.lockstep.sbe.common.InstrumentStatus;
import io.lockstep.sbe.event.CommandAttributedDecoder;
import io.lockstep.sbe.event.InstrumentCreatedDecoder;
import io.lockstep.sbe.event.InstrumentStatusChangedDecoder;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Derives the corrections of the markets' statuses. Only HaltTrading makes a halt that a resume undoes, and it stops
 * all markets. So each market first gets its status from before the halt, then the halt is repeated, and then the
 * statuses that were set after it. Single-threaded.
 */
final class MarketStatusPlanner
{
    private final MarketNames names;
    /** By instrument id. */
    private final Map<Integer, Correction> statuses = new LinkedHashMap<>();
    /** The markets that wait for a resume. */
    private final Set<Integer> halted = new HashSet<>();
    private long lastHaltSeq;
    /** The sequence number of the next event, if that continues a HaltTrading. */
    private long nextOfHaltSeq;

    MarketStatusPlanner(final MarketNames names)
    {
        this.names = names;
    }

    /** @param isNew false if an earlier record has the event. */
    void onEvent(final EventView event, final boolean isNew)
    {
        // A repeated halt would undo the statuses that an earlier record has corrected, so those are set again after
        // it.
        final boolean isNeeded = isNew || !halted.isEmpty();
        if (InstrumentStatusChangedDecoder.TEMPLATE_ID == event.templateId())
        {
            onStatus(event, event.instrumentStatus(), isNeeded);
        }
        else if (event.isSkippable() && nextOfHaltSeq == event.header().eventSeq() ||
            CommandAttributedDecoder.TEMPLATE_ID == event.templateId() &&
            HaltTradingDecoder.TEMPLATE_ID == event.attribution().refTemplateId())
        {
            continueHalt(event);
        }
        else if (InstrumentCreatedDecoder.TEMPLATE_ID == event.templateId() && !halted.isEmpty() &&
            isTrading(event.instrument().instrumentStatus()))
        {
            // Creations are corrected first, so the halt stops this market too.
            set(event, event.instrument().instrumentId(), event.instrument().instrumentStatus());
        }
    }

    private void onStatus(final EventView event, final InstrumentStatusChangedDecoder it, final boolean isNeeded)
    {
        // SetInstrumentStatus halts with a single event.
        final boolean isHalt = InstrumentStatus.HALT == it.instrumentStatus() && isTrading(it.oldStatus()) &&
            (nextOfHaltSeq == event.header().eventSeq() || 0 == event.header().lastOfCommand());
        statuses.remove(it.instrumentId());
        halted.remove(it.instrumentId());
        if (isNeeded)
        {
            set(event, it.instrumentId(), isHalt ? it.oldStatus() : it.instrumentStatus());
        }
        if (isNeeded && isHalt)
        {
            halted.add(it.instrumentId());
            lastHaltSeq = event.header().eventSeq();
            continueHalt(event);
        }
    }

    private void continueHalt(final EventView event)
    {
        nextOfHaltSeq = 0 == event.header().lastOfCommand() ? event.header().eventSeq() + 1 : 0;
    }

    private static boolean isTrading(final InstrumentStatus status)
    {
        return InstrumentStatus.TRADING == status || InstrumentStatus.POST_ONLY == status;
    }

    private void set(final EventView event, final int instrumentId, final InstrumentStatus status)
    {
        statuses.put(instrumentId, new Correction(event.header().eventSeq(), CorrectionAction.SET_MARKET_STATUS, 0,
            names.symbol(instrumentId), "", "", Correction.arguments("instrumentId", instrumentId, "status", status)));
    }

    List<Correction> finish()
    {
        final List<Correction> all = new ArrayList<>(statuses.values());
        if (!halted.isEmpty())
        {
            final int before = (int)all.stream().filter((status) -> status.eventSeq() <= lastHaltSeq).count();
            all.add(before, new Correction(lastHaltSeq, CorrectionAction.HALT_TRADING, 0, "", "", "", ""));
        }
        return all;
    }
}
