package io.lockstep.core.reference;

import io.lockstep.core.instrument.InstrumentDefinition;
import io.lockstep.core.types.CloseReason;
import io.lockstep.core.types.OrderStatus;
import io.lockstep.core.types.OrderType;
import io.lockstep.core.types.PegPriceType;
import io.lockstep.core.types.SelfTradePrevention;
import io.lockstep.core.types.Side;
import io.lockstep.core.types.TimeInForce;
import io.lockstep.sbe.order.ChainRole;
import io.lockstep.sbe.order.OrderField;
import io.lockstep.sbe.order.OrderFieldValues;

import java.util.List;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/**
 * An order in the reference model, from acceptance to eviction. Prices are in ticks, quantities in lots; NULL_VALUE
 * means absent.
 */
final class ModelOrder
{
    long orderId;
    ModelAccount account;
    ModelInstrument instrument;
    String clientOrderId;
    /** The business fields of the command that placed it: what must be the same in a repeat. */
    String command;
    Side side;
    OrderType type;
    TimeInForce timeInForce;
    SelfTradePrevention selfTradePrevention;
    long priceTicks = NULL_VALUE;
    long lots = NULL_VALUE;
    long quoteQuantity = NULL_VALUE;
    long stopTicks = NULL_VALUE;
    long displayLots = NULL_VALUE;
    long expireTimeNs = NULL_VALUE;
    long createTimeNs;
    long requestTimeNs;

    long leaves;
    long cum;
    long cumQuote;
    /** Of an order by quote quantity: still to be spent or received. */
    long quoteLeft;
    long hold;
    /** What it would hold if it shared nothing. */
    long neededHold;
    /** Those that it depends on, or null. */
    ModelList list;
    /** What it shows while it rests. */
    long shown;
    boolean isWaiting;
    /** Waits for the working order of its list. */
    boolean isPending;
    /** Basis points that the price must come back, 0 for an order that does not follow it. */
    int trailingBps;
    /** Best price since the order started trailing. */
    long bestPrice = NULL_VALUE;
    boolean isTriggered;

    OrderFieldValues options = new OrderFieldValues();
    long decremented;
    int amendments;

    /** The price of the trade that reached its stop price, while it is queued to trigger. */
    long reachedPrice;

    /** The price from which a trailing stop is expected to trail, while its hold is worked out. */
    long trailsFromPrice;
    /** By quote quantity, and what is left does not buy one lot. */
    boolean isSpent;
    OrderStatus endStatus;
    /** Position among all closed orders, from 1. */
    long endNumber;
    CloseReason endReason = CloseReason.NONE;
    ChainRole chainRole = ChainRole.UNKNOWN;
    /** The rules that it closed under, whose ticks and lots it keeps. */
    InstrumentDefinition endRules;

    boolean isBuy()
    {
        return Side.BUY == side;
    }

    boolean isByQuote()
    {
        return NULL_VALUE == lots;
    }

    boolean hasPrice()
    {
        return NULL_VALUE != priceTicks;
    }

    boolean awaitsPeg()
    {
        return !hasPrice() && options.has(OrderField.PEG_PRICE_TYPE);
    }

    /** The price that its peg stands for now, or NULL_VALUE. */
    long pegTicks()
    {
        final List<ModelOrder> orders = PegPriceType.PRIMARY_PEG.code() == options.get(OrderField.PEG_PRICE_TYPE) ?
            instrument.side(side) : instrument.opposite(side);
        return orders.stream().map(order -> order.priceTicks).distinct().skip(options.get(OrderField.PEG_OFFSET))
            .findFirst().orElse(NULL_VALUE);
    }

    /** Whether others depend on it. */
    boolean isLinked()
    {
        return null != list && !list.openBut(this).isEmpty();
    }

    boolean isIceberg()
    {
        return NULL_VALUE != displayLots;
    }

    boolean isDone()
    {
        return isByQuote() ? isSpent : 0 == leaves;
    }

    int payAssetId()
    {
        return isBuy() ? instrument.definition.quoteAssetId() : instrument.definition.baseAssetId();
    }

    int receiveAssetId()
    {
        return isBuy() ? instrument.definition.baseAssetId() : instrument.definition.quoteAssetId();
    }

    /** Lots it would take at a price, were they all there. */
    long wantedLots(final long atTicks)
    {
        final long lotCost = Math.multiplyExact(atTicks, instrument.quotePerTickLot);
        if (isByQuote())
        {
            return quoteLeft / lotCost;
        }
        return isTriggered && isBuy() && !hasPrice() ? Math.min(leaves, hold / lotCost) : leaves;
    }

    /** Whether a resting order at this price may be traded with. */
    boolean accepts(final long makerTicks, final long limitTicks)
    {
        return isBuy() ? makerTicks <= limitTicks : makerTicks >= limitTicks;
    }

    void onFill(final long fillLots, final long atTicks)
    {
        cum = Math.addExact(cum, fillLots);
        shown -= Math.min(shown, fillLots);
        if (isByQuote())
        {
            final long lotCost = atTicks * instrument.quotePerTickLot;
            quoteLeft -= Math.multiplyExact(fillLots, lotCost);
            leaves = Math.min(quoteLeft / lotCost, Long.MAX_VALUE / instrument.definition.lotSize());
            isSpent = 0 == leaves;
        }
        else
        {
            leaves -= fillLots;
        }
    }

    /** Of a pending order. */
    void terms(final long newPriceTicks, final long newLots)
    {
        priceTicks = newPriceTicks;
        lots = newLots;
        leaves = newLots;
    }

    /** Rest, or show the next part. */
    void show()
    {
        shown = isIceberg() ? Math.min(displayLots, leaves) : leaves;
    }

    /** A copy to try something with. */
    ModelOrder copy()
    {
        final ModelOrder copy = new ModelOrder();
        copy.orderId = orderId;
        copy.account = account;
        copy.instrument = instrument;
        copy.side = side;
        copy.type = type;
        copy.timeInForce = timeInForce;
        copy.selfTradePrevention = selfTradePrevention;
        copy.priceTicks = priceTicks;
        copy.lots = lots;
        copy.quoteQuantity = quoteQuantity;
        copy.displayLots = displayLots;
        copy.leaves = leaves;
        copy.cum = cum;
        copy.quoteLeft = quoteLeft;
        copy.hold = hold;
        copy.shown = shown;
        copy.isTriggered = isTriggered;
        return copy;
    }

    OrderStatus status()
    {
        if (null != endStatus)
        {
            return endStatus;
        }
        if (isPending)
        {
            return OrderStatus.PENDING_NEW;
        }
        if (isWaiting)
        {
            return OrderStatus.PENDING_TRIGGER;
        }
        return 0 == cum ? OrderStatus.NEW : OrderStatus.PARTIALLY_FILLED;
    }

    String stateText()
    {
        final boolean remembersTerms = ChainRole.UNKNOWN != chainRole;
        final int place = remembersTerms && null != list ? (int)(orderId - list.listId()) + 1 : 0;
        return new Line("#" + orderId).with("account", account.accountId)
            .with("instrument", instrument.definition.instrumentId()).with("client", clientOrderId)
            .with("side", side).with("type", type).with("tif", timeInForce).with("status", status())
            .with("reason", endReason).with("price", priceTicks).with("lots", lots).with("quote", quoteQuantity)
            .with("stop", stopTicks).with("leaves", null == endStatus ? leaves : 0).with("cum", cum)
            .with("cumQuote", cumQuote).with("created", createTimeNs)
            .with("display", remembersTerms ? displayLots : NULL_VALUE).with("place", place)
            .with("chainRole", chainRole)
            .with("steps", (null == endRules ? instrument.definition : endRules).steps()).toString();
    }

    static boolean isOfChain(final OrderFieldValues options)
    {
        return null != options && options.has(OrderField.CHAIN_FILLED_QUANTITY);
    }

    ChainRole roleAtClose()
    {
        if (!isOfChain(options))
        {
            return ChainRole.NONE;
        }
        if (chainFilledQuantity() > cum * instrument.definition.lotSize())
        {
            return ChainRole.AFTER_FILLS;
        }
        return options.has(OrderField.CHAIN_ORDER_ID) ? ChainRole.LATER : ChainRole.NONE;
    }

    /** What this order and the earlier ones of its chain have filled, as a mantissa. */
    long chainFilledQuantity()
    {
        return Math.max(0, options.get(OrderField.CHAIN_FILLED_QUANTITY)) + cum * instrument.definition.lotSize();
    }

    /** The fills of the chain's earlier orders, unless a client has stated them. */
    long recordedChainQuantity()
    {
        return options.has(OrderField.CHAIN_FILLED_AMOUNT) ? options.get(OrderField.CHAIN_FILLED_QUANTITY) : 0;
    }
}
