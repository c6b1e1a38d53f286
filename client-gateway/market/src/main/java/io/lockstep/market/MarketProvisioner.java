package io.lockstep.market;

import io.lockstep.client.InstrumentRequest;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.tools.MarketSetup;
import io.lockstep.tools.NotAppliedException;
import io.lockstep.tools.Reply;
import io.lockstep.tools.ToolException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Creates the assets, markets, accounts and funds that the live market lacks. Existing ones stay unchanged, and a
 * market that another client created is traded under its own rules. Single-threaded.
 */
final class MarketProvisioner
{
    private static final Logger LOGGER = LoggerFactory.getLogger(MarketProvisioner.class);
    /** The highest instrument id, and so the least likely to be taken. */
    private static final int PROBE_INSTRUMENT_ID = 4_096;
    /** A far maker gets a house account's funds divided by this, so that the sum of all balances cannot overflow. */
    private static final int FAR_MAKER_DIVISOR = 100;

    private final ExchangeSession session;
    private final MarketSetup setup;
    private final Supplier<ReferenceDataReader> catalogueReader;
    private final Map<Coin, Asset> assets = new LinkedHashMap<>();
    private final Set<Integer> usedIds = new HashSet<>();
    private ReferenceDataReader catalogue;
    private List<Long> farMakers = List.of();

    /** @param catalogueReader reads the existing reference data. It is called at most once, and only if needed. */
    MarketProvisioner(final ExchangeSession session, final Supplier<ReferenceDataReader> catalogueReader)
    {
        this.session = session;
        this.setup = session.setup();
        this.catalogueReader = catalogueReader;
    }

    /**
     * Creates the assets and markets, and returns the markets that can be traded.
     *
     * @param listed symbols that the gateway already lists.
     * @throws ToolException if no market can be traded.
     */
    List<Market> createMarkets(final List<Market> all, final Set<String> listed)
    {
        Stream.concat(Coin.ALL.stream(), all.stream().flatMap((market) -> Stream.of(market.base(), market.quote())))
            .forEach((coin) -> assets.computeIfAbsent(coin, this::create));
        final List<Market> markets = new ArrayList<>();
        // Fixed ids come first, so that the next free id is not one of them.
        for (final Market wanted :
            all.stream().sorted(Comparator.comparing((market) -> Coin.ANY_ID == market.instrumentId())).toList())
        {
            final Market market = create(wanted, listed.contains(wanted.httpSymbol()));
            if (null == market)
            {
                LOGGER.warn("skipping {}: an instrument with other assets has this symbol", wanted.httpSymbol());
            }
            else
            {
                usedIds.add(market.instrumentId());
                markets.add(market);
            }
        }
        if (markets.isEmpty())
        {
            throw new ToolException("no market to trade: every symbol is taken by an instrument with other assets");
        }
        return markets;
    }

    /** Returns the asset of a coin that {@link #createMarkets} has seen. */
    Asset asset(final Coin coin)
    {
        return assets.get(coin);
    }

    private Asset create(final Coin coin)
    {
        if (Coin.ANY_ID != coin.assetId() && isCreated(coin.asset()))
        {
            return coin.asset();
        }
        final Asset found = catalogue().asset(coin);
        if (null != found)
        {
            return found;
        }
        final Asset other = new Asset(coin, catalogue().nextAssetId(), coin.scale());
        if (isCreated(other))
        {
            return other;
        }
        throw new ToolException("asset " + other + " rejected with ALREADY_EXISTS, though its code and id are free");
    }

    private boolean isCreated(final Asset asset)
    {
        return isCreated(() -> setup.createAsset(asset.assetId(), asset.scale(), asset.coin().name()));
    }

    private Market create(final Market wanted, final boolean isListed)
    {
        final int baseAssetId = assets.get(wanted.base()).assetId();
        final int quoteAssetId = assets.get(wanted.quote()).assetId();
        if (Coin.ANY_ID != wanted.instrumentId() &&
            !(isListed && isSpeltOtherwise(wanted, baseAssetId, quoteAssetId)) &&
            isCreated(wanted, baseAssetId, quoteAssetId))
        {
            return wanted;
        }
        if (catalogue().isNameTaken(wanted))
        {
            return catalogue().market(wanted, baseAssetId, quoteAssetId);
        }
        final Asset quote = assets.get(wanted.quote());
        if (wanted.priceScale() + wanted.quantityScale() > quote.scale())
        {
            throw new ToolException(wanted.quote() + " has " + quote.scale() + " decimals on this exchange, too few " +
                "for the tick and the lot of " + wanted.httpSymbol() + "; use a new --dir");
        }
        // The catalogue lacks the markets that were created after it was read.
        Market other;
        do
        {
            other = wanted.withId(catalogue().nextInstrumentId());
        }
        while (usedIds.contains(other.instrumentId()));
        return isCreated(other, baseAssetId, quoteAssetId) ? other : null;
    }

    private boolean isCreated(final Market market, final int baseAssetId, final int quoteAssetId)
    {
        return isCreated(() -> setup.createInstrument(market.request(baseAssetId, quoteAssetId)));
    }

    /**
     * Returns true if BTCUSDT exists but BTC_USDT does not. The Binance API could not distinguish the two, so the
     * second must not be created.
     * <p>
     * The probe is a CreateInstrument with tick size 0. It is always rejected, but with ALREADY_EXISTS if the symbol is
     * taken, because the symbol is checked first.
     */
    private boolean isSpeltOtherwise(final Market wanted, final int baseAssetId, final int quoteAssetId)
    {
        final InstrumentRequest impossible =
            wanted.withId(PROBE_INSTRUMENT_ID).request(baseAssetId, quoteAssetId).tickSize(0);
        return RejectCode.INVALID_REFERENCE_DATA == session.ask((exchange) -> exchange.createInstrument(impossible));
    }

    /** Runs a set-up step, retrying until the cluster has had its Genesis. Returns false on ALREADY_EXISTS. */
    private boolean isCreated(final Runnable step)
    {
        while (true)
        {
            try
            {
                step.run();
                return true;
            }
            catch (final NotAppliedException ex)
            {
                if (RejectCode.ALREADY_EXISTS == ex.rejectCode())
                {
                    return false;
                }
                if (RejectCode.NOT_INITIALISED != ex.rejectCode())
                {
                    throw ex;
                }
                session.pause();
            }
        }
    }

    private ReferenceDataReader catalogue()
    {
        if (null == catalogue)
        {
            catalogue = catalogueReader.get();
        }
        return catalogue;
    }

    /** Creates all accounts. A test user gets a deposit of each asset that the account has never held. */
    void createAccounts()
    {
        MarketAccounts.HOUSE.forEach(this::createAccount);
        for (final MarketAccounts.Person person : MarketAccounts.PEOPLE)
        {
            createAccount(person.accountId());
            final Map<Integer, Reply.Balance> balances = session.balances(person.accountId());
            for (final Asset asset : assets.values())
            {
                if (!balances.containsKey(asset.assetId()))
                {
                    deposit(person.accountId(), asset, asset.amount(asset.coin().personCoins()), 0);
                }
            }
        }
    }

    /** Creates the accounts that quote the far levels of deep books. {@link #topUpHouse} funds them. */
    void createFarMakers(final int levels)
    {
        farMakers = MarketAccounts.farMakers(levels);
        farMakers.forEach(this::createAccount);
    }

    private void createAccount(final long accountId)
    {
        // ALREADY_EXISTS means that the account has another fee group. It can still trade.
        isCreated(() -> setup.createAccount(accountId));
    }

    /**
     * Tops up each house balance that has fallen below half.
     *
     * @return the run number: the sum of the house balances' versions. It grows from run to run, and is equal on all
     *     exchanges after the first top-up.
     */
    long topUpHouse()
    {
        farMakers.forEach((accountId) -> topUp(accountId, FAR_MAKER_DIVISOR));
        return MarketAccounts.HOUSE.stream().mapToLong((accountId) -> topUp(accountId, 1)).sum();
    }

    /** Returns the sum of the account's balance versions. */
    private long topUp(final long accountId, final int divisor)
    {
        long changes = 0;
        final Map<Integer, Reply.Balance> balances = session.balances(accountId);
        for (final Asset asset : assets.values())
        {
            final Reply.Balance balance = balances.getOrDefault(asset.assetId(), Reply.Balance.NONE);
            final long owned = balance.available() + balance.held();
            final long full = asset.amount(asset.coin().houseCoins()) / divisor;
            changes += balance.version();
            if (owned < full / 2)
            {
                deposit(accountId, asset, full - owned, balance.version());
                changes++;
            }
        }
        return changes;
    }

    /** The transfer id contains the balance's version, which makes the deposit idempotent across retries and runs. */
    private void deposit(final long accountId, final Asset asset, final long amount, final long version)
    {
        final String transferId = "market-" + asset.coin() + "-" + version;
        try
        {
            setup.deposit(new MarketSetup.Deposit(accountId, asset.assetId(), amount, transferId));
        }
        catch (final NotAppliedException ex)
        {
            LOGGER.warn("deposit of {} to account {} rejected: {}", asset.coin(), accountId, ex.rejectCode());
        }
    }
}
