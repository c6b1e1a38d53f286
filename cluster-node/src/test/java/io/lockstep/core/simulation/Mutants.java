package io.lockstep.core.simulation;

import io.lockstep.core.simulation.PatchedBuild.Patch;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Named bugs for mutation testing: each is a small, plausible source patch that compiles. */
final class Mutants
{
    static final Map<String, List<Patch>> ALL = new LinkedHashMap<>();

    static
    {
        money();
        matching();
        orders();
        lists();
        books();
        control();
        rest();
    }

    private Mutants()
    {
    }

    private static void add(final String name, final String file, final String text, final String replacement)
    {
        ALL.put(name, List.of(new Patch(file, text, replacement)));
    }

    private static void money()
    {
        add("fee skipped", "Settlement.java",
            "sellerFee = fee(quoteAmount, sellerFeePpm, instrument.revenueQuoteHandle());", "sellerFee = 0;");
        add("fee rounded down", "Settlement.java",
            "ppm >= 0 ? Quantities.shareRoundedUp(", "ppm >= 0 ? Quantities.shareRoundedDown(");
        add("rebate more than revenue has", "Settlement.java",
            "-Math.min(Quantities.shareRoundedDown(receivedAmount, -ppm), ubs.available(revenueHandle))",
            "-Quantities.shareRoundedDown(receivedAmount, -ppm)");
        add("maker pays the taker rate", "Settlement.java",
            "buyerAccount, isTakerBuyer && !isAuction", "buyerAccount, !isTakerBuyer && !isAuction");
        add("auction pays the taker rate", "Settlement.java",
            "sellerAccount, !isTakerBuyer && !isAuction", "sellerAccount, !isTakerBuyer");
        add("sides swapped", "Settlement.java",
            "trade.takerSide = taker.side();", "trade.takerSide = maker.side();");
        add("price improvement kept", "Settlement.java",
            "return (buyer.priceTicks() - priceTicks) * lotAmount;", "return 0;");
        add("transfer applied twice", "MoneyCommandHandler.java",
            "final int index = transfers.find(command.accountId, command.transferId);",
            "final int index = TransferLog.NONE;");
        add("withdrawal completed twice", "MoneyCommandHandler.java",
            "        withdrawals.remove(pending);\n", "");
        add("suspended account may transfer", "MoneyCommandHandler.java",
            ".status() && !isExempt", ".status() && BalanceReason.WITHDRAWAL == reason");
        add("transfer forgotten a nanosecond early", "money/TransferLog.java",
            "oldestTimeNs < nowNs - ExchangeLimits", "oldestTimeNs <= nowNs - ExchangeLimits");
        add("new hold forgets the old one", "ubs/UBSCore.java",
            "change(handle, oldAmount - newAmount, newAmount - oldAmount, after);",
            "change(handle, -newAmount, newAmount, after);");
    }

    private static void matching()
    {
        add("self trade let through", "MatchingEngine.java",
            "SelfTradePrevention.NONE != taker.selfTradePrevention())",
            "SelfTradePrevention.EXPIRE_TAKER == taker.selfTradePrevention())");
        add("expire both ends one", "MatchingEngine.java",
            "case EXPIRE_BOTH:\n                expireMaker();\n                return true;",
            "case EXPIRE_BOTH:\n                return true;");
        add("market order rests", "book/Order.java", "return hasLimit() && ((codes()", "return ((codes()");
        add("later order of an auction is the maker", "MatchingEngine.java",
            "bid.orderId() > ask.orderId();", "bid.orderId() < ask.orderId();");
        add("fok counts own orders", "FillPlanner.java",
            "if (order.accountIndex() == draft.accountIndex)", "if (order.accountIndex() == -1)");
        add("fok counts hidden quantity before an own order", "FillPlanner.java",
            "take(priceTicks, order.shownLots(), draft, unit)", "take(priceTicks, order.leavesLots(), draft, unit)");
        add("one fill too many", "MatchingEngine.java", "0 == leftFills--", "-1 == leftFills--");
        add("fok forgets an iceberg's later slices", "FillCounter.java",
            "leftFills--;\n            wantedLots -= Math.min(", "wantedLots -= Math.min(");
        add("auction picks the wrong of two prices", "Auction.java",
            "Math.max(fromTicks, Math.min(toTicks, anchorTicks))", "toTicks");
        add("auction without an anchor takes the highest price", "Auction.java",
            "NULL_VALUE == anchorTicks ? fromTicks", "NULL_VALUE == anchorTicks ? toTicks");
        add("auction ignores the surplus", "Auction.java", "leftLots < surplusLots ||", "");
        add("stop of an inactive account trades", "StopTrigger.java",
            "!order.owner().isActive()", "io.lockstep.core.types.AccountStatus.SUSPENDED == order.owner().status()");
    }

    private static void orders()
    {
        add("hold not released on ioc", "MatchingEngine.java",
            "release(order, releasedAmount);\n        order.heldAmount(0);",
            "release(order, CloseReason.IOC_REMAINDER == reason ? 0 : releasedAmount);\n order.heldAmount(0);");
        add("priority lost on amend", "MatchingEngine.java",
            ".reduce(order, lots, releasedAmount);",
            ".reduce(order, lots, releasedAmount);\n        takeOut(order);\n        rest(order);");
        add("mass cancel forgets the side", "BulkCancelHandler.java",
            "(null == side || order.side() == side))", "true)");
        add("band without any width", "instrument/Instrument.java",
            "Math.max(1,", "Math.max(0,");
        add("band off by one tick", "OrderRules.java",
            "priceTicks <= instrument.highestBandTicks()", "priceTicks <= instrument.highestBandTicks() + 1");
        add("post only at the touch", "book/BookSide.java",
            "bestKey <= (takerLimitTicks ^ flip)", "bestKey < (takerLimitTicks ^ flip)");
        add("display of a hundred and first part", "OrderRules.java",
            "display <= (quantity - 1) / ExchangeLimits.MAX_ICEBERG_PARTS",
            "display < (quantity - 1) / ExchangeLimits.MAX_ICEBERG_PARTS");
        add("one open order too many", "OrderRules.java",
            "instrument.definition().maxOpenOrders()))", "instrument.definition().maxOpenOrders() + 1))");
        add("twentieth rounded down", "OrderRules.java",
            "notional / 20 + (0 == notional % 20 ? 0 : 1)", "notional / 20");
        add("stop that has triggered is taken", "OrderRules.java",
            "lastPrice >= stopPrice :", "lastPrice > stopPrice :");
        add("amend below what is filled", "OrderCommandHandler.java",
            "lots <= target.cumLots()", "lots < target.cumLots()");
        add("older move takes it back", "OrderCommandHandler.java",
            "command.requestTimeNs <= target.requestTimeNs() ||", "command.requestTimeNs < 0 ||");
        add("moved post only takes", "OrderCommandHandler.java",
            ".isReachedBy(priceTicks))", ".isReachedBy(target.priceTicks()))");
        add("moved buyer keeps what it held", "OrderCommandHandler.java",
            "target.onMove(priceTicks, addedAmount,", "target.onMove(priceTicks, 0,");
        add("repeat is a new order", "order/OrderRegistry.java",
            "return Order.NONE != open ? found.at(open) :", "return Order.NONE != open ? null :");
        add("index misses the orders before its first question", "order/OpenOrderIndex.java",
            "int next = account.firstOrder();", "int next = Order.NONE;");
        add("latest id is taken for a new one", "ubs/Account.java",
            "low > getLong(GREATEST_ID_LOW)", "low >= getLong(GREATEST_ID_LOW)");
    }

    private static void lists()
    {
        add("part of a working order ends the pending ones", "ContingencyHandler.java",
            "if (!isWorking(order.orderId()))", "if (order.orderId() > 0)");
        add("pending pair holds twice", "PendingOrderActivator.java", "OrderListHandler.shareHold(drafts, count);", "");
        add("pending order without money is placed", "OrderRules.java",
            "ubs.available(draft.payHandle) < draft.holdAmount", "ubs.available(draft.payHandle) < 0");
        add("opo sells the fee too", "ContingencyHandler.java",
            "trade.baseAmount - trade.buyerFee", "trade.baseAmount");
        add("sweep passes a stop", "MatchingEngine.java", "stops.queueReached(instrument);", "");
        add("list exceeds the order rates", "OrderListHandler.java",
            "Feature.LIST_COUNTS_ALL_ORDERS.isOn(state.featureLevel) ? count : 1", "Math.min(count, 1)");
    }

    private static void books()
    {
        add("iceberg part keeps its place", "book/Books.java",
            "levels.requeue(order);", "");
        add("iceberg shows first what is hidden on amend", "book/Books.java",
            "order.hiddenLots(Math.max(0, hiddenLots - lots));",
            "order.hiddenLots(Math.min(hiddenLots, order.leavesLots() - 1));");
        add("best price forgets the next page", "book/BookSide.java",
            "null == page.higher ? NONE : ticks(page.higher,", "true ? NONE : ticks(page.higher,");
        add("stop triggers above and not at", "instrument/Instrument.java",
            "tradePrice > belowRisingStopsPrice", "tradePrice - 1 > belowRisingStopsPrice");
        add("remembered prices rounded", "InstrumentUpdateHandler.java",
            "? price : next.fit(price)", "? next.fit(price) : next.fit(price)");
        add("falling stops first", "book/StopOrderBook.java",
            "if (!rising.isEmpty() && instrument.price(rising.bestTicks()) <= lastPrice)",
            "if (!rising.isEmpty() && instrument.price(rising.bestTicks()) <= lastPrice && " +
                "(falling.isEmpty() || instrument.price(falling.bestTicks()) < lastPrice))");
        add("trailing distance rounded down", "book/TrailingStops.java",
            "Quantities.shareRoundedUp(bestPrice, ppm)", "Quantities.shareRoundedDown(bestPrice, ppm)");
        add("trailing stop takes the best price before it", "book/TrailingStops.java",
            "if (!hasBest(lastNumber))", "if (0 == bests.size())");
        add("trailing stop triggers at its stop price", "StopTrigger.java",
            "if (0 == order.trailingBps() || waiting.isFollowing(order))", "if (order.trailingBps() >= 0)");
        add("gtd expires one nanosecond late", "book/ExpiryQueue.java",
            "order.at(heap.get(0)).expireTimeNs() <= nowNs", "order.at(heap.get(0)).expireTimeNs() < nowNs");
        add("gtd expires by age", "book/ExpiryQueue.java",
            "order.expireTimeNs() == other.expireTimeNs() && order.orderId() < other.orderId()",
            "order.expireTimeNs() == other.expireTimeNs() && order.orderId() > other.orderId()");
    }

    private static void control()
    {
        add("id floor spares trade ids", "ClosureHandler.java",
            "state.nextTradeId = Math.max(state.nextTradeId, idFloor);", "");
        add("permit covers any amount", "Approval.java", "amount == other.amount && ", "");
        add("unapproved key is a person of its own", "ApprovalGate.java",
            "null == key ? requesterId() : key.personId", "requesterId()");
    }

    private static void rest()
    {
        add("halt lets amend", "OrderCommandHandler.java",
            "InstrumentStatus.HALT == instrument.status()",
            "InstrumentStatus.CANCEL_ONLY == instrument.status()");
        add("kill switch without the switch", "AdminCommandHandler.java",
            "cancelled = command.isCancelOrders ?", "cancelled = command.isCancelOrders && isChange ?");
        add("delisting uncrosses", "InstrumentStatusHandler.java",
            "InstrumentStatus.PRE_OPEN == instrument.status() && InstrumentStatus.DELISTED != status",
            "InstrumentStatus.PRE_OPEN == instrument.status()");
    }
}
