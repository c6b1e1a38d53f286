package io.lockstep.gateway.badday;

import io.lockstep.gateway.error.ApiErrors;

import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The latest bad day of each API key, running or ended. Thread-safe. */
final class BadDayRegistry
{
    static final int MAX_DAYS = 8;

    private final List<BadDay> days = new CopyOnWriteArrayList<>();

    /** Replaces the key's previous, ended day. If the registry is full, the oldest ended day of any key is evicted. */
    synchronized void add(final BadDay day)
    {
        final BadDay earlier = of(day.apiKey());
        if (null != earlier && earlier.isRunning())
        {
            throw ApiErrors.invalid("apiKey", "this key has a bad day already; end it first");
        }
        days.remove(earlier);
        if (days.size() == MAX_DAYS)
        {
            days.remove(days.stream().filter((other) -> !other.isRunning()).findFirst().orElseThrow(() ->
                ApiErrors.invalid("apiKey", "at most " + MAX_DAYS + " keys can have a bad day at once; end one")));
        }
        days.add(day);
    }

    /** Null if the key has none. */
    BadDay of(final String apiKey)
    {
        for (final BadDay day : days)
        {
            if (day.apiKey().equals(apiKey))
            {
                return day;
            }
        }
        return null;
    }

    List<BadDay> all()
    {
        return List.copyOf(days);
    }

    /**
     * Returns the bad day to which a request or a message belongs; null if there is none. It also informs every day of
     * which key uses the address.
     *
     * @param apiKey null for traffic without a key.
     */
    BadDay onTraffic(final String apiKey, final InetAddress address)
    {
        BadDay found = null;
        for (final BadDay day : days)
        {
            if (null == apiKey ? day.ownsKeyless(address) : day.onKey(apiKey, address))
            {
                found = day;
            }
        }
        return found;
    }
}
