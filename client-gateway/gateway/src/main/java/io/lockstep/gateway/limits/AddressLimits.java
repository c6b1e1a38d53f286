package io.lockstep.gateway.limits;

import io.lockstep.gateway.ApiErrors;
import org.agrona.concurrent.EpochClock;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Request weight of each address within a minute. Who goes on after being refused is banned: for 2 minutes, then for
 * twice as long each time, up to 3 days. Any thread.
 */
public final class AddressLimits
{
    /** Refusals within a minute after which an address is banned. */
    static final int MAX_REFUSALS = 20;
    /** Addresses remembered. When there are more, all counts begin anew; bans stay. */
    static final int MAX_ADDRESSES = 65_536;

    private static final long MINUTE_MS = TimeUnit.MINUTES.toMillis(1);
    private static final long SWEEP_INTERVAL_MS = 1_000;
    private static final long FIRST_BAN_MS = TimeUnit.MINUTES.toMillis(2);
    private static final long LONGEST_BAN_MS = TimeUnit.DAYS.toMillis(3);
    /** After so much time without a ban the next is a short one again. */
    private static final long FORGIVEN_MS = TimeUnit.DAYS.toMillis(1);

    private final Map<Long, Usage> usages = new ConcurrentHashMap<>();
    private final long weightPerMinute;
    private final EpochClock clock;
    private volatile long nextSweepMs;

    /** Of one address. Guarded by itself. */
    private static final class Usage
    {
        private final WindowCount weight = new WindowCount(MINUTE_MS);
        private final WindowCount refusals = new WindowCount(MINUTE_MS);
        private long banMs;
        private volatile long bannedUntilMs;
    }

    /**
     * Nobody has used anything yet.
     *
     * @param weightPerMinute of one address; {@link RateLimits#NONE} for any.
     * @param clock           of the minutes.
     */
    public AddressLimits(final long weightPerMinute, final EpochClock clock)
    {
        this.weightPerMinute = weightPerMinute;
        this.clock = clock;
    }

    /**
     * Use some weight; refused with 429 beyond the limit, and with 418 while the address is banned.
     *
     * @param address that asks.
     * @param weight  of the request, or of what is left of it.
     * @return weight used in this minute.
     */
    public long use(final InetAddress address, final int weight)
    {
        final long nowMs = clock.time();
        if (usages.size() >= MAX_ADDRESSES && nowMs >= nextSweepMs)
        {
            // Once a second: when most of them are banned, looking through all would cost more than it frees.
            nextSweepMs = nowMs + SWEEP_INTERVAL_MS;
            usages.values().removeIf((usage) -> nowMs >= usage.bannedUntilMs);
        }
        final Usage usage = usages.computeIfAbsent(keyOf(address), (key) -> new Usage());
        synchronized (usage)
        {
            if (nowMs < usage.bannedUntilMs)
            {
                throw ApiErrors.banned(usage.bannedUntilMs, nowMs);
            }
            final long used = usage.weight.add(nowMs, weight);
            if (RateLimits.NONE != weightPerMinute && used > weightPerMinute)
            {
                refuse(usage, nowMs);
            }
            return used;
        }
    }

    /**
     * Count weight that has been spent already. Nothing is rejected.
     *
     * @param address that has asked.
     * @param weight  to add.
     * @return weight used in this minute.
     */
    public long add(final InetAddress address, final int weight)
    {
        final Usage usage = usages.computeIfAbsent(keyOf(address), (key) -> new Usage());
        synchronized (usage)
        {
            return usage.weight.add(clock.time(), weight);
        }
    }

    /**
     * What an address has used, also while it is banned.
     *
     * @param address to look up.
     * @return weight used in this minute.
     */
    public long used(final InetAddress address)
    {
        final Usage usage = usages.get(keyOf(address));
        if (null == usage)
        {
            return 0;
        }
        synchronized (usage)
        {
            return usage.weight.count(clock.time());
        }
    }

    private void refuse(final Usage usage, final long nowMs)
    {
        if (usage.refusals.add(nowMs, 1) > MAX_REFUSALS)
        {
            final boolean isForgiven = nowMs - usage.bannedUntilMs > FORGIVEN_MS;
            usage.banMs = isForgiven ? FIRST_BAN_MS : Math.min(2 * usage.banMs, LONGEST_BAN_MS);
            usage.bannedUntilMs = nowMs + usage.banMs;
            throw ApiErrors.banned(usage.bannedUntilMs, nowMs);
        }
        throw ApiErrors.tooMuchWeight(weightPerMinute, usage.weight.secondsLeft(nowMs));
    }

    /**
     * An IPv6 client has a whole network of 64 bits to itself, so that counts as one address.
     *
     * @param address of a client; null when it is not known.
     * @return a number that is equal for addresses that count as one.
     */
    public static long keyOf(final InetAddress address)
    {
        if (null == address)
        {
            return 0;
        }
        final ByteBuffer bytes = ByteBuffer.wrap(address.getAddress());
        return address instanceof Inet6Address ? bytes.getLong() : Integer.toUnsignedLong(bytes.getInt());
    }
}
