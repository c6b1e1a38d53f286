package com.example;

import io.lockstep.client.ExchangeClient;
import io.lockstep.client.ExchangeListener;
import io.lockstep.client.FeedReader;
import io.lockstep.client.QuoteRequest;
import io.lockstep.client.feed.Book;
import io.lockstep.client.feed.BookKeeper;
import io.lockstep.client.feed.BookLevel;
import io.lockstep.client.feed.FeedListener;
import io.lockstep.sbe.client.AssetReportDecoder;
import io.lockstep.sbe.client.BalanceReportDecoder;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.client.ExecutionReportDecoder;
import io.lockstep.sbe.client.QuoteReportDecoder;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.ExecType;
import io.lockstep.sbe.common.InstrumentStatus;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.Side;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Quotes three ticks on each side of the middle of a book. It withdraws its quotes while the book is stale or reports
 * are missing, after a reject, and when it is stopped. The exchange cancels them if it dies, or if they trade too fast.
 * Its position is its balance of the base asset, so a restart needs no state. It shows the API, and is no strategy.
 */
public final class MarketMaker implements FeedListener, ExchangeListener
{
    private static final int LEVELS = 3;
    private static final long NO_QUOTES = 0;
    /** What the exchange holds is not known, so the next request is sent in any case. */
    private static final long UNKNOWN = -1;
    private static final long PAUSE_AFTER_REJECT_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long PROTECTION_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long STOP_TIMEOUT_S = 10;

    private final QuoteRequest quotes = new QuoteRequest();
    private final String symbol;
    private final long quantity;
    private BookKeeper keeper;
    private Book book;
    private long quotedMiddle = UNKNOWN;
    private long resumeTimeNs = System.nanoTime();
    private ExchangeClient client;
    private int baseScale = -1;
    private boolean isProtected;
    private boolean isPositionKnown;
    private boolean isRecovering;
    private volatile boolean isStopping;

    private MarketMaker(final long accountId, final String symbol, final long quantity)
    {
        this.quotes.accountId(accountId);
        this.symbol = symbol;
        this.quantity = quantity;
    }

    /** The quantity of each level is a mantissa: 100 is 0.00100 at a quantity scale of 5. */
    public static void main(final String[] args)
    {
        if (6 != args.length)
        {
            System.err.println("usage: MarketMaker FEEDS INGRESS_ENDPOINTS KEY_FILE ACCOUNT_ID SYMBOL QUANTITY");
            System.exit(2);
        }
        final MarketMaker maker = new MarketMaker(Long.parseLong(args[3]), args[4], Long.parseLong(args[5]));
        final CompletableFuture<Void> stopped = new CompletableFuture<>();
        Runtime.getRuntime().addShutdownHook(new Thread(() ->
        {
            maker.isStopping = true;
            stopped.completeOnTimeout(null, STOP_TIMEOUT_S, TimeUnit.SECONDS).join();
        }));
        try (ExchangeClient client = ExchangeClient.connect(new ExchangeClient.Context()
            .ingressEndpoints(args[1])
            .keyFile(Path.of(args[2]))
            .cancelOnDisconnect(true)
            .listener(maker));
            FeedReader feed = FeedReader.launch(new FeedReader.Context()
                .feeds(args[0])
                .listener(maker)))
        {
            System.out.println("waiting for the feeds at " + args[0]);
            maker.run(feed, client);
        }
        finally
        {
            stopped.complete(null);
        }
    }

    private void run(final FeedReader feed, final ExchangeClient connected)
    {
        client = connected;
        keeper = feed.keeper();
        while (!client.isRevoked() &&
            (!isStopping || null != book && (NO_QUOTES != quotedMiddle || client.inFlight() > 0)))
        {
            final int workCount = feed.poll() + client.poll();
            // With one request at a time, a fast market cannot queue up old prices.
            if (null != book && isRecovering)
            {
                quote(NO_QUOTES);
            }
            else if (null != book && 0 == client.inFlight())
            {
                sendNext();
            }
            if (0 == workCount)
            {
                LockSupport.parkNanos(50_000);
            }
        }
    }

    private void sendNext()
    {
        final long middle = middle();
        if (NO_QUOTES != middle && baseScale < 0)
        {
            client.queryAsset(book.definition().baseAssetId());
        }
        else if (NO_QUOTES != middle && !isPositionKnown)
        {
            client.queryBalances(quotes.accountId());
        }
        else if (NO_QUOTES != middle && !isProtected)
        {
            isProtected = client.setMakerProtection(
                quotes.accountId(), book.instrumentId(), LEVELS * quantity, PROTECTION_INTERVAL_NS) >= 0;
        }
        else
        {
            quote(middle);
        }
    }

    /** The own quotes are in the book too. They lie evenly around the middle, so alone they do not move it. */
    private long middle()
    {
        final BookLevel bid = book.best(Side.BUY);
        final BookLevel ask = book.best(Side.SELL);
        final boolean isTrading = keeper.isExchangeOpen() && InstrumentStatus.TRADING == book.status();
        final boolean isPaused = isStopping || System.nanoTime() - resumeTimeNs < 0;
        if (!keeper.isLive() || !isTrading || isPaused || null == bid || null == ask)
        {
            return NO_QUOTES;
        }
        final long tick = book.definition().tickSize();
        return (bid.price() + ask.price()) / 2 / tick * tick;
    }

    private void quote(final long middle)
    {
        if (middle == quotedMiddle)
        {
            return;
        }
        final long tick = book.definition().tickSize();
        quotes.instrumentId(book.instrumentId()).clearLevels();
        for (int level = 1; NO_QUOTES != middle && level <= LEVELS; level++)
        {
            quotes.bid(middle - level * tick, quantity).ask(middle + level * tick, quantity);
        }
        if (client.replaceQuotes(quotes) >= 0)
        {
            quotedMiddle = middle;
        }
    }

    @Override
    public void onLive()
    {
        book = keeper.book(symbol);
        if (null == book)
        {
            System.out.println("no market " + symbol + " in " + keeper.books().stream().map(Book::symbol).toList());
            isStopping = true;
            return;
        }
        System.out.println(symbol + " is live");
        print(Side.SELL);
        print(Side.BUY);
    }

    private void print(final Side side)
    {
        BookLevel level = book.best(side);
        for (int depth = 0; depth < LEVELS && null != level; depth++, level = level.next())
        {
            System.out.println("  " + side + " " + describe(level.quantity(), level.price()) +
                ", orders: " + level.orderCount() + ", first: " + level.first().publicOrderId());
        }
    }

    @Override
    public void onStale()
    {
        System.out.println("the book is stale");
    }

    @Override
    public void onQuoteReport(final QuoteReportDecoder report)
    {
        final int levelCount = report.levels().count();
        System.out.println(0 == levelCount ? "no quotes" : "quoting " + levelCount + " levels");
    }

    @Override
    public void onExecutionReport(final ExecutionReportDecoder report)
    {
        if (ExecType.TRADE == report.execType() && null != book && book.instrumentId() == report.instrumentId())
        {
            System.out.println("fill: " + report.side() + " " + describe(report.lastQuantity(), report.lastPrice()));
            isPositionKnown = false;
        }
        if (OrderStatus.FILLED == report.orderStatus() ||
            ExecType.CANCELED == report.execType() && 0 == client.inFlight())
        {
            quotedMiddle = UNKNOWN;
        }
    }

    @Override
    public void onCommandResult(final CommandResultDecoder result)
    {
        if (RejectCode.NONE == result.code())
        {
            return;
        }
        // Setting the protection again resets one that has tripped.
        isProtected = false;
        // A reject leaves the old quotes in the book, so the pause withdraws them.
        System.out.println("rejected: " + result.code());
        isStopping |= NO_QUOTES == quotedMiddle;
        resumeTimeNs = System.nanoTime() + PAUSE_AFTER_REJECT_NS;
    }

    @Override
    public void onOutcomeUnknown(final long correlationId, final int templateId)
    {
        quotedMiddle = UNKNOWN;
        isProtected = false;
    }

    @Override
    public void onConnected(final int leaderMemberId)
    {
        // The end of a session cancels its quotes, and fills may have been missed.
        quotedMiddle = UNKNOWN;
        isPositionKnown = false;
    }

    @Override
    public void onRecoveryStarted(final long accountId, final long lastAccountSeq)
    {
        isRecovering = true;
    }

    @Override
    public void onRecoveryEnded()
    {
        isRecovering = false;
    }

    @Override
    public void onAssetReport(final AssetReportDecoder report)
    {
        baseScale = report.scale();
    }

    @Override
    public void onBalanceReport(final BalanceReportDecoder report)
    {
        isPositionKnown = Bool.TRUE == report.lastOfCommand();
        for (final BalanceReportDecoder.BalancesDecoder balance : report.balances())
        {
            if (book.definition().baseAssetId() == balance.assetId())
            {
                final long total = balance.available() + balance.held();
                System.out.println("position: " + BigDecimal.valueOf(total, baseScale).toPlainString());
            }
        }
    }

    private String describe(final long quantity, final long price)
    {
        return BigDecimal.valueOf(quantity, book.definition().quantityScale()).toPlainString() + " at " +
            BigDecimal.valueOf(price, book.definition().priceScale()).toPlainString();
    }
}
