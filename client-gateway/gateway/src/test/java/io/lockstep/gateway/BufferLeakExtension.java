package io.lockstep.gateway;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.netty.buffer.ByteBufAllocator;
import io.netty.util.ResourceLeakDetector;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.slf4j.LoggerFactory;

import java.lang.ref.PhantomReference;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Has Netty track every buffer, and fails the test class after which one has leaked. JUnit loads it as a service. */
public final class BufferLeakExtension implements AfterAllCallback
{
    private static final Queue<String> LEAKS = new ConcurrentLinkedQueue<>();

    static
    {
        // A stack trace for each access would slow the tests tenfold.
        System.setProperty("io.netty.leakDetection.acquireAndReleaseOnly", "true");
        ResourceLeakDetector.setLevel(ResourceLeakDetector.Level.PARANOID);
        final AppenderBase<ILoggingEvent> appender = new AppenderBase<>()
        {
            @Override
            protected void append(final ILoggingEvent event)
            {
                LEAKS.add(event.getFormattedMessage());
            }
        };
        appender.start();
        final Logger logger = (Logger)LoggerFactory.getLogger(ResourceLeakDetector.class);
        logger.setLevel(Level.ERROR);
        logger.addAppender(appender);
    }

    @Override
    public void afterAll(final ExtensionContext context) throws InterruptedException
    {
        assertEquals(List.of(), takeLeaks());
    }

    /** Netty reports a buffer that was collected unreleased when the next one is allocated. */
    static List<String> takeLeaks() throws InterruptedException
    {
        // The references of the first collection are all enqueued before those of the second.
        for (int i = 0; i < 2; i++)
        {
            final ReferenceQueue<Object> queue = new ReferenceQueue<>();
            final Reference<Object> sentinel = new PhantomReference<>(new Object(), queue);
            System.gc();
            queue.remove();
            Reference.reachabilityFence(sentinel);
        }
        ByteBufAllocator.DEFAULT.directBuffer(1).release();
        final List<String> leaks = List.copyOf(LEAKS);
        LEAKS.removeAll(leaks);
        return leaks;
    }
}
