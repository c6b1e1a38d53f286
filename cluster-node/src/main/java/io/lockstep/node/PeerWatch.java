package io.lockstep.node;

import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Learns at once when another node ends, by a connection that ends with its process: see {@link Lifelines}. It says so
 * only when the port is closed too. A process that stands still keeps both, and so does a network that is cut. A node
 * that stops in an orderly way says it itself, before its process ends.
 */
final class PeerWatch implements AutoCloseable
{
    private static final long AGAIN_NS = TimeUnit.MILLISECONDS.toNanos(200);
    /** A process that ends closes its port at about the same time as its connections. */
    private static final long CLOSING_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long DISTURBED_NS = TimeUnit.MILLISECONDS.toNanos(50);
    /** A silent lifeline is opened again after this time, because a machine that loses power closes nothing. */
    private static final int RENEWAL_MS = 10_000;

    private final List<Thread> threads = new ArrayList<>();
    private final Consumer<NodeConfiguration.Member> onEnd;
    private volatile boolean isClosed;

    /**
     * @param configuration of this node.
     * @param onEnd         called with a node that has ended, on a thread of its own.
     */
    PeerWatch(final NodeConfiguration configuration, final Consumer<NodeConfiguration.Member> onEnd)
    {
        this.onEnd = onEnd;
        for (final NodeConfiguration.Member member : configuration.members())
        {
            if (member != configuration.self())
            {
                final Thread thread = new Thread(() -> watch(member), "peer-watch");
                thread.setDaemon(true);
                threads.add(thread);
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
            try (InputStream lifeline = Peer.open(member, "/lifeline", RENEWAL_MS))
            {
                int word = read(lifeline);
                while (Lifelines.ALIVE == word)
                {
                    wasAlive = true;
                    word = read(lifeline);
                }
                if (Lifelines.RETIRED == word)
                {
                    if (wasAlive)
                    {
                        tell(member);
                    }
                    wasAlive = false;
                    pauseNs = AGAIN_NS;
                }
            }
            catch (final ConnectException ex)
            {
                if (wasAlive)
                {
                    tell(member);
                }
                wasAlive = false;
                pauseNs = AGAIN_NS;
            }
            catch (final IOException ex)
            {
                // It may be about to end, stand still, or be of a release that has no such page.
                NodeLog.LOG.debug("no lifeline from {}", member.httpEndpoint(), ex);
                pauseNs = wasAlive ? DISTURBED_NS : AGAIN_NS;
            }
            LockSupport.parkNanos(pauseNs);
        }
    }

    private synchronized void tell(final NodeConfiguration.Member member)
    {
        if (!isClosed)
        {
            onEnd.accept(member);
        }
    }

    /** A connection that is cut has ended too. */
    private static int read(final InputStream lifeline)
    {
        try
        {
            return lifeline.read();
        }
        catch (final IOException ex)
        {
            NodeLog.LOG.debug("a lifeline has ended", ex);
            return -1;
        }
    }

    /** Waits for a call that is under way. */
    @Override
    public synchronized void close()
    {
        isClosed = true;
        threads.forEach(LockSupport::unpark);
    }
}
