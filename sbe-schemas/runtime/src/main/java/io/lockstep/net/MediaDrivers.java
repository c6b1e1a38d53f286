package io.lockstep.net;

import io.aeron.CommonContext;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.lockstep.clock.SlewedClock;
import io.lockstep.idle.WakeupGroup;
import org.agrona.ErrorHandler;

/** The contexts of embedded media drivers. Each driver has one thread, and owns its directory. */
public final class MediaDrivers
{
    private MediaDrivers()
    {
    }

    /**
     * A driver that polls. It deletes its directory when it starts and when it stops.
     *
     * @param directory null or empty for a new one in shared memory.
     */
    public static MediaDriver.Context context(final String directory)
    {
        return new MediaDriver.Context()
            .aeronDirectoryName(
                null == directory || directory.isEmpty() ? CommonContext.generateRandomDirName() : directory)
            .dirDeleteOnStart(true)
            .dirDeleteOnShutdown(true)
            .threadingMode(ThreadingMode.SHARED);
    }

    /** A driver that sleeps until the group wakes it, and that survives steps of the system clock. */
    public static MediaDriver.Context context(
        final String directory, final WakeupGroup wakeups, final ErrorHandler errorHandler)
    {
        return wakeups.configure(context(directory)).epochClock(SlewedClock.INSTANCE).errorHandler(errorHandler);
    }
}
