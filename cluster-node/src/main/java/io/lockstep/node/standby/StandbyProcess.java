package io.lockstep.node.standby;

import io.lockstep.node.ProcessBootstrap;
import io.lockstep.preflight.Preflight;
import io.lockstep.settings.SettingsException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

/** Runs a standby as a process. */
public final class StandbyProcess
{
    private static final long WATCH_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private StandbyProcess()
    {
    }

    /**
     * Runs a standby until SIGTERM (exit code 0) or a failure (1). Invalid configuration is reported on standard error
     * (2).
     *
     * @param args the configuration file, {@code --help} or {@code --metrics}.
     */
    public static void main(final String[] args)
    {
        ProcessBootstrap.run((barrier, isStopping) -> run(args, isStopping));
    }

    private static int run(final String[] args, final AtomicBoolean isStopping)
    {
        if (1 != args.length)
        {
            System.err.println(usage());
            return 2;
        }
        if (List.of("--help", "-h", "--metrics").contains(args[0]))
        {
            System.out.println("--metrics".equals(args[0]) ? StandbyMetrics.METRICS.help() : usage());
            return 0;
        }
        if (Preflight.isAsked(args))
        {
            return Preflight.report(args, (file) -> StandbyConfiguration.read(file).plan(), System.out);
        }
        final Logger log = LoggerFactory.getLogger(StandbyProcess.class);
        try (Standby standby = start(StandbyConfiguration.read(Path.of(args[0])), log))
        {
            log.info("the standby is running, http port {}", standby.httpPort());
            while (!isStopping.get() && !standby.hasFailed())
            {
                LockSupport.parkNanos(WATCH_INTERVAL_NS);
            }
            return standby.hasFailed() ? 1 : 0;
        }
        catch (final SettingsException ex)
        {
            System.err.println(ex.getMessage());
            return 2;
        }
        catch (final IOException | RuntimeException ex)
        {
            log.error("the standby failed to start", ex);
            return 1;
        }
    }

    private static Standby start(final StandbyConfiguration configuration, final Logger log) throws IOException
    {
        Preflight.atStart(configuration.plan(), log::info, log::warn);
        return new Standby(configuration);
    }

    private static String usage()
    {
        return "Usage: StandbyProcess CONFIG.properties\n" +
            "       StandbyProcess --metrics    lists the metrics and their meaning\n" +
            "       StandbyProcess --preflight=CONFIG.properties    checks this host and its paths to the nodes\n" +
            "Follows a cluster from another site until SIGTERM.\n\n" +
            "Keys of CONFIG.properties:\n\n" + StandbyConfiguration.KEYS.help();
    }
}
