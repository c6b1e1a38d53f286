package io.lockstep.core.reference;

import io.lockstep.core.ExchangeEvents;
import io.lockstep.core.types.AccountStatus;
import io.lockstep.core.types.ApiKeyAction;
import io.lockstep.core.types.BalanceReason;
import io.lockstep.core.types.CloseReason;
import io.lockstep.core.types.ClosureReason;
import io.lockstep.core.types.ContingencyType;
import io.lockstep.core.types.InstrumentStatus;
import io.lockstep.core.types.OrderType;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.SelfTradePrevention;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** The cases that a workload must reach for the comparison to be meaningful. */
final class CoverageGoals
{
    /**
     * Codes that no command to the core is answered with: of messages that are no commands or may not be given
     * (service). BUSY is at bounds that a workload does not come to: io.lockstep.core.simulation.SmallLimitsTest has a
     * core with smaller ones. {@link ChainOracleTest} has the chains of replacements.
     */
    static final Set<RejectCode> NOT_FROM_A_WORKLOAD = EnumSet.of(
        RejectCode.UNKNOWN_MESSAGE, RejectCode.MALFORMED_MESSAGE, RejectCode.UNAUTHORISED, RejectCode.BUSY,
        RejectCode.FILLED_QUANTITY_CHANGED);

    /**
     * Reasons that no OrderClosed has: NONE is of a fill. NOTIONAL is of a MARKET order that waited for another:
     * io.lockstep.core.scenario.WorkingOrderScenarioTest.
     */
    static final Set<CloseReason> NOT_OF_ORDER_CLOSED = EnumSet.of(CloseReason.NONE, CloseReason.NOTIONAL);

    /** Each command and the codes that docs/api/rejects.md has for it. */
    private static final String REFUSALS = """
        PLACE INVALID_REQUEST_ID INVALID_ENUM_VALUE UNKNOWN_ACCOUNT DUPLICATE_CLIENT_ORDER_ID STALE_REQUEST
        PLACE ACCOUNT_NOT_ACTIVE UNKNOWN_INSTRUMENT INSTRUMENT_NOT_TRADING INVALID_COMBINATION INVALID_EXPIRY
        PLACE INVALID_PRICE PRICE_NOT_ON_TICK PRICE_OUTSIDE_BAND INVALID_QUANTITY QUANTITY_NOT_ON_LOT
        PLACE TOO_MANY_OPEN_ORDERS NO_LIQUIDITY AMOUNT_OVERFLOW BELOW_MIN_NOTIONAL ABOVE_MAX_NOTIONAL
        PLACE WOULD_TAKE_LIQUIDITY STOP_WOULD_TRIGGER INSUFFICIENT_BALANCE
        PLACE TOO_MANY_ORDERS_IN_10_SECONDS TOO_MANY_ORDERS_IN_A_DAY
        REPLACE TOO_MANY_ORDERS_IN_10_SECONDS TOO_MANY_ORDERS_IN_A_DAY
        REPLACE INVALID_REQUEST_ID INVALID_ENUM_VALUE UNKNOWN_ACCOUNT DUPLICATE_CLIENT_ORDER_ID STALE_REQUEST
        REPLACE ACCOUNT_NOT_ACTIVE UNKNOWN_INSTRUMENT UNKNOWN_ORDER ORDER_ALREADY_CLOSED INVALID_COMBINATION
        REPLACE INSTRUMENT_NOT_TRADING INVALID_PRICE PRICE_NOT_ON_TICK PRICE_OUTSIDE_BAND INVALID_QUANTITY
        REPLACE QUANTITY_NOT_ON_LOT AMOUNT_OVERFLOW BELOW_MIN_NOTIONAL ABOVE_MAX_NOTIONAL WOULD_TAKE_LIQUIDITY
        REPLACE INSUFFICIENT_BALANCE
        AMEND INVALID_REQUEST_ID UNKNOWN_ACCOUNT UNKNOWN_INSTRUMENT UNKNOWN_ORDER ORDER_ALREADY_CLOSED
        AMEND INSTRUMENT_NOT_TRADING INVALID_COMBINATION INVALID_QUANTITY QUANTITY_NOT_ON_LOT AMEND_NOT_SMALLER
        MOVE INVALID_REQUEST_ID UNKNOWN_ACCOUNT UNKNOWN_INSTRUMENT UNKNOWN_ORDER ORDER_ALREADY_CLOSED STALE_REQUEST
        MOVE ACCOUNT_NOT_ACTIVE INSTRUMENT_NOT_TRADING INVALID_COMBINATION INVALID_PRICE PRICE_NOT_ON_TICK
        MOVE PRICE_OUTSIDE_BAND AMOUNT_OVERFLOW BELOW_MIN_NOTIONAL ABOVE_MAX_NOTIONAL WOULD_TAKE_LIQUIDITY
        MOVE INSUFFICIENT_BALANCE
        CANCEL INVALID_REQUEST_ID UNKNOWN_ACCOUNT UNKNOWN_INSTRUMENT UNKNOWN_ORDER ORDER_ALREADY_CLOSED
        QUERY INVALID_REQUEST_ID UNKNOWN_ACCOUNT UNKNOWN_INSTRUMENT UNKNOWN_ORDER
        PLACE_LIST INVALID_REQUEST_ID INVALID_ENUM_VALUE UNKNOWN_ACCOUNT DUPLICATE_CLIENT_ORDER_ID INVALID_COMBINATION
        PLACE_LIST TOO_MANY_OPEN_ORDERS WOULD_TAKE_LIQUIDITY STOP_WOULD_TRIGGER INSUFFICIENT_BALANCE
        CANCEL_LIST INVALID_REQUEST_ID UNKNOWN_ACCOUNT UNKNOWN_INSTRUMENT UNKNOWN_ORDER ORDER_ALREADY_CLOSED
        PLACE_TRAILING INVALID_REQUEST_ID INVALID_ENUM_VALUE UNKNOWN_ACCOUNT INVALID_COMBINATION STOP_WOULD_TRIGGER
        PLACE_TRAILING INSUFFICIENT_BALANCE
        CANCEL_AFTER UNKNOWN_ACCOUNT UNKNOWN_INSTRUMENT INVALID_EXPIRY
        QUOTES TOO_MANY_QUOTE_LEVELS UNKNOWN_ACCOUNT UNKNOWN_INSTRUMENT STALE_REQUEST INSTRUMENT_NOT_TRADING
        QUOTES INVALID_ENUM_VALUE INVALID_PRICE PRICE_OUTSIDE_BAND INVALID_QUANTITY DUPLICATE_QUOTE_LEVEL CROSSED_QUOTES
        QUOTES TOO_MANY_OPEN_ORDERS INSUFFICIENT_BALANCE DUPLICATE_CLIENT_ORDER_ID
        MASS_CANCEL INVALID_ENUM_VALUE UNKNOWN_ACCOUNT UNKNOWN_INSTRUMENT
        DEPOSIT INVALID_REQUEST_ID UNKNOWN_ACCOUNT DUPLICATE_TRANSFER_ID STALE_REQUEST UNKNOWN_ASSET INVALID_AMOUNT
        DEPOSIT AMOUNT_OVERFLOW
        WITHDRAW INVALID_REQUEST_ID UNKNOWN_ACCOUNT DUPLICATE_TRANSFER_ID STALE_REQUEST UNKNOWN_ASSET INVALID_AMOUNT
        WITHDRAW ACCOUNT_NOT_ACTIVE INSUFFICIENT_BALANCE
        TRANSFER INVALID_REQUEST_ID UNKNOWN_ACCOUNT DUPLICATE_TRANSFER_ID STALE_REQUEST INVALID_COMBINATION
        TRANSFER UNKNOWN_ASSET INVALID_AMOUNT ACCOUNT_NOT_ACTIVE INSUFFICIENT_BALANCE
        HOLD INVALID_REQUEST_ID UNKNOWN_ACCOUNT DUPLICATE_TRANSFER_ID STALE_REQUEST UNKNOWN_ASSET INVALID_AMOUNT
        HOLD ACCOUNT_NOT_ACTIVE INSUFFICIENT_BALANCE
        ADJUST INVALID_REQUEST_ID UNKNOWN_ACCOUNT DUPLICATE_TRANSFER_ID STALE_REQUEST UNKNOWN_ASSET INVALID_AMOUNT
        ADJUST AMOUNT_OVERFLOW INSUFFICIENT_BALANCE
        COMPLETE INVALID_REQUEST_ID INVALID_ENUM_VALUE UNKNOWN_ACCOUNT WRONG_TRANSFER_STATE UNKNOWN_TRANSFER
        UPDATE_ACCOUNT INVALID_ENUM_VALUE UNKNOWN_ACCOUNT INVALID_COMBINATION INVALID_REFERENCE_DATA
        INSTRUMENT_STATUS INVALID_ENUM_VALUE UNKNOWN_INSTRUMENT INVALID_COMBINATION
        UPDATE_INSTRUMENT UNKNOWN_INSTRUMENT INVALID_REFERENCE_DATA
        REFERENCE_PRICE UNKNOWN_INSTRUMENT INVALID_REFERENCE_DATA
        FEES INVALID_REFERENCE_DATA INVALID_COMBINATION UNKNOWN_INSTRUMENT
        ORDER_LIMITS INVALID_REFERENCE_DATA UNKNOWN_INSTRUMENT
        FILL_LIMIT INVALID_REFERENCE_DATA UNKNOWN_INSTRUMENT
        MAKER_PROTECTION UNKNOWN_ACCOUNT UNKNOWN_INSTRUMENT INVALID_QUANTITY INVALID_EXPIRY
        PLACE MAKER_PROTECTION_TRIPPED
        QUOTES MAKER_PROTECTION_TRIPPED
        CANCEL_CONNECTION UNKNOWN_ACCOUNT
        ORDER_RATES INVALID_REFERENCE_DATA UNKNOWN_ACCOUNT
        ASSET INVALID_REFERENCE_DATA ALREADY_EXISTS
        INSTRUMENT INVALID_REFERENCE_DATA UNKNOWN_ASSET ALREADY_EXISTS
        ACCOUNT INVALID_REFERENCE_DATA ALREADY_EXISTS
        GENESIS INVALID_REFERENCE_DATA ALREADY_EXISTS
        WITHDRAW APPROVAL_REQUIRED
        HOLD APPROVAL_REQUIRED
        ADJUST APPROVAL_REQUIRED
        APPROVAL_RULE UNKNOWN_ASSET INVALID_AMOUNT APPROVAL_REQUIRED
        DECIDE INVALID_ENUM_VALUE UNKNOWN_APPROVAL SAME_PERSON INSUFFICIENT_BALANCE
        DECIDE INVALID_COMBINATION UNKNOWN_API_KEY
        ADJUST UNKNOWN_API_KEY
        PUT_KEY INVALID_ENUM_VALUE INVALID_REFERENCE_DATA ALREADY_EXISTS UNKNOWN_API_KEY UNKNOWN_ACCOUNT
        PUT_KEY INVALID_COMBINATION API_KEY_CHANGED SAME_PERSON
        LISTEN_KEY INVALID_ENUM_VALUE UNKNOWN_API_KEY API_KEY_CHANGED UNKNOWN_LISTEN_KEY
        CLOSE INVALID_ENUM_VALUE INVALID_REFERENCE_DATA UNAUTHORISED
        TRANSFER_RULE UNKNOWN_ASSET INVALID_AMOUNT APPROVAL_REQUIRED
        BEGIN_EPOCH INVALID_COMBINATION
        CLAIM INVALID_REFERENCE_DATA
        CONFIRM UNKNOWN_TRANSFER
        """;

    private CoverageGoals()
    {
    }

    /** What should have been reached and was not. */
    static List<String> missed(final Coverage coverage)
    {
        final List<String> goals = new ArrayList<>();
        refusals(goals);
        orders(goals);
        events(goals);
        approvals(goals);
        commands(goals);
        for (final String what : List.of("asset id", "instrument id", "account id", "price", "quantity", "amount"))
        {
            goals.add("least " + what);
            goals.add("greatest " + what);
        }
        goals.removeIf(goal -> coverage.of(goal) > 0);
        return goals;
    }

    private static void refusals(final List<String> goals)
    {
        final Set<RejectCode> codes = EnumSet.complementOf(EnumSet.copyOf(NOT_FROM_A_WORKLOAD));
        codes.forEach(code -> goals.add("refusal " + code));
        for (final String kind : List.of("PLACE", "PLACE_LIST", "PLACE_TRAILING", "REPLACE", "MOVE", "WITHDRAW", "HOLD",
            "TRANSFER", "COMPLETE", "ACCOUNT", "INSTRUMENT_STATUS", "DEPOSIT", "ADJUST", "OPEN", "DECIDE", "PUT_KEY",
            "APPROVAL_RULE"))
        {
            goals.add("refusal of " + kind + " EXCHANGE_CLOSED");
        }
        for (final String line : REFUSALS.split("\n"))
        {
            final String[] words = line.split(" ");
            for (int i = 1; i < words.length; i++)
            {
                goals.add("refusal of " + words[0] + " " + words[i]);
            }
        }
    }

    private static void orders(final List<String> goals)
    {
        for (final OrderType type : OrderType.values())
        {
            final List<String> timesInForce;
            switch (type)
            {
                case LIMIT:
                case STOP_LOSS_LIMIT:
                case TAKE_PROFIT_LIMIT:
                    timesInForce = List.of("GTC", "IOC", "FOK", "GTD");
                    break;

                case LIMIT_MAKER:
                    timesInForce = List.of("GTC", "GTD");
                    break;

                case MARKET:
                    timesInForce = List.of("GTC", "IOC", "FOK");
                    break;

                default:
                    timesInForce = List.of("GTC", "IOC");
                    break;
            }
            timesInForce.forEach(timeInForce -> goals.add("order " + type + " " + timeInForce));
        }
        for (final ContingencyType type : ContingencyType.values())
        {
            goals.add("list " + type);
            goals.add("list that follows the price " + type);
            if (type.hasWorkingOrder())
            {
                goals.add("pending orders placed " + type);
            }
        }
        goals.addAll(List.of(
            "order by quote BUY", "order by quote SELL", "order with a cap BUY", "order with a cap SELL",
            "order with a display quantity", "iceberg came again", "cascade", "auction trade", "auction without trades",
            "ended by time before a command", "self trade", "triggered by the opening"));
        List.of("in PLACE", "in REPLACE", "with self-trade prevention", "without self-trade prevention")
            .forEach(where -> goals.add("limit on fills " + where));
        goals.addAll(List.of("quote ORDER_ACCEPTED", "quote ORDER_REDUCED", "quote ORDER_CLOSED", "quote left out"));
        List.of("BUY", "SELL", "BUY by quote", "SELL by quote")
            .forEach(kind -> goals.add("DECREMENT acted on a market " + kind));
        goals.add("triggered, then decremented");
        for (final SelfTradePrevention mode : SelfTradePrevention.values())
        {
            goals.add("mode " + mode);
            if (SelfTradePrevention.NONE != mode)
            {
                goals.add("mode acted " + mode);
            }
        }
    }

    private static void events(final List<String> goals)
    {
        for (final Method method : ExchangeEvents.class.getMethods())
        {
            goals.add("event " + method.getName().substring(2).replaceAll("([a-z])([A-Z])", "$1_$2").toUpperCase());
        }
        ends(goals);
        for (final BalanceReason reason : BalanceReason.values())
        {
            goals.add("BALANCE_CHANGED " + reason);
        }
        for (final ApiKeyAction action : ApiKeyAction.values())
        {
            goals.add("key " + action);
        }
        for (final ClosureReason reason : ClosureReason.values())
        {
            goals.add("CLOSURE_CHANGED " + reason);
        }
        for (final InstrumentStatus from : InstrumentStatus.values())
        {
            goals.add("to " + from);
            goals.add("from " + from);
        }
        for (final AccountStatus status : AccountStatus.values())
        {
            goals.add("account " + status);
        }
    }

    /** How orders end, and how those that were triggered do. */
    private static void ends(final List<String> goals)
    {
        for (final CloseReason reason : EnumSet.complementOf(EnumSet.copyOf(NOT_OF_ORDER_CLOSED)))
        {
            switch (reason)
            {
                case USER_REQUEST:
                case MASS_CANCEL:
                case COUNTDOWN:
                case REPLACED:
                case DISCONNECT:
                case REDUCED_TO_FILLED:
                case MAKER_PROTECTION:
                case INSTRUMENT_STATUS:
                    goals.add("ORDER_CLOSED CANCELED " + reason);
                    break;

                case ACCOUNT_STATUS:
                case ORDER_LIST:
                    goals.add("ORDER_CLOSED CANCELED " + reason);
                    goals.add("ORDER_CLOSED EXPIRED " + reason);
                    break;

                case BUDGET_SPENT:
                    goals.add("ORDER_CLOSED FILLED " + reason);
                    goals.add("ORDER_CLOSED EXPIRED " + reason);
                    goals.add("triggered, then " + reason);
                    break;

                case GTD_EXPIRED:
                case INSUFFICIENT_BALANCE:
                case WOULD_TAKE_LIQUIDITY:
                    goals.add("ORDER_CLOSED EXPIRED " + reason);
                    break;

                default:
                    goals.add("ORDER_CLOSED EXPIRED " + reason);
                    goals.add("triggered, then " + reason);
                    break;
            }
        }
    }

    private static void approvals(final List<String> goals)
    {
        for (final String kind : List.of("ADJUSTMENT", "WITHDRAWAL", "WITHDRAWAL_HOLD", "RULE"))
        {
            List.of("WAITING", "APPLIED", "DECLINED", "EXPIRED")
                .forEach(status -> goals.add("approval " + kind + " " + status));
        }
        goals.addAll(List.of("approval WITHDRAWAL PERMITTED", "approval WITHDRAWAL_HOLD PERMITTED"));
        List.of("DEPOSIT", "TRANSFER", "TRANSFER_RULE", "FENCE")
            .forEach(kind -> goals.add("approval " + kind + " APPLIED"));
        goals.addAll(List.of("approval KEY WAITING", "approval KEY APPLIED", "approval KEY DECLINED"));
    }

    private static void commands(final List<String> goals)
    {
        // LagOracleTest covers these.
        for (final Command.Kind kind : EnumSet.complementOf(EnumSet.of(Command.Kind.LAG_LIMIT, Command.Kind.SETTLED)))
        {
            goals.add(kind + " done");
        }
        for (final String kind : List.of("GENESIS", "ASSET", "INSTRUMENT", "ACCOUNT", "PLACE", "CANCEL", "REPLACE",
            "AMEND", "MOVE", "PLACE_LIST", "CANCEL_LIST", "UPDATE_ACCOUNT", "INSTRUMENT_STATUS", "HALT", "FEES",
            "ORDER_RATES", "DEPOSIT", "WITHDRAW", "TRANSFER", "HOLD", "ADJUST", "COMPLETE", "UPDATE_INSTRUMENT",
            "RESUME", "CLOSE", "OPEN", "APPROVAL_RULE", "DECIDE", "PUT_KEY", "REVOKE_KEY", "FILL_LIMIT"))
        {
            goals.add(kind + " duplicate");
        }
    }
}
