package io.lockstep.settlement.loss;

import io.lockstep.client.event.EventType;
import io.lockstep.client.event.EventView;
import io.lockstep.sbe.client.HaltTradingDecoder;
import io.lockstep.sbe.client.ResumeTradingDecoder;
import io.lockstep.sbe.client.UpdateAccountDecoder;
import io.lockstep.sbe.common.AccountStatus;
import io.lockstep.sbe.common.InstrumentStatus;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The freezes and halts that operators have made since a restore. No correction may lift them. Single-threaded. */
final class RestrictionTracker
{
    /** From the fewest restrictions to the most. */
    private static final List<InstrumentStatus> STRICTNESS = List.of(InstrumentStatus.TRADING,
        InstrumentStatus.POST_ONLY, InstrumentStatus.PRE_OPEN, InstrumentStatus.CANCEL_ONLY, InstrumentStatus.HALT,
        InstrumentStatus.DELISTED);
    private static final Set<Integer> COMMANDS =
        Set.of(UpdateAccountDecoder.TEMPLATE_ID, HaltTradingDecoder.TEMPLATE_ID, ResumeTradingDecoder.TEMPLATE_ID);

    private final Map<Long, AccountStatus> accounts = new HashMap<>();
    private final Map<Integer, InstrumentStatus> markets = new HashMap<>();
    private boolean isHalted;

    /** Whether {@link #onCommand} needs this event. */
    static boolean needs(final EventView event)
    {
        return EventType.ACCOUNT_CHANGED == event.type() || EventType.INSTRUMENT_STATUS_CHANGED == event.type() ||
            EventType.COMMAND_ATTRIBUTED == event.type() && COMMANDS.contains(event.attribution().refTemplateId());
    }

    /** Takes the events of a command that is neither a correction nor rejected. */
    void onCommand(final List<byte[]> events)
    {
        final EventView event = new EventView();
        for (final byte[] bytes : events)
        {
            event.wrap(new UnsafeBuffer(bytes), 0);
            if (EventType.ACCOUNT_CHANGED == event.type())
            {
                accounts.put(event.accountChanged().accountId(), event.accountChanged().accountStatus());
            }
            else if (EventType.INSTRUMENT_STATUS_CHANGED == event.type())
            {
                markets.put(event.instrumentStatus().instrumentId(), event.instrumentStatus().instrumentStatus());
            }
            else if (UpdateAccountDecoder.TEMPLATE_ID == event.attribution().refTemplateId())
            {
                // The freeze of an account that the backup has as frozen emits no other event.
                accounts.putIfAbsent(event.attribution().accountId(), AccountStatus.CANCEL_ONLY);
            }
            else
            {
                isHalted = HaltTradingDecoder.TEMPLATE_ID == event.attribution().refTemplateId();
                return;
            }
        }
    }

    /** Whether the correction would relax the status that an operator has given its account or market. */
    boolean isLiftedBy(final Correction it)
    {
        return switch (it.action())
        {
            case UPDATE_ACCOUNT -> AccountStatus.valueOf(it.text("status")).value() <
                accounts.getOrDefault(it.accountId(), AccountStatus.ACTIVE).value();
            case SET_MARKET_STATUS -> STRICTNESS.indexOf(InstrumentStatus.valueOf(it.text("status"))) <
                STRICTNESS.indexOf(markets.getOrDefault(it.integer("instrumentId"), InstrumentStatus.TRADING));
            default -> false;
        };
    }

    /** Whether a halt of all trading must be repeated after the correction. A resume then gives the lost status. */
    boolean needsHaltAfter(final Correction it)
    {
        return isHalted &&
            (CorrectionAction.SET_MARKET_STATUS == it.action() || CorrectionAction.CREATE_MARKET == it.action());
    }
}
