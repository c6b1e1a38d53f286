package io.lockstep.deploy.command.bots;

import io.lockstep.deploy.cluster.SbeGenesis;
import io.lockstep.deploy.command.BaseCommand;
import io.lockstep.deploy.command.InstanceOption;
import io.lockstep.deploy.command.PortOptions;
import io.lockstep.deploy.command.run.UpCommand;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceLock;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.PortLayout;
import io.lockstep.deploy.parts.ExchangeParts;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.process.AbortShutdownHook;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.PidFile;
import io.lockstep.deploy.process.Progress;
import io.lockstep.market.FileReplay;
import io.lockstep.market.file.Interval;
import io.lockstep.market.file.ReadOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/**
 * The {@code play} command. It takes the market simulator's place, with its pid file and its port, so {@code status},
 * {@code up} and {@code down} treat it as that process.
 */
@Command(
    name = "play",
    sortOptions = false,
    description = "Make the markets follow your files of trades or candles. It checks the files, starts the nodes " +
        "and the gateway if they are not running, and takes the place of the market simulator.",
    footer = {
        "",
        "The exchange keeps running afterwards. See docs/bots/replay.md for the formats. For example:",
        "  deploy/lockstep play BTCUSDT-aggTrades-2025-01-31.zip",
        "  deploy/lockstep play --speed 60 --symbol ETH/USDT candles.csv"})
public final class PlayCommand extends BaseCommand implements Callable<Integer>
{
    private static final double MIN_SPEED = 0.01;
    private static final double MAX_SPEED = 1_000_000;
    private static final int MAX_DECIMALS = 8;
    private static final double MIN_CONTRACT_SIZE = 1e-9;
    private static final double MAX_CONTRACT_SIZE = 1e9;
    private static final long MAX_DELAY_S = TimeUnit.DAYS.toSeconds(1);

    @Parameters(arity = "1..*", paramLabel = "FILE",
        description = "Trades or candles in CSV or JSON, as their source publishes them; plain, zip or gzip.")
    private List<Path> files;

    @Option(names = "--check",
        description = "Only validate the files, and say how they are read. It needs no exchange.")
    private boolean isCheck;

    @Option(names = "--speed", paramLabel = "N",
        description = "Play N times as fast. At 60, a minute of the files is a 1s candle. Default: 1")
    private double speed = 1;

    @Option(names = "--delay", paramLabel = "SECONDS",
        description = "Wait at least this long after the first quotes, so that a bot can start. Default: 0")
    private long delaySeconds;

    @Option(names = "--symbol", paramLabel = "BASE/QUOTE",
        description = "The market to trade. Default: from the symbol column, or the file's name.")
    private String symbol;

    @Option(names = "--select", paramLabel = "NAME", description = "Play only the rows whose symbol column has NAME.")
    private String select;

    @Option(names = "--columns", paramLabel = "LIST",
        description = "All columns in order, as in time,-,price,quantity, or some by their titles, as in " +
            "time=Day,quantity=Units. Default: from the header, or the shape of the rows.")
    private String columns;

    @Option(names = "--volume-in", paramLabel = "base|quote", description = "The asset that the volume counts.")
    private ReadOptions.VolumeAsset volumeAsset;

    @Option(names = "--contract-size", paramLabel = "N", description = "The volume counts contracts of N each.")
    private BigDecimal contractSize;

    @Option(names = "--skip-bad-rows", description = "Leave out invalid rows and count them, instead of stopping.")
    private boolean isSkippingBadRows;

    @Option(names = "--decimal-mark", paramLabel = ".|,", description = "Default: detected from the numbers.")
    private Character decimalMark;

    @Option(names = "--date-order", paramLabel = "dmy|mdy", description = "How to read a date such as 01/02/2025.")
    private ReadOptions.DateOrder dateOrder;

    @Option(names = "--time-zone", paramLabel = "ZONE",
        description = "Of dates without an offset, such as Asia/Seoul or +01:00. Default: UTC")
    private String timeZone;

    @Option(names = "--interval", paramLabel = "LENGTH",
        description = "Of a candle, such as 1s, 15m, 4h, 30d, 1w, or 3M for three months. Default: from the times.")
    private String interval;

    @Option(names = "--start-times", description = "The times are the candles' starts, even if they look like ends.")
    private boolean hasStartTimes;

    @Option(names = "--price-decimals", paramLabel = "N", description = "Round prices to N decimals.")
    private Integer priceDecimals;

    @Option(names = "--quantity-decimals", paramLabel = "N", description = "Round quantities to N decimals.")
    private Integer quantityDecimals;

    @Mixin
    private InstanceOption instanceOption;

    @Mixin
    private PortOptions ports;

    @Override
    public Integer call()
    {
        requireValidOptions();
        final Progress progress = new Progress(System.out);
        final ReadOptions options = new ReadOptions(
            symbol, select, columns, decimalMark, dateOrder, zone(), interval(), hasStartTimes, volumeAsset,
            contractSize, priceDecimals, quantityDecimals, isSkippingBadRows);
        try (FileReplay replay = new FileReplay(files, options, progress::say))
        {
            replay.readings().forEach(out()::println);
            replay.summary().forEach(out()::println);
            out().flush();
            return isCheck ? 0 : play(replay, progress);
        }
    }

    private void requireValidOptions()
    {
        require(speed >= MIN_SPEED && speed <= MAX_SPEED, "--speed", "from 0.01 to 1000000", speed);
        require(delaySeconds >= 0 && delaySeconds <= MAX_DELAY_S, "--delay", "from 0 to " + MAX_DELAY_S, delaySeconds);
        require(null == decimalMark || '.' == decimalMark || ',' == decimalMark,
            "--decimal-mark", "a point or a comma", decimalMark);
        require(null == contractSize ||
            contractSize.doubleValue() >= MIN_CONTRACT_SIZE && contractSize.doubleValue() <= MAX_CONTRACT_SIZE,
            "--contract-size", "from 0.000000001 to 1000000000", contractSize);
        requireDecimals("--price-decimals", priceDecimals);
        requireDecimals("--quantity-decimals", quantityDecimals);
    }

    private Interval interval()
    {
        final Interval parsed = null == interval ? null : Interval.parse(interval);
        require(null == interval || null != parsed,
            "--interval", "a number from 1 to 999 with s, m, h, d, w or M (months), as in 30d", interval);
        return parsed;
    }

    private ZoneId zone()
    {
        try
        {
            return null == timeZone ? null : ZoneId.of(timeZone);
        }
        catch (final DateTimeException ex)
        {
            throw usageError(
                "--time-zone must be a region such as Asia/Seoul, or an offset such as +01:00, not " + timeZone);
        }
    }

    private void requireDecimals(final String option, final Integer value)
    {
        require(null == value || value >= 0 && value <= MAX_DECIMALS, option, "from 0 to " + MAX_DECIMALS, value);
    }

    private void require(final boolean isValid, final String option, final String rule, final Object value)
    {
        require(isValid, option + " must be " + rule + ", not " + value);
    }

    private int play(final FileReplay replay, final Progress progress)
    {
        final Instance instance = instanceOption.instance();
        final LocalExchange exchange = new LocalExchange(SourceTree.find(), instance, progress, new SbeGenesis());
        final Path configuration = InstanceLock.whileHeld(instance, () -> takeOver(instance, exchange));
        progress.say("gateway http://127.0.0.1:" + instance.settings().ports().gateway() + ", API keys in " +
            instance.traderKeys());
        final PidFile pidFile = exchange.supervisor().pidFile(Instance.MARKET);
        final FileReplay.Result result;
        try
        {
            result = AbortShutdownHook.during(
                replay::stop, () -> replay.play(configuration, speed, TimeUnit.SECONDS.toMillis(delaySeconds)));
        }
        finally
        {
            // Keep the pid file if another command stopped the replay. That command needs the file to wait for this
            // process to exit.
            if (!replay.isStopped())
            {
                pidFile.delete();
            }
        }
        progress.say("played " + result.tradeCount() + " trades, " + result.lateCount() + " late; the exchange " +
            "keeps running until: " + instance.command("down"));
        if (result.failedCount() > 0)
        {
            throw new CommandFailure(result.failedCount() + " orders were rejected or got no response, so the " +
                "market differs from the files; the last reject was " + result.lastReject());
        }
        return 0;
    }

    /** Starts the exchange without its simulator, and returns the market's configuration file. */
    private Path takeOver(final Instance instance, final LocalExchange exchange)
    {
        exchange.setUp(settings(instance, exchange));
        final Set<String> names = new LinkedHashSet<>(instance.processNames());
        names.removeIf((name) -> !name.startsWith(Instance.NODE) && !Instance.GATEWAY.equals(name));
        AbortShutdownHook.during(exchange::abort, () -> exchange.up(names));
        exchange.supervisor().stop(Instance.MARKET, Await.TIMEOUT_MS);
        exchange.supervisor().pidFile(Instance.MARKET).write(ProcessHandle.current().pid());
        return new ExchangeParts(SourceTree.find(), instance).writeMarketConfig();
    }

    /** Returns null to keep the instance's settings. */
    private InstanceSettings settings(final Instance instance, final LocalExchange exchange)
    {
        if (!instance.exists())
        {
            // An fsync would only delay the trades.
            return InstanceSettings.create(ports.layout(PortLayout.defaults()), InstanceSettings.Profile.FAST)
                .withMarket(UpCommand.DEFAULT_SEED);
        }
        final InstanceSettings kept = instance.settings();
        if (kept.marketSeed().isEmpty())
        {
            throw new CommandFailure("a replay creates money and trades, and the exchange in " + instance.dir() +
                " was not started for testing; use another --dir, or first run: " + instance.command("up --market"));
        }
        return ports.given() || ports.free() && exchange.lacksPorts() ?
            InstanceSettings.create(ports.layout(kept.ports()), kept.profile()).withLowLatency(kept.isLowLatency()) :
            null;
    }
}
