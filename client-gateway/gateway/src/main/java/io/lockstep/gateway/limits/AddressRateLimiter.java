package io.lockstep.gateway.limits;

import io.lockstep.gateway.error.ApiErrors;
import org.agrona.concurrent.EpochClock;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Limits the request weight per IP address and minute. A client that keeps sending after rejections is banned for 2
 * minutes; each further ban doubles, up to 3 days. Thread-safe.
 */
public final class AddressRateLimiter
{
    /** Rejections per minute above which an address is banned. */
    static final int MAX_REJECTIONS = 20;
    /** Once this many addresses are tracked, the counters of all addresses that are not banned are discarded. */
    static final int MAX_ADDRESSES = 65_536;

    private static final long MINUTE_MS = TimeUnit.MINUTES.toMillis(1);
    private static final long SWEEP_INTERVAL_MS = 1_000;
    private static final long FIRST_BAN_MS = TimeUnit.MINUTES.toMillis(2);
    private static final long LONGEST_BAN_MS = TimeUnit.DAYS.toMillis(3);
    /** The ban duration resets to the shortest after this long without a ban. */
    private static final long BAN_RESET_MS = TimeUnit.DAYS.toMillis(1);

    private final Map<Long, Usage> usages = new ConcurrentHashMap<>();
    private final long weightPerMinute;
    private final EpochClock clock;
    private volatile long nextSweepMs;

    /** The counters and ban of one address, guarded by this object's monitor. */
    private static final class Usage
    {
        private final FixedWindowCounter weight = new FixedWindowCounter(MINUTE_MS);
        private final FixedWindowCounter rejections = new FixedWindowCounter(MINUTE_MS);
        private long banMs;
        private volatile long bannedUntilMs;
    }

    /** A limit of {@link RateLimits#NONE} disables the limiter. */
    public AddressRateLimiter(final long weightPerMinute, final EpochClock clock)
    {
        this.weightPerMinute = weightPerMinute;
        this.clock = clock;
    }

    /**
     * Charges weight to an address and returns its total for the current minute. Throws HTTP 429 above the limit, and
     * 418 while the address is banned.
     */
    public long use(final InetAddress address, final int weight)
    {
        final long nowMs = clock.time();
        if (usages.size() >= MAX_ADDRESSES && nowMs >= nextSweepMs)
        {
            // Sweep at most once a second: if most addresses are banned, a sweep costs much and frees little.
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
                reject(usage, nowMs);
            }
            return used;
        }
    }

    /** Records weight for work that is already done, without rejecting. Returns the total for the current minute. */
    public long add(final InetAddress address, final int weight)
    {
        final Usage usage = usages.computeIfAbsent(keyOf(address), (key) -> new Usage());
        synchronized (usage)
        {
            return usage.weight.add(clock.time(), weight);
        }
    }

    /** Returns the weight that an address has used in the current minute, even while it is banned. */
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

    private void reject(final Usage usage, final long nowMs)
    {
        if (usage.rejections.add(nowMs, 1) > MAX_REJECTIONS)
        {
            final boolean isBanReset = nowMs - usage.bannedUntilMs > BAN_RESET_MS;
            usage.banMs = isBanReset ? FIRST_BAN_MS : Math.min(2 * usage.banMs, LONGEST_BAN_MS);
            usage.bannedUntilMs = nowMs + usage.banMs;
            throw ApiErrors.banned(usage.bannedUntilMs, nowMs);
        }
        throw ApiErrors.tooMuchWeight(weightPerMinute, usage.weight.secondsLeft(nowMs));
    }

    /**
     * Returns the rate-limit key of an address; 0 for null. An IPv6 client controls a whole /64, so the prefix counts
     * as one address.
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
