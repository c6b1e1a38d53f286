package io.lockstep.node;

import io.lockstep.util.Threads;

import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Detects at once that a peer's process has exited, by holding a connection to it: see {@link FailureDetectorServer}.
 * It reports a failure only if reconnecting is refused too, so a paused process or a network partition does not count.
 * A peer that shuts down gracefully announces that before it exits.
 */
final class FailureDetector implements AutoCloseable
{
    private static final long AGAIN_NS = TimeUnit.MILLISECONDS.toNanos(200);
    /** Delay before reconnecting: an exiting process closes its listening port just after its connections. */
    private static final long CLOSING_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long DISTURBED_NS = TimeUnit.MILLISECONDS.toNanos(50);
    /** An idle connection is reopened after this time, because a machine that loses power does not close it. */
    private static final int RENEWAL_MS = 10_000;

    private final List<Thread> threads = new ArrayList<>();
    private final Consumer<NodeConfiguration.Member> onEnd;
    private volatile boolean isClosed;

    /** @param onEnd called on a background thread with each peer that has stopped. */
    FailureDetector(final NodeConfiguration configuration, final Consumer<NodeConfiguration.Member> onEnd)
    {
        this.onEnd = onEnd;
        for (final NodeConfiguration.Member member : configuration.members())
        {
            if (member != configuration.self())
            {
                threads.add(Threads.daemon("peer-watch", () -> watch(member)));
            }
        }
    }

    void start()
    {
        threads.forEach(Thread::start);
    }

    private void watch(final NodeConfiguration.Member member)
    {
        boolean wasAlive = false;
        while (!isClosed)
        {
            long pauseNs = CLOSING_NS;
            try (InputStream lifeline = PeerHttpClient.open(member, "/lifeline", RENEWAL_MS))
            {
                int word = read(lifeline);
                while (FailureDetectorServer.ALIVE == word)
                {
                    wasAlive = true;
                    word = read(lifeline);
                }
                if (FailureDetectorServer.RETIRED == word)
                {
                    if (wasAlive)
                    {
                        report(member);
                    }
                    wasAlive = false;
                    pauseNs = AGAIN_NS;
                }
            }
            catch (final ConnectException ex)
            {
                if (wasAlive)
                {
                    report(member);
                }
                wasAlive = false;
                pauseNs = AGAIN_NS;
            }
            catch (final IOException ex)
            {
                // The peer may be exiting, be paused, or run an older release without this page.
                NodeLog.LOG.debug("cannot open a liveness connection to {}", member.httpEndpoint(), ex);
                pauseNs = wasAlive ? DISTURBED_NS : AGAIN_NS;
            }
            LockSupport.parkNanos(pauseNs);
        }
    }

    private synchronized void report(final NodeConfiguration.Member member)
    {
        if (!isClosed)
        {
            onEnd.accept(member);
        }
    }

    /** Treats a broken connection as end of stream. */
    private static int read(final InputStream lifeline)
    {
        try
        {
            return lifeline.read();
        }
        catch (final IOException ex)
        {
            NodeLog.LOG.debug("liveness connection closed", ex);
            return -1;
        }
    }

    /** Waits for a callback in progress. */
    @Override
    public synchronized void close()
    {
        isClosed = true;
        threads.forEach(LockSupport::unpark);
    }
}
