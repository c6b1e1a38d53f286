package io.lockstep.market;

import io.lockstep.market.file.FileScanner;
import io.lockstep.market.file.ReadOptions;
import io.lockstep.market.file.SymbolHistory;
import io.lockstep.tools.ToolException;

import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Makes an exchange's markets follow a user's files of trades or candles. It plays once. */
public final class FileReplay implements AutoCloseable
{
    private static final long STOP_TIMEOUT_S = 15;

    private final FileScanner scanner;
    private final List<SymbolHistory> histories;
    private final List<Market> planned;
    private final Consumer<String> progress;
    private final CompletableFuture<Void> stopRequest = new CompletableFuture<>();
    private final CompletableFuture<Void> closed = new CompletableFuture<>();

    /**
     * @param lateCount trades that may have missed their second, and so their candle.
     * @param failedCount orders that were rejected, or got no response.
     * @param lastReject the name of the last reject code, or NONE.
     */
    public record Result(long tradeCount, long lateCount, long failedCount, String lastReject)
    {
    }

    /**
     * Validates the files completely, without an exchange.
     *
     * @throws ToolException that names the file, the line and the cause of a fault.
     */
    public FileReplay(final List<Path> files, final ReadOptions options, final Consumer<String> progress)
    {
        this.progress = progress;
        scanner = FileScanner.scan(files, options, progress);
        histories = scanner.histories();
        try
        {
            planned = ReplayPlanner.plan(histories);
        }
        catch (final ToolException ex)
        {
            scanner.close();
            throw ex;
        }
    }

    /** Says how each file was understood, and which of its rows were skipped. */
    public List<String> readings()
    {
        return scanner.readings();
    }

    /** Describes each symbol's rows, and its market on an exchange that does not have it yet. */
    public List<String> summary()
    {
        final List<String> lines = new ArrayList<>();
        for (int i = 0; i < histories.size(); i++)
        {
            lines.add(histories.get(i).describe());
            final ReplayRules rules = new ReplayRules(planned.get(i), planned.get(i).quote().scale());
            lines.add("  on a new exchange, " + rules.describe());
            rules.roundings(histories.get(i)).forEach((rounding) -> lines.add("  " + rounding));
            rules.adviceOnLot(histories.get(i)).ifPresent((advice) -> lines.add("  " + advice));
        }
        return lines;
    }

    /**
     * Creates the missing markets and accounts, and blocks until the last trade. The quotes stay in the books.
     *
     * @param configuration the file of the live market's settings. No live market may be running.
     * @param delayMs the least time between the first quotes and the first trade of the files.
     * @throws ToolException if an existing market cannot trade a row, or after {@link #stop()}.
     */
    public Result play(final Path configuration, final double speed, final long delayMs)
    {
        try (MarketMaker maker = new MarketMaker(MarketConfiguration.load(configuration)))
        {
            stopRequest.thenRun(maker::stop);
            final MarketProvisioner setup = maker.provision(planned);
            final List<ReplayRules> rules = rules(setup, maker.markets());
            try (ReplayLoop loop = new ReplayLoop(maker.session(), setup, histories, rules, progress))
            {
                loop.open();
                maker.markReady();
                return loop.run(speed, delayMs);
            }
        }
        catch (final ExchangeSession.StoppedException ex)
        {
            throw new ToolException("the replay was stopped", ex);
        }
        catch (final UncheckedIOException ex)
        {
            throw new ToolException("cannot start the replay: " + ex.getMessage(), ex);
        }
        finally
        {
            closed.complete(null);
        }
    }

    /** The exchange's own rules, which differ from the planned ones if it had the market already. */
    private List<ReplayRules> rules(final MarketProvisioner setup, final List<Market> markets)
    {
        final List<ReplayRules> rules = new ArrayList<>();
        for (final SymbolHistory history : histories)
        {
            final String symbol = history.first().symbol().toString();
            final Market market = markets.stream().filter((each) -> each.httpSymbol().equals(symbol)).findFirst()
                .orElseThrow(() -> new ToolException("the exchange's " + symbol + " trades other assets"));
            final ReplayRules own = new ReplayRules(market, setup.asset(market.quote()).scale());
            own.requireFit(history);
            own.roundings(history).forEach((rounding) -> progress.accept(own.describe() + ", so " + rounding));
            rules.add(own);
        }
        return rules;
    }

    public boolean isStopped()
    {
        return stopRequest.isDone();
    }

    /** Ends {@link #play} from another thread, and waits until it has released its resources. */
    public void stop()
    {
        stopRequest.complete(null);
        closed.completeOnTimeout(null, STOP_TIMEOUT_S, TimeUnit.SECONDS).join();
    }

    /** Frees the disk space of the files that had to be sorted. */
    @Override
    public void close()
    {
        scanner.close();
    }
}
