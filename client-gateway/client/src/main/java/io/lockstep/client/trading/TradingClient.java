package io.lockstep.client.trading;

import io.lockstep.client.ExchangeClient;
import io.lockstep.client.OrderRequest;
import io.lockstep.sbe.client.InstrumentReportDecoder;
import io.lockstep.sbe.client.ReplayStatus;
import io.lockstep.sbe.common.RejectCode;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.WeakHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.ToLongFunction;

/**
 * Trades for one account, and waits for each result. It retries through failovers, and never places an order twice.
 * It allocates, so a program with many orders in flight should use {@link ExchangeClient}. The exchange needs feature
 * level 9.
 * <p>
 * Not thread-safe. It has no thread of its own, so its session times out after ten seconds without a call. The next
 * call opens a new one, and fetches the fills that it has missed.
 * <p>
 * Each call may throw {@link RejectedException}, and {@link OutcomeUnknownException} after 30 s. Once the key has been
 * revoked, it throws {@link IllegalStateException}.
 */
public final class TradingClient implements AutoCloseable
{
    private static final long TIMEOUT_S = 30;
    /** This client treats late fills like any others, so a call need not wait long for a gateway to replay them. */
    private static final long RECOVERY_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long MAX_IDLE_NS = TimeUnit.SECONDS.toNanos(1);

    private final ReplyCollector replies = new ReplyCollector();
    private final Map<Integer, Instrument> instruments = new HashMap<>();
    private final Map<Integer, Asset> assets = new HashMap<>();
    private final Map<OrderRequest, Generated> unanswered = new WeakHashMap<>();
    private final ExchangeClient client;
    private long polledNs = System.nanoTime();
    private boolean isClosed;

    /**
     * The client order id and request time that this client has added to a request, and removes once the verdict
     * arrives. They are null and NOW where the caller supplied the value.
     */
    private record Generated(String id, long timeNs)
    {
        private static final Generated NONE = new Generated(null, ExchangeClient.NOW);
    }

    private TradingClient(final ExchangeClient.Context context, final long accountId)
    {
        replies.accountId = accountId;
        client = ExchangeClient.connect(context.listener(replies).recoveryTimeoutNs(RECOVERY_TIMEOUT_NS));
    }

    /**
     * Connects with a key that has one account.
     *
     * @param ingressEndpoints of the nodes, as {@code 0=host:port,1=host:port,…}.
     */
    public static TradingClient connect(final String ingressEndpoints, final Path keyFile)
    {
        return connect(new ExchangeClient.Context().ingressEndpoints(ingressEndpoints).keyFile(keyFile), 0);
    }

    /**
     * Connects as the context says, but replaces its listener and its recovery timeout.
     *
     * @param accountId one of the key's accounts, or 0 for its only one.
     */
    public static TradingClient connect(final ExchangeClient.Context context, final long accountId)
    {
        return new TradingClient(context, accountId);
    }

    /** Returns the account for which this client trades. */
    public long accountId()
    {
        if (0 == replies.accountId)
        {
            if (client.accountIds().isEmpty())
            {
                // The logon report, which lists the accounts, precedes any response. So send any command and await its
                // response.
                exchange("the logon", (session) -> session.queryAsset(1));
            }
            final List<Long> named = client.accountIds();
            if (1 != named.size())
            {
                throw new IllegalStateException("the key must be a trader's with one account, or connect must name " +
                    "the account; the logon has named " + named.size());
            }
            replies.accountId = named.get(0);
        }
        return replies.accountId;
    }

    /** Looks up an instrument, such as BTC_USDT or BTCUSDT, with its current rules. */
    public Instrument instrument(final String symbol)
    {
        return lookUp("the instrument " + symbol, (session) -> session.queryInstrument(symbol));
    }

    private Instrument instrument(final int instrumentId)
    {
        final Instrument known = instruments.get(instrumentId);
        return null != known ? known :
            lookUp("the instrument " + instrumentId, (session) -> session.queryInstrument(instrumentId));
    }

    private Instrument lookUp(final String subject, final ToLongFunction<ExchangeClient> query)
    {
        apply(subject, query);
        final InstrumentReportDecoder report = replies.instrument;
        final Asset quote = asset(report.quoteAssetId());
        final Instrument instrument = new Instrument(report.instrumentId(), report.symbol(),
            asset(report.baseAssetId()), quote, report.instrumentStatus(),
            BigDecimal.valueOf(report.tickSize(), report.priceScale()),
            BigDecimal.valueOf(report.lotSize(), report.quantityScale()),
            BigDecimal.valueOf(report.minQuantity(), report.quantityScale()), quote.amount(report.minNotional()));
        instruments.put(instrument.instrumentId(), instrument);
        return instrument;
    }

    private Asset asset(final int assetId)
    {
        if (!assets.containsKey(assetId))
        {
            apply("the asset " + assetId, (session) -> session.queryAsset(assetId));
            assets.put(assetId, replies.asset);
        }
        return assets.get(assetId);
    }

    /**
     * Places an order, and returns it after its first matching. An order without a client order id or a request time
     * gets them. They stay in the request after an {@link OutcomeUnknownException}, so that placing it again is a
     * retry. To retry after a crash, set and persist both first.
     */
    public Order place(final OrderRequest order)
    {
        final Instrument instrument = instrument(order.instrumentId());
        final Generated earlier = unanswered.getOrDefault(order, Generated.NONE);
        final CharSequence ownId = null != earlier.id && earlier.id.equals(String.valueOf(order.clientOrderId())) ?
            null : order.clientOrderId();
        final long ownTimeNs = earlier.timeNs == order.requestTimeNs() ? ExchangeClient.NOW : order.requestTimeNs();
        final boolean mayBeRetry = ExchangeClient.NOW != order.requestTimeNs();
        order.accountId(0 == order.accountId() ? accountId() : order.accountId())
            .clientOrderId(null == order.clientOrderId() ? UUID.randomUUID().toString() : order.clientOrderId())
            .requestTimeNs(mayBeRetry ? order.requestTimeNs() : nextRequestTimeNs());
        unanswered.put(order, new Generated(null == ownId ? order.clientOrderId().toString() : null,
            ExchangeClient.NOW == ownTimeNs ? order.requestTimeNs() : ExchangeClient.NOW));

        final String subject = "the order " + order.clientOrderId();
        final boolean isResent = exchange(subject, (session) -> session.newOrder(order)) > 1;
        if (RejectCode.STALE_REQUEST == replies.code && (isResent || mayBeRetry))
        {
            throw new OutcomeUnknownException(subject + " is not open, and its request time is too old to tell " +
                "whether it has traded; it cannot be placed with that time any more");
        }
        if (RejectCode.UNAUTHORISED == replies.code && (isResent || Generated.NONE != earlier))
        {
            throw new OutcomeUnknownException(subject + " may have been placed before the key lost its account");
        }
        unanswered.remove(order);
        order.clientOrderId(ownId).requestTimeNs(ownTimeNs);
        requireApplied(subject);
        return Order.of(replies.order, instrument);
    }

    /** See {@link ExchangeClient#nextRequestTimeNs()}. */
    public long nextRequestTimeNs()
    {
        return client.nextRequestTimeNs();
    }

    /** Cancels an order, and returns its last state. The cancel of a filled order is rejected. */
    public Order cancel(final Order order)
    {
        final long accountId = accountId();
        apply("the cancel of order " + order.orderId(),
            (session) -> session.cancelOrder(accountId, order.instrument().instrumentId(), order.orderId(), null));
        return Order.of(replies.order, order.instrument());
    }

    /** Returns the account's open orders. A gateway must be able to send to this client. */
    public List<Order> openOrders()
    {
        final long accountId = accountId();
        // After a long pause an older snapshot may still be queued. This round trip flushes it out first.
        balances();
        replies.snapshotStatus = null;
        client.requestSnapshot(accountId);
        await("the open orders", deadlineNs(), () -> null != replies.snapshotStatus);
        if (ReplayStatus.COMPLETE != replies.snapshotStatus)
        {
            throw new OutcomeUnknownException("no gateway has sent the open orders: " + replies.snapshotStatus);
        }
        return List.copyOf(replies.snapshot).stream()
            .map((report) -> Order.of(report, instrument(report.instrumentId()))).toList();
    }

    /** Returns the account's balances by the code of their asset. An asset that it has never had is absent. */
    public Map<String, Balance> balances()
    {
        final long accountId = accountId();
        apply("the balances of account " + accountId, (session) -> session.queryBalances(accountId));
        final Map<String, Balance> balances = new TreeMap<>();
        for (final ReplyCollector.RawBalance each : List.copyOf(replies.balances))
        {
            final Asset asset = asset(each.assetId());
            balances.put(asset.code(), new Balance(asset, asset.amount(each.available()), asset.amount(each.held())));
        }
        return balances;
    }

    /**
     * Returns the fills since the logon that no call has returned yet, and waits for one up to the timeout.
     *
     * @throws IllegalStateException once, if some fills are lost. Read the balances and the open orders then.
     */
    public List<Fill> fills(final Duration timeout)
    {
        if (!client.isRevoked() || replies.fills.isEmpty() && null == replies.lostFills)
        {
            awaitFills(timeout);
        }

        final String loss = replies.lostFills;
        replies.lostFills = null;
        if (null != loss)
        {
            throw new IllegalStateException("fills are lost, because " + loss);
        }
        final List<Fill> fills = List.copyOf(replies.fills).stream()
            .map((report) -> Fill.of(report, instrument(report.instrumentId()))).toList();
        replies.fills.subList(0, fills.size()).clear();
        return fills;
    }

    private void awaitFills(final Duration timeout)
    {
        final long endNs = System.nanoTime() + timeout.toNanos();
        if (System.nanoTime() - polledNs > MAX_IDLE_NS)
        {
            // The session may have timed out. Send any command: missed reports are delivered before its response.
            exchange("the fills", (session) -> session.queryAsset(1));
        }
        do
        {
            poll();
        }
        while (replies.fills.isEmpty() && null == replies.lostFills && System.nanoTime() - endNs < 0 &&
            !Thread.currentThread().isInterrupted());
    }

    private void apply(final String subject, final ToLongFunction<ExchangeClient> command)
    {
        exchange(subject, command);
        requireApplied(subject);
    }

    private void requireApplied(final String subject)
    {
        if (RejectCode.NONE != replies.code)
        {
            throw new RejectedException(subject, replies.code);
        }
    }

    /** Sends an idempotent command until it has a verdict. Returns the number of attempts. */
    private int exchange(final String subject, final ToLongFunction<ExchangeClient> command)
    {
        final long deadlineNs = deadlineNs();
        int attempts = 0;
        do
        {
            await(subject, deadlineNs, () -> send(command));
            await(subject, deadlineNs, () -> null != replies.code || replies.isUnknown);
            attempts++;
        }
        while (null == replies.code);
        return attempts;
    }

    private boolean send(final ToLongFunction<ExchangeClient> command)
    {
        final long correlationId = command.applyAsLong(client);
        replies.await(correlationId);
        return correlationId >= 0;
    }

    private static long deadlineNs()
    {
        return System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_S);
    }

    private void await(final String subject, final long deadlineNs, final BooleanSupplier condition)
    {
        while (!condition.getAsBoolean())
        {
            if (System.nanoTime() - deadlineNs > 0 || Thread.currentThread().isInterrupted())
            {
                throw new OutcomeUnknownException(
                    subject + " got no answer within " + TIMEOUT_S + " s, or the thread was interrupted");
            }
            poll();
        }
    }

    private void poll()
    {
        if (isClosed || client.isRevoked())
        {
            throw new IllegalStateException(isClosed ? "the client is closed" : "the key has been revoked");
        }
        client.idle(client.poll());
        polledNs = System.nanoTime();
    }

    /** Closes the session. Open orders stay, unless the context has {@code cancelOnDisconnect}. */
    @Override
    public void close()
    {
        isClosed = true;
        client.close();
    }
}
