package io.lockstep.logging;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import ch.qos.logback.core.spi.AppenderAttachable;
import ch.qos.logback.core.spi.AppenderAttachableImpl;

import java.util.Iterator;
import java.util.concurrent.TimeUnit;

/**
 * Puts a {@link RepeatCounter} in front of other appenders. Logback's own duplicate filter compares only format
 * strings, so it drops distinct errors, and it reports no count. Thread-safe.
 */
public final class RepeatCountingAppender extends UnsynchronizedAppenderBase<ILoggingEvent>
    implements AppenderAttachable<ILoggingEvent>
{
    private final AppenderAttachableImpl<ILoggingEvent> targets = new AppenderAttachableImpl<>();
    private final RepeatCounter counter = new RepeatCounter(targets::appendLoopOnAppenders);
    private boolean isScheduled;

    /** Every process logs through this appender, so the rotation starts here. */
    @Override
    public void start()
    {
        super.start();
        LogRotator.startIfRequested();
    }

    @Override
    protected void append(final ILoggingEvent event)
    {
        if (RepeatCounter.isCountable(event))
        {
            count(event);
        }
        else
        {
            targets.appendLoopOnAppenders(event);
        }
    }

    private synchronized void count(final ILoggingEvent event)
    {
        if (counter.onLine(event, System.nanoTime()) && !isScheduled)
        {
            schedule();
        }
    }

    /** The timer runs only while a count is pending, so an idle process stays asleep. */
    private void schedule()
    {
        isScheduled = true;
        getContext().getScheduledExecutorService().schedule(this::onTimer, 1, TimeUnit.SECONDS);
    }

    private synchronized void onTimer()
    {
        isScheduled = false;
        if (isStarted() && counter.reportDue(System.nanoTime()))
        {
            schedule();
        }
    }

    @Override
    public synchronized void stop()
    {
        super.stop();
        counter.reportAll(System.nanoTime());
        detachAndStopAllAppenders();
    }

    @Override
    public void addAppender(final Appender<ILoggingEvent> appender)
    {
        targets.addAppender(appender);
    }

    @Override
    public Iterator<Appender<ILoggingEvent>> iteratorForAppenders()
    {
        return targets.iteratorForAppenders();
    }

    @Override
    public Appender<ILoggingEvent> getAppender(final String name)
    {
        return targets.getAppender(name);
    }

    @Override
    public boolean isAttached(final Appender<ILoggingEvent> appender)
    {
        return targets.isAttached(appender);
    }

    @Override
    public void detachAndStopAllAppenders()
    {
        targets.detachAndStopAllAppenders();
    }

    @Override
    public boolean detachAppender(final Appender<ILoggingEvent> appender)
    {
        return targets.detachAppender(appender);
    }

    @Override
    public boolean detachAppender(final String name)
    {
        return targets.detachAppender(name);
    }
}
