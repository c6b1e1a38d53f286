package io.lockstep.core.reference;

import io.lockstep.core.Approval;
import io.lockstep.core.ApprovalRule;
import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.core.MakerProtection;
import io.lockstep.core.SiteState;
import io.lockstep.core.StateVisitor;
import io.lockstep.core.book.Order;
import io.lockstep.core.instrument.Asset;
import io.lockstep.core.instrument.Instrument;
import io.lockstep.core.limit.LimitKind;
import io.lockstep.core.order.OrderState;
import io.lockstep.core.order.TradedIdLog;
import io.lockstep.core.types.ApiKeyState;
import io.lockstep.core.types.ClosureReason;
import io.lockstep.core.types.ContingencyType;
import io.lockstep.core.types.Hashing64;
import io.lockstep.core.types.OrderLimits;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.ubs.Account;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/** Formats the whole state of the core, and of the reference model, as comparable lines. */
final class StateText implements StateVisitor
{
    private final List<String> lines = new ArrayList<>();
    private final List<String> tradedIds = new ArrayList<>();
    private final boolean hasMemory;

    private StateText(final boolean hasMemory)
    {
        this.hasMemory = hasMemory;
    }

    /** Also what is only remembered, which are most of the lines, or not. */
    static List<String> of(final ExchangeStateMachine machine, final boolean hasMemory)
    {
        final StateText text = new StateText(hasMemory);
        text.showIds(machine.nextOrderId(), machine.nextTradeId());
        machine.visit(text);
        return text.allLines();
    }

    static List<String> of(final ReferenceExchange exchange, final boolean hasMemory)
    {
        final StateText text = new StateText(hasMemory);
        text.showIds(exchange.orders.nextOrderId, exchange.orders.nextTradeId);
        text.show(exchange);
        return text.allLines();
    }

    /** One close can evict two orders, and their sequence within the second decides nothing. */
    private List<String> allLines()
    {
        tradedIds.stream().sorted().forEach(lines::add);
        return lines;
    }

    private void showIds(final long nextOrderId, final long nextTradeId)
    {
        add(new Line("NEXT").with("order", nextOrderId).with("trade", nextTradeId));
    }

    private void add(final Line line)
    {
        lines.add(line.toString());
    }

    @Override
    public void onAsset(final Asset asset, final long netDeposits)
    {
        add(new Line("ASSET").with("asset", asset).with("net", netDeposits));
    }

    @Override
    public void onInstrument(final Instrument instrument)
    {
        add(new Line("INSTRUMENT").with("definition", instrument.definition()).with("status", instrument.status())
            .with("last", instrument.lastPrice()).with("set", NULL_VALUE != instrument.operatorPrice())
            .with("low", instrument.lowestBandTicks())
            .with("high", instrument.highestBandTicks()).with("resumes", instrument.statusBeforeHalt()));
    }

    @Override
    public void onAccount(final Account account)
    {
        add(new Line("ACCOUNT").with("account", account.accountId()).with("group", account.feeGroupId())
            .with("status", account.status()).with("seq", account.accountSeq())
            .with("forgotten", account.forgottenRequestTimeNs()));
    }

    @Override
    public void onBalance(
        final Account account, final int assetId, final long available, final long held, final long version)
    {
        add(new Line("BALANCE").with("account", account.accountId()).with("asset", assetId)
            .leg("is", available, held, version));
    }

    @Override
    public void onOrder(final Order order)
    {
        add(new Line("OPEN").with("order", order.orderId()).with("side", order.side())
            .with("price", order.priceTicks()).with("stop", order.stopPriceTicks())
            .with("lots", order.quantityLots()).with("leaves", order.leavesLots()).with("cum", order.cumLots())
            .with("cumQuote", order.cumQuoteAmount()).with("hold", order.heldAmount())
            .with("waits", order.isWaiting()).with("shown", order.isWaiting() ? 0 : order.shownLots())
            .with("request", order.requestTimeNs()).with("fields", order.fields())
            .with("decremented", order.decrementedLots())
            .with("amendments", order.amendmentCount()));
    }

    @Override
    public void onClosedOrder(final OrderState order)
    {
        if (hasMemory)
        {
            add(new Line("CLOSED").with("request", order.requestTimeNs()).with("order", CoreTarget.text(order)));
        }
    }

    @Override
    public void onTradedIds(final long evictedSecond, final long[] keys, final int count)
    {
        for (int i = 0; i < count && hasMemory; i++)
        {
            tradedIds.add(new Line("TRADED_ID").with("second", evictedSecond).with("key", keys[i]).toString());
        }
    }

    @Override
    public void onTransfer(
        final long accountId,
        final RequestId transferId,
        final int kind,
        final long appliedTimeNs,
        final long fingerprint,
        final long available,
        final long held)
    {
        if (hasMemory)
        {
            add(new Line("TRANSFER").with("account", accountId).with("id", transferId).with("kind", kind)
                .with("applied", appliedTimeNs).with("available", available).with("held", held));
        }
    }

    @Override
    public void onPendingWithdrawal(
        final long accountId, final RequestId transferId, final int assetId, final long amount)
    {
        add(new Line("PENDING").with("account", accountId).with("id", transferId).with("asset", assetId)
            .with("amount", amount));
    }

    @Override
    public void onFees(final int feeGroupId, final int instrumentId, final int makerFeePpm, final int takerFeePpm)
    {
        add(new Line("FEES").with("group", feeGroupId).with("instrument", instrumentId).with("maker", makerFeePpm)
            .with("taker", takerFeePpm));
    }

    @Override
    public void onOrderList(
        final long listId,
        final long accountId,
        final ContingencyType contingencyType,
        final RequestId clientListId)
    {
        add(new Line("LIST").with("list", listId).with("account", accountId).with("type", contingencyType)
            .with("client", clientListId));
    }

    @Override
    public void onCountdown(final long accountId, final int instrumentId, final long deadlineNs)
    {
        add(new Line("COUNTDOWN").with("account", accountId).with("instrument", instrumentId)
            .with("deadline", deadlineNs));
    }

    @Override
    public void onApiKey(final ApiKeyState key)
    {
        add(FullEventText.key("API_KEY", key));
    }

    @Override
    public void onControl(final ClosureReason closure, final long lastApprovalId)
    {
        add(new Line("CONTROL").with("closure", closure).with("approval", lastApprovalId));
    }

    @Override
    public void onApprovalRule(final int assetId, final ApprovalRule rule)
    {
        add(FullEventText.rule("APPROVAL_RULE", assetId, ModelApprovals.Rule.of(rule)));
    }

    @Override
    public void onUnconfirmedHold(final long accountId, final RequestId transferId)
    {
        add(new Line("UNCONFIRMED").with("account", accountId).with("id", transferId));
    }

    @Override
    public void onLimit(final LimitKind kind, final long value)
    {
        add(new Line(kind.name()).with("limit", value));
    }

    @Override
    public void onDiskFull()
    {
        add(new Line("DISK_FULL"));
    }

    @Override
    public void onUnsettled(final long eventSeq, final long timeNs)
    {
        add(new Line("UNSETTLED").with("event", eventSeq).with("time", timeNs));
    }

    @Override
    public void onLeap(final long lagNs, final long endTimeNs)
    {
        add(new Line("LEAP").with("lag", lagNs).with("end", endTimeNs));
    }

    @Override
    public void onSite(final SiteState site)
    {
        add(new Line("SITE").with("epoch", site.epoch).with("floor", site.requestFloorNs)
            .with("inherited", site.inheritedUntilNs).with("token", site.tokenDigest)
            .with("corrector", site.correctorSessionId).with("fenced", site.isFenced)
            .with("locked", site.areKeysLocked));
    }

    @Override
    public void onApproval(final Approval approval)
    {
        add(FullEventText.approval("APPROVAL", approval));
    }

    @Override
    public void onMakerProtection(final MakerProtection protection)
    {
        add(new Line("MAKER_PROTECTION").with("account", protection.accountId)
            .with("instrument", protection.instrumentId).with("max", protection.maxQuantity)
            .with("interval", protection.intervalNs).with("end", protection.intervalEndNs)
            .with("left", protection.leftQuantity));
    }

    @Override
    public void onFillLimit(final int instrumentId, final int maxFills)
    {
        add(new Line("FILL_LIMIT").with("instrument", instrumentId).with("is", maxFills));
    }

    @Override
    public void onOrderLimits(final int instrumentId, final OrderLimits limits)
    {
        add(new Line("LIMITS").with("instrument", instrumentId).with("are", limits));
    }

    @Override
    public void onPendingOrder(final boolean isDue)
    {
        add(new Line("PENDING_ORDER").with("due", isDue));
    }

    @Override
    public void onTrailingStop(
        final int trailingBps, final boolean isFollowing, final long bestTicks, final long bestRemainder)
    {
        add(new Line("TRAILING").with("bps", trailingBps).with("follows", isFollowing).with("best", bestTicks)
            .with("remainder", bestRemainder));
    }

    private void show(final ReferenceExchange exchange)
    {
        exchange.catalog.assets.values().forEach(
            asset -> onAsset(asset, exchange.ledger.netDeposits(asset.assetId())));
        exchange.catalog.instruments.values().forEach(this::show);
        for (final ModelAccount account : exchange.catalog.accounts.values())
        {
            add(new Line("ACCOUNT").with("account", account.accountId).with("group", account.feeGroupId)
                .with("status", account.status).with("seq", account.seq)
                .with("forgotten", account.forgottenRequestTimeNs));
            exchange.ledger.balances.getOrDefault(account.accountId, new TreeMap<>()).forEach(
                (assetId, leg) -> add(new Line("BALANCE").with("account", account.accountId).with("asset", assetId)
                    .leg("is", leg)));
        }
        for (final ModelInstrument instrument : exchange.catalog.instruments.values())
        {
            sorted(instrument.bids, order -> order.priceTicks).forEach(this::show);
            instrument.asks.forEach(this::show);
            sorted(instrument.waiting.stream().filter(IncomingOrders::isRising).toList(), order -> order.stopTicks)
                .forEach(this::show);
            sorted(instrument.waiting.stream().filter(order -> !IncomingOrders.isRising(order)).toList(),
                order -> order.stopTicks).forEach(this::show);
            instrument.followers.stream().filter(ModelOrder::isBuy).forEach(this::show);
            instrument.followers.stream().filter(order -> !order.isBuy()).forEach(this::show);
        }
        showPending(exchange);
        if (hasMemory)
        {
            showMemory(exchange);
        }
        exchange.closure.lag.showLimit(this);
        if (hasMemory)
        {
            showTransfers(exchange);
        }
        for (final ModelMoney.Remembered hold : exchange.site.holds())
        {
            final RequestId transferId = new RequestId().set(hold.transferId);
            onPendingWithdrawal(hold.accountId, transferId, hold.assetId, hold.amount);
            if (hold.isUnconfirmed)
            {
                onUnconfirmedHold(hold.accountId, transferId);
            }
        }
        exchange.fees.groupRates().forEach((key, rates) -> add(new Line("FEES").with("group", key.feeGroupId())
            .with("instrument", key.instrumentId()).with("maker", rates.makerPpm())
            .with("taker", rates.takerPpm())));
        exchange.orders.openLists().forEach(list -> add(new Line("LIST").with("list", list.listId())
            .with("account", list.account().accountId).with("type", list.type()).with("client", list.clientListId())));
        exchange.countdowns.inOrder().forEach(
            countdown -> onCountdown(countdown.accountId(), countdown.instrumentId(), countdown.deadlineNs()));
        exchange.orders.protections.lines().forEach(this::add);
        showControl(exchange);
        exchange.counts.limits.forEach(this::onOrderLimits);
        exchange.catalog.fillLimits.forEach(this::onFillLimit);
        exchange.rates.show(exchange.nowNs(), this);
    }

    private void showControl(final ReferenceExchange exchange)
    {
        exchange.keys.all.values().forEach(key -> add(key.line("API_KEY")));
        final ModelApprovals approvals = exchange.approvals;
        if (exchange.closure.isClosed() || 0 != approvals.lastApprovalId)
        {
            onControl(exchange.closure.reason, approvals.lastApprovalId);
        }
        approvals.rules.forEach((assetId, rule) -> add(FullEventText.rule("APPROVAL_RULE", assetId, rule)));
        approvals.open.forEach(approval -> add(approval.line("APPROVAL")));
        if (0 != exchange.site.epoch || exchange.site.isFenced)
        {
            add(exchange.site.line());
        }
        if (0 != exchange.money.leapedNs)
        {
            onLeap(exchange.money.leapedNs, exchange.money.leapEndNs);
        }
        exchange.closure.lag.show(this);
    }

    private void showPending(final ReferenceExchange exchange)
    {
        final List<ModelOrder> due = exchange.catalog.instruments.values().stream()
            .flatMap(instrument -> instrument.due.stream()).map(list -> list.orders().get(1)).toList();
        for (final ModelOrder order : due)
        {
            onPendingOrder(true);
            show(order);
        }
        for (final ModelOrder order : exchange.orders.open.values())
        {
            if (order.isPending && !due.contains(order))
            {
                onPendingOrder(false);
                show(order);
            }
        }
    }

    private void showMemory(final ReferenceExchange exchange)
    {
        exchange.orders.closedInOrder().forEach(
            order -> add(new Line("CLOSED").with("request", order.requestTimeNs).with("order", order.stateText())));
        for (final ModelOrders.TradedId id : exchange.orders.tradedIds)
        {
            final long hash =
                new RequestId().set(id.clientOrderId()).digest(id.accountId(), Hashing64.finish(exchange.chainId));
            onTradedIds(id.evictedSecond(), new long[]{ TradedIdLog.key(hash, id.isReusable()) }, 1);
        }
    }

    private void showTransfers(final ReferenceExchange exchange)
    {
        for (final ModelMoney.Record record : exchange.money.records())
        {
            add(new Line("TRANSFER").with("account", record.accountId()).with("id", record.transferId())
                .with("kind", record.kind()).with("applied", record.timeNs())
                .with("available", record.answer().available()).with("held", record.answer().held()));
        }
    }

    /** From the lowest price, first come first. */
    private static List<ModelOrder> sorted(final List<ModelOrder> orders, final ToLongFunction<ModelOrder> price)
    {
        final List<ModelOrder> sorted = new ArrayList<>(orders);
        sorted.sort(Comparator.comparingLong(price));
        return sorted;
    }

    private void show(final ModelInstrument instrument)
    {
        add(new Line("INSTRUMENT").with("definition", instrument.definition).with("status", instrument.status)
            .with("last", instrument.lastPrice).with("set", instrument.isPriceSet).with("low", instrument.lowestTicks())
            .with("high", instrument.highestTicks()).with("resumes", instrument.statusBeforeHalt));
    }

    private void show(final ModelOrder order)
    {
        if (0 != order.trailingBps)
        {
            final boolean isFollowing = order.instrument.followers.contains(order);
            final boolean hasBest = isFollowing && NULL_VALUE != order.bestPrice;
            final long tickSize = order.instrument.definition.tickSize();
            onTrailingStop(order.trailingBps, isFollowing, hasBest ? order.bestPrice / tickSize : NULL_VALUE,
                hasBest ? order.bestPrice % tickSize : 0);
        }
        add(new Line("OPEN").with("order", order.orderId).with("side", order.side).with("price", order.priceTicks)
            .with("stop", order.stopTicks).with("lots", order.lots).with("leaves", order.leaves)
            .with("cum", order.cum).with("cumQuote", order.cumQuote).with("hold", order.hold)
            .with("waits", order.isWaiting).with("shown", order.shown).with("request", order.requestTimeNs)
            .with("fields", order.options)
            .with("decremented", order.decremented).with("amendments", order.amendments));
    }

    @Override
    public void onOrderRates(
        final long accountId, final int perTenSeconds, final int perDay, final int inTenSeconds, final int inDay)
    {
        add(new Line("RATES").with("account", accountId).with("short", perTenSeconds).with("day", perDay)
            .with("inShort", inTenSeconds).with("inDay", inDay));
    }
}
