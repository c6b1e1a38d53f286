package io.lockstep.settlement.loss;

import io.lockstep.client.AccountRequest;
import io.lockstep.client.ExchangeCommands;
import io.lockstep.client.event.EventType;
import io.lockstep.client.event.EventView;
import io.lockstep.sbe.client.HaltTradingDecoder;
import io.lockstep.sbe.client.ResumeTradingDecoder;
import io.lockstep.sbe.client.UpdateAccountDecoder;
import io.lockstep.sbe.common.AccountStatus;
import io.lockstep.sbe.common.InstrumentStatus;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;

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
    /** The accounts whose update changed nothing, and is presumed to be a freeze. */
    private final Set<Long> presumedIds = new HashSet<>();
    /** The statuses that a correction has set after the operators' last change. */
    private final Map<Long, AccountStatus> correctedAccounts = new HashMap<>();
    private final Map<Integer, InstrumentStatus> correctedMarkets = new HashMap<>();
    private boolean isHalted;

    /** The events that {@link #needs} selects of a command that was not rejected. */
    record Command(List<byte[]> events, boolean isCorrection)
    {
    }

    /** Whether {@link #onCommand} needs this event. */
    static boolean needs(final EventView event)
    {
        return EventType.ACCOUNT_CHANGED == event.type() || EventType.INSTRUMENT_STATUS_CHANGED == event.type() ||
            EventType.INSTRUMENT_CREATED == event.type() ||
            EventType.COMMAND_ATTRIBUTED == event.type() && COMMANDS.contains(event.attribution().refTemplateId());
    }

    void onCommand(final Command command)
    {
        boolean isOfAllMarkets = false;
        for (final byte[] bytes : command.events())
        {
            final EventView event = new EventView().wrap(new UnsafeBuffer(bytes), 0);
            if (command.isCorrection())
            {
                onCorrection(event);
            }
            else if (EventType.ACCOUNT_CHANGED == event.type())
            {
                accounts.put(event.accountChanged().accountId(), event.accountChanged().accountStatus());
                presumedIds.remove(event.accountChanged().accountId());
                correctedAccounts.remove(event.accountChanged().accountId());
            }
            else if (EventType.INSTRUMENT_STATUS_CHANGED == event.type())
            {
                correctedMarkets.remove(event.instrumentStatus().instrumentId());
                if (!isOfAllMarkets)
                {
                    markets.put(event.instrumentStatus().instrumentId(), event.instrumentStatus().instrumentStatus());
                }
            }
            else if (EventType.COMMAND_ATTRIBUTED == event.type())
            {
                isOfAllMarkets = UpdateAccountDecoder.TEMPLATE_ID != event.attribution().refTemplateId();
                if (isOfAllMarkets)
                {
                    isHalted = HaltTradingDecoder.TEMPLATE_ID == event.attribution().refTemplateId();
                }
                else
                {
                    // Presume a freeze: freezing an account that the backup already has as frozen emits no other event.
                    final long accountId = event.attribution().accountId();
                    if (null == accounts.putIfAbsent(accountId, AccountStatus.CANCEL_ONLY))
                    {
                        presumedIds.add(accountId);
                        correctedAccounts.remove(accountId);
                    }
                }
            }
        }
    }

    private void onCorrection(final EventView event)
    {
        if (EventType.ACCOUNT_CHANGED == event.type())
        {
            correctedAccounts.put(event.accountChanged().accountId(), event.accountChanged().accountStatus());
        }
        else if (EventType.INSTRUMENT_STATUS_CHANGED == event.type())
        {
            correctedMarkets.put(event.instrumentStatus().instrumentId(), event.instrumentStatus().instrumentStatus());
        }
        else if (EventType.INSTRUMENT_CREATED == event.type())
        {
            correctedMarkets.put(event.instrument().instrumentId(), event.instrument().instrumentStatus());
        }
    }

    /**
     * Returns the commands that restore what corrections have lifted. A halt of all trading comes last.
     *
     * @param known the restrictions that the corrections have respected.
     */
    List<ToLongFunction<ExchangeCommands>> repairs(final RestrictionTracker known)
    {
        final List<ToLongFunction<ExchangeCommands>> repairs = new ArrayList<>();
        correctedAccounts.forEach((id, status) ->
        {
            // A freeze that was already presumed when the corrections ran needs no repair. They left the status alone,
            // so there was no such freeze.
            if (relaxes(id, status) && !(presumedIds.contains(id) && known.presumedIds.contains(id)))
            {
                repairs.add((to) -> to.updateAccount(
                    new AccountRequest().accountId(id).accountStatus(accounts.get(id))));
            }
        });
        correctedMarkets.forEach((id, status) ->
        {
            if (relaxes(id, status))
            {
                repairs.add((to) -> to.setInstrumentStatus(id, markets.get(id)));
            }
        });
        if (isHalted && (correctedMarkets.containsValue(InstrumentStatus.TRADING) ||
            correctedMarkets.containsValue(InstrumentStatus.POST_ONLY)))
        {
            repairs.add(ExchangeCommands::haltTrading);
        }
        return repairs;
    }

    private boolean relaxes(final long accountId, final AccountStatus status)
    {
        return status.value() < accounts.getOrDefault(accountId, AccountStatus.ACTIVE).value();
    }

    private boolean relaxes(final int instrumentId, final InstrumentStatus status)
    {
        return STRICTNESS.indexOf(status) <
            STRICTNESS.indexOf(markets.getOrDefault(instrumentId, InstrumentStatus.TRADING));
    }

    /** Whether the correction would relax the status that an operator has given its account or market. */
    boolean isLiftedBy(final Correction it)
    {
        return switch (it.action())
        {
            case UPDATE_ACCOUNT -> relaxes(it.accountId(), AccountStatus.valueOf(it.text("status")));
            case SET_MARKET_STATUS -> relaxes(it.integer("instrumentId"), InstrumentStatus.valueOf(it.text("status")));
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
