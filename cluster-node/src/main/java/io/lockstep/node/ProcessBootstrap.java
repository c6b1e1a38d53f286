package io.lockstep.node;

import ch.qos.logback.classic.LoggerContext;
import org.agrona.concurrent.ShutdownSignalBarrier;
import org.slf4j.LoggerFactory;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.ToIntBiFunction;

/** Runs the body of a long-lived process: sets up logging and signals, and ends the JVM with the body's exit code. */
public final class ProcessBootstrap
{
    private static final String LOG_CONFIGURATION = "logback.configurationFile";

    private ProcessBootstrap()
    {
    }

    /** Call it before the first logger exists. Without a configuration, logback prints every DEBUG line. */
    public static void logAsTool()
    {
        System.setProperty(LOG_CONFIGURATION, "io/lockstep/node/logback-tool.xml");
    }

    /** @param body gets a barrier that opens on SIGTERM, and a flag that is set then. */
    public static void run(final ToIntBiFunction<ShutdownSignalBarrier, AtomicBoolean> body)
    {
        if (null == System.getProperty(LOG_CONFIGURATION))
        {
            System.setProperty(LOG_CONFIGURATION, "io/lockstep/node/logback.xml");
        }
        // Register the barrier first, so that a signal always leads to the shutdown below. The barrier is never closed,
        // and the process ends with halt(), because a JVM that exits normally after a signal cannot choose its exit
        // code.
        final AtomicBoolean isStopping = new AtomicBoolean();
        final ShutdownSignalBarrier barrier = new ShutdownSignalBarrier(() -> isStopping.set(true));
        final int exitCode = body.applyAsInt(barrier, isStopping);
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context)
        {
            context.stop();
        }
        System.out.flush();
        System.err.flush();
        Runtime.getRuntime().halt(exitCode);
    }
}
