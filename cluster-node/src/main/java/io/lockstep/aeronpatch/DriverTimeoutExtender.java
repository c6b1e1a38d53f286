package io.lockstep.aeronpatch;

import io.aeron.Aeron;

import java.util.concurrent.TimeUnit;

/**
 * Lets a client wait as long for its driver's heartbeat as the driver waits for the client's. Aeron's components create
 * their own clients, whose timeout can otherwise be set only with a system property, before Aeron's classes load.
 */
public final class DriverTimeoutExtender
{
    private DriverTimeoutExtender()
    {
    }

    public static void extend(final Aeron aeron)
    {
        final Aeron.Context context = aeron.context();
        final long timeoutMs =
            Math.max(context.driverTimeoutMs(), TimeUnit.NANOSECONDS.toMillis(context.interServiceTimeoutNs()));
        try
        {
            final Object conductor = Reflection.read(aeron, "conductor");
            Reflection.field(conductor.getClass(), "driverTimeoutMs").setLong(conductor, timeoutMs);
            Reflection.field(conductor.getClass(), "driverTimeoutNs")
                .setLong(conductor, TimeUnit.MILLISECONDS.toNanos(timeoutMs));
        }
        catch (final ReflectiveOperationException ex)
        {
            throw Reflection.unreachable(ex);
        }
    }
}
