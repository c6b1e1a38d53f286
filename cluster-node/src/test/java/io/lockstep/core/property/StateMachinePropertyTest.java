package io.lockstep.core.property;

import io.lockstep.core.CommandOutcome;
import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.core.StateAudit;
import io.lockstep.core.scenario.EventText;
import io.lockstep.core.types.RejectCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.math.BigInteger;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Properties that hold for any stream of commands. {@code -Dlockstep.seeds=N} runs N seeds, starting at
 * {@code -Dlockstep.seed=S}.
 */
class StateMachinePropertyTest
{
    private static final int COMMANDS = 6_000;
    /** What a workload without any of these would not try. */
    private static final Set<String> EVENTS_TO_COME = Set.of(
        "ACCEPTED", "REPLACED", "TRIGGERED", "TRADE", "TRADE auction", "REDUCED USER_REQUEST", "REDUCED SELF_TRADE",
        "FILLED BUDGET_SPENT", "CANCELED USER_REQUEST", "CANCELED MASS_CANCEL", "CANCELED INSTRUMENT_STATUS",
        "EXPIRED IOC_REMAINDER", "EXPIRED FOK_NOT_FILLABLE", "EXPIRED NO_LIQUIDITY", "EXPIRED SELF_TRADE",
        "EXPIRED PRICE_BAND", "EXPIRED BUDGET_SPENT", "EXPIRED GTD_EXPIRED", "STATUS_CHANGED PRE_OPEN",
        "STATUS_CHANGED TRADING", "STATUS_CHANGED HALT", "STATUS_CHANGED CANCEL_ONLY", "STATUS_CHANGED POST_ONLY",
        "STATUS_CHANGED DELISTED", "DEPOSIT", "WITHDRAWAL", "WITHDRAWAL_HOLD", "WITHDRAWAL_SETTLE",
        "WITHDRAWAL_RELEASE", "TRANSFER_OUT", "TRANSFER_IN", "ADJUSTMENT", "ACCOUNT_CHANGED", "FEES",
        "CANCELED ACCOUNT_STATUS", "EXPIRED ACCOUNT_STATUS");
    private static final Set<RejectCode> REFUSALS_TO_COME = EnumSet.of(
        RejectCode.INVALID_REQUEST_ID, RejectCode.INVALID_ENUM_VALUE, RejectCode.UNKNOWN_ACCOUNT,
        RejectCode.DUPLICATE_CLIENT_ORDER_ID, RejectCode.UNKNOWN_INSTRUMENT, RejectCode.INSTRUMENT_NOT_TRADING,
        RejectCode.INVALID_COMBINATION, RejectCode.INVALID_EXPIRY, RejectCode.INVALID_PRICE,
        RejectCode.PRICE_NOT_ON_TICK, RejectCode.PRICE_OUTSIDE_BAND, RejectCode.INVALID_QUANTITY,
        RejectCode.QUANTITY_NOT_ON_LOT, RejectCode.NO_LIQUIDITY,
        RejectCode.BELOW_MIN_NOTIONAL, RejectCode.ABOVE_MAX_NOTIONAL, RejectCode.WOULD_TAKE_LIQUIDITY,
        RejectCode.STOP_WOULD_TRIGGER, RejectCode.INSUFFICIENT_BALANCE, RejectCode.UNKNOWN_ORDER,
        RejectCode.ORDER_ALREADY_CLOSED, RejectCode.AMEND_NOT_SMALLER, RejectCode.STALE_REQUEST,
        RejectCode.ACCOUNT_NOT_ACTIVE, RejectCode.UNKNOWN_ASSET, RejectCode.INVALID_AMOUNT,
        RejectCode.DUPLICATE_TRANSFER_ID, RejectCode.UNKNOWN_TRANSFER, RejectCode.WRONG_TRANSFER_STATE,
        RejectCode.INVALID_REFERENCE_DATA);

    static LongStream seeds()
    {
        final long first = Long.getLong("lockstep.seed", 1);
        return LongStream.range(first, first + Long.getLong("lockstep.seeds", 4));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void shouldKeepEveryPromiseAfterEveryCommand(final long seed)
    {
        final EventText events = new EventText();
        final ExchangeStateMachine machine = new ExchangeStateMachine(events);
        Workload.setUp(machine);
        events.take();
        final Workload workload = new Workload(seed, 40);
        final Map<RejectCode, Integer> outcomes = new EnumMap<>(RejectCode.class);
        final SplittableRandom random = new SplittableRandom(seed);
        for (int i = 0; i < COMMANDS; i++)
        {
            final boolean isWatched = random.nextInt(20) == 0;
            final long timeBefore = machine.nowNs();
            workload.advance(machine);
            events.take();
            assertTrue(machine.nowNs() >= timeBefore, "time never steps back");
            final long hashBefore = isWatched ? machine.stateHash() : 0;
            final CommandOutcome outcome = workload.command(machine);
            outcomes.merge(outcome.code(), 1, Integer::sum);
            assertEquals(
                RejectCode.NONE != outcome.code() ? 1 : outcome.isDuplicate() ? 0 : -1,
                RejectCode.NONE != outcome.code() || outcome.isDuplicate() ? events.take().size() : -1,
                "a refusal is one event, a duplicate none; seed " + seed + " command " + i);
            events.take();
            if (isWatched && RejectCode.NONE != outcome.code())
            {
                assertEquals(hashBefore, machine.stateHash(),
                    outcome.code() + " changed the state; seed " + seed + " command " + i);
            }
            StateAudit.check(machine);
            events.netFlows().forEach((assetId, net) -> assertEquals(
                net, BigInteger.valueOf(machine.balances().netDeposits(assetId)), "money came in or went out"));
        }
        assertTrue(outcomes.get(RejectCode.NONE) > COMMANDS * 3 / 10, "enough is accepted: " + outcomes);
        assertTrue(outcomes.size() > 20, "many rules are reached: " + outcomes);
    }

    @Test
    void shouldComeByEveryEventAndRefusal()
    {
        final EventText events = new EventText();
        final ExchangeStateMachine machine = new ExchangeStateMachine(events);
        Workload.setUp(machine);
        events.take();
        final Workload workload = new Workload(1, 20);
        final Set<String> eventsSeen = new TreeSet<>();
        final Set<RejectCode> refusalsSeen = EnumSet.noneOf(RejectCode.class);
        for (int i = 0; i < 20 * COMMANDS; i++)
        {
            refusalsSeen.add(workload.next(machine).code());
            events.take().forEach(line -> eventsSeen.add(kind(line)));
        }
        final Set<String> eventsMissed = new TreeSet<>(EVENTS_TO_COME);
        eventsMissed.removeAll(eventsSeen);
        assertEquals(Set.of(), eventsMissed);
        final Set<RejectCode> refusalsMissed = EnumSet.copyOf(REFUSALS_TO_COME);
        refusalsMissed.removeAll(refusalsSeen);
        assertEquals(Set.of(), refusalsMissed);
    }

    /** An event's name, with the reason that it gives or the state that it leads to. */
    private static String kind(final String line)
    {
        final String[] words = line.split(" ");
        switch (words[0])
        {
            case "CANCELED":
            case "EXPIRED":
            case "FILLED":
            case "REDUCED":
                return words[0] + " " + words[2];

            case "STATUS_CHANGED":
                return words[0] + " " + words[4];

            case "TRADE":
                return line.contains("auction") ? "TRADE auction" : "TRADE";

            default:
                return words[0];
        }
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void shouldGoOnFromACopyAsIfItHadNeverStopped(final long seed)
    {
        final EventText liveEvents = new EventText();
        final ExchangeStateMachine live = new ExchangeStateMachine(liveEvents);
        Workload.setUp(live);
        liveEvents.take();
        final Workload liveWorkload = new Workload(seed, 20);
        final Workload copyWorkload = new Workload(seed, 20);
        final EventText copyEvents = new EventText();
        ExchangeStateMachine copy = StateCopy.of(live, copyEvents);
        final SplittableRandom random = new SplittableRandom(seed);
        for (int i = 0; i < 20 * COMMANDS; i++)
        {
            liveWorkload.next(live);
            copyWorkload.next(copy);
            assertEquals(liveEvents.take(), copyEvents.take(), "seed " + seed + " command " + i);
            if (random.nextInt(4_000) == 0)
            {
                assertEquals(live.stateHash(), copy.stateHash(), "seed " + seed + " command " + i);
                copy = StateCopy.of(copy, copyEvents);
            }
        }
        assertEquals(live.stateHash(), copy.stateHash(), "seed " + seed);
    }
}
