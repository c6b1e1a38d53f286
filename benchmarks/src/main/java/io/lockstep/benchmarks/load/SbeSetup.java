package io.lockstep.benchmarks.load;

import io.lockstep.client.ExchangeClient;
import io.lockstep.client.OrderRequest;
import io.lockstep.sbe.FeatureLevel;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.Side;
import io.lockstep.tools.BlockingClient;
import io.lockstep.tools.MarketSetup;
import io.lockstep.tools.Reply;
import io.lockstep.tools.ToolException;

import java.util.concurrent.TimeUnit;

/** Prepares a load over its own SBE session, whose principal needs the roles ADMIN and CASHIER. Single-threaded. */
public final class SbeSetup implements AccountSetup
{
    private static final int MAX_IN_FLIGHT = 128;
    /** Long enough for a step that spans an election. */
    private static final long STEP_TIMEOUT_S = 120;

    private final BlockingClient client;
    private final MarketSetup setup;
    private final long firstAccountId;
    private final int accounts;
    private long stepBeginNs;

    /** @param context of the client; this constructor sets the listener and the limit of commands in flight. */
    public SbeSetup(final ExchangeClient.Context context, final long firstAccountId, final int accounts)
    {
        this.client = new BlockingClient(
            context.maxInFlight(MAX_IN_FLIGHT), new BlockingClient.Options().afterPoll(this::afterPoll));
        this.setup = new MarketSetup(client);
        this.firstAccountId = firstAccountId;
        this.accounts = accounts;
    }

    /**
     * Sends Genesis, which must be the first command on a new cluster. It takes the highest feature level that the
     * nodes know, because a baseline's may be of an earlier release.
     */
    public void begin(final long chainId)
    {
        beginAt(chainId, FeatureLevel.LATEST);
    }

    public void beginAt(final long chainId, final int featureLevel)
    {
        step(() -> begin(chainId, featureLevel));
    }

    private void begin(final long chainId, final int level)
    {
        final Reply reply = client.send((exchange) -> exchange.genesis(chainId, level));
        if (RejectCode.INVALID_REFERENCE_DATA.name().equals(reply.code()) && level > 0)
        {
            begin(chainId, level - 1);
        }
        else
        {
            reply.requireApplied("genesis");
        }
    }

    @Override
    public void create()
    {
        final int scale = LoadInstrument.ASSET_SCALE;
        step(() -> setup.createAsset(LoadInstrument.BASE_ASSET_ID, scale, LoadInstrument.BASE_CODE));
        step(() -> setup.createAsset(LoadInstrument.QUOTE_ASSET_ID, scale, LoadInstrument.QUOTE_CODE));
        step(() -> setup.createInstrument(LoadInstrument.request()));
        step(() -> setup.createAccounts(firstAccountId, accounts));
    }

    @Override
    public void fund(final String transferId, final long orders)
    {
        step(() -> setup.depositAll(accounts, (index) -> new MarketSetup.Deposit(
            firstAccountId + index, LoadInstrument.fundedAssetId(index),
            LoadInstrument.fundsFor(index, orders, accounts), transferId)));
    }

    /**
     * Places resting orders at prices where the load does not trade, so that a depth response is long.
     *
     * @param idPrefix of their client order ids; unique per call.
     */
    public void fillBook(final String idPrefix)
    {
        step(() -> client.applyAll("resting order", 2 * LoadInstrument.BOOK_LEVELS, (index) -> (exchange) ->
            exchange.newOrder(restingOrder(idPrefix, index))));
    }

    private OrderRequest restingOrder(final String idPrefix, final int index)
    {
        final boolean isBuy = 1 == (index & 1);
        return new OrderRequest()
            .accountId(firstAccountId + index % accounts)
            .instrumentId(LoadInstrument.INSTRUMENT_ID)
            .side(isBuy ? Side.BUY : Side.SELL)
            .price(isBuy ? LoadInstrument.BOOK_BUY_PRICE - index / 2 : LoadInstrument.BOOK_SELL_PRICE + index / 2)
            .quantity(LoadInstrument.QUANTITY)
            .clientOrderId(idPrefix + '-' + index);
    }

    /** Cancels all orders of the load's accounts in the load's instrument. */
    public void clearBook()
    {
        step(() -> client.applyAll("mass cancel", accounts, (index) -> (exchange) ->
            exchange.massCancel(firstAccountId + index, LoadInstrument.INSTRUMENT_ID, null)));
    }

    /** Creates the realistic flow's markets and funds, after {@link #create}. */
    void create(final RealisticMarkets markets)
    {
        for (int i = 0; i < markets.markets(); i++)
        {
            final int market = i;
            step(() -> setup.createAsset(
                RealisticMarkets.id(market), LoadInstrument.ASSET_SCALE, RealisticMarkets.baseCode(market)));
            step(() -> setup.createInstrument(RealisticMarkets.instrument(market)));
        }
        step(() -> setup.depositAll(markets.depositCount(), markets::deposit));
    }

    /** Places the standing orders from {@code first} to {@code end - 1}. */
    void placeStandingOrders(final RealisticMarkets markets, final String idPrefix, final int first, final int end)
    {
        step(() -> client.applyAll("open order", end - first, (index) -> (exchange) ->
            exchange.newOrder(markets.standingOrder(idPrefix, first + index))));
    }

    void cancelStandingOrders(final RealisticMarkets markets)
    {
        step(() -> client.applyAll("mass cancel", markets.takers(), (taker) -> (exchange) ->
            exchange.massCancel(markets.takerId(taker), markets.instrumentIdOf(taker), null)));
    }

    private void step(final Runnable step)
    {
        stepBeginNs = System.nanoTime();
        step.run();
    }

    private void afterPoll(final int workCount)
    {
        if (System.nanoTime() - stepBeginNs > TimeUnit.SECONDS.toNanos(STEP_TIMEOUT_S))
        {
            throw new ToolException("a step of the set-up timed out after " + STEP_TIMEOUT_S + " s");
        }
        BlockingClient.parkIfIdle(workCount);
    }

    @Override
    public void close()
    {
        client.close();
    }
}
