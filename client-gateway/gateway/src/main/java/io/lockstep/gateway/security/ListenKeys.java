package io.lockstep.gateway.security;

import org.agrona.concurrent.EpochClock;

import java.security.SecureRandom;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Names under which the owners of accounts read what happens to them. Whoever has the name can read, so it is long and
 * random. Each API key has one at a time, so revoking a key ends no stream of another. It is good for an hour after it
 * was last asked for. Any thread.
 */
public final class ListenKeys
{
    /** How long a key is good. */
    public static final long LIFE_MS = TimeUnit.MINUTES.toMillis(60);

    private static final int KEY_BYTES = 32;

    private final SecureRandom random = new SecureRandom();
    private final Map<ApiKey, String> names = new HashMap<>();
    private final Map<String, ListenKey> byName = new ConcurrentHashMap<>();
    private final List<Consumer<String>> listeners = new CopyOnWriteArrayList<>();
    private final EpochClock clock;

    /** Immutable. */
    private record ListenKey(ApiKey owner, long endMs)
    {
    }

    /**
     * No keys yet.
     *
     * @param clock that they end by.
     */
    public ListenKeys(final EpochClock clock)
    {
        this.clock = clock;
    }

    /**
     * Hear of listen keys that are closed before their time.
     *
     * @param listener called with the name, on whatever thread.
     */
    public void whenClosed(final Consumer<String> listener)
    {
        listeners.add(listener);
    }

    /**
     * The listen key of an API key, which is good for another hour.
     *
     * @param owner that asks.
     * @return the listen key, a new one when there was none.
     */
    public synchronized String open(final ApiKey owner)
    {
        final String known = names.get(owner);
        if (null != known && ApiKey.NO_ACCOUNT == accountOf(known))
        {
            close(known);
        }
        final String name = names.computeIfAbsent(owner, (key) -> HexFormat.of().formatHex(randomBytes()));
        byName.put(name, new ListenKey(owner, clock.time() + LIFE_MS));
        return name;
    }

    /**
     * Make a listen key good for another hour. Its owner stays.
     *
     * @param name of the listen key.
     */
    public synchronized void keepAlive(final String name)
    {
        byName.computeIfPresent(name, (key, known) -> new ListenKey(known.owner(), clock.time() + LIFE_MS));
    }

    private byte[] randomBytes()
    {
        final byte[] bytes = new byte[KEY_BYTES];
        random.nextBytes(bytes);
        return bytes;
    }

    /**
     * End the listen key of an API key, if it has one.
     *
     * @param owner of the listen key.
     */
    public synchronized void close(final ApiKey owner)
    {
        if (names.containsKey(owner))
        {
            close(names.get(owner));
        }
    }

    /**
     * End a listen key.
     *
     * @param name of it.
     */
    public synchronized void close(final String name)
    {
        final ListenKey known = byName.remove(name);
        if (null != known)
        {
            names.remove(known.owner());
            listeners.forEach((listener) -> listener.accept(name));
        }
    }

    /**
     * Whose key it is.
     *
     * @param name of the key.
     * @return the account; {@link ApiKey#NO_ACCOUNT} when there is no such key or it is no longer good.
     */
    public long accountOf(final String name)
    {
        final ListenKey known = byName.get(name);
        return null != known && clock.time() < known.endMs() ? known.owner().accountId() : ApiKey.NO_ACCOUNT;
    }
}
