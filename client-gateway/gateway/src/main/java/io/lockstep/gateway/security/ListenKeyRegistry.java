package io.lockstep.gateway.security;

import io.lockstep.gateway.model.keys.SealedKey;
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
import java.util.regex.Pattern;

/**
 * Resolves listen keys. They are bearer tokens for an account's user data stream, so they are long and unpredictable.
 * Each API key has its own, so revoking an API key closes no other key's stream. A listen key expires an hour after its
 * last renewal. For an API key that the cluster stores, the cluster also holds the listen key. For any other API key
 * this class issues it, and only this gateway knows it. Thread-safe.
 */
public final class ListenKeyRegistry
{
    public static final long LIFE_MS = TimeUnit.MINUTES.toMillis(60);

    private static final int KEY_BYTES = 32;
    private static final Pattern FORMAT = Pattern.compile("^[0-9a-f]{64}$");

    private final SecureRandom random = new SecureRandom();
    private final Map<ApiKey, String> names = new HashMap<>();
    private final Map<String, ListenKey> byName = new ConcurrentHashMap<>();
    private final List<Consumer<String>> listeners = new CopyOnWriteArrayList<>();
    private final EpochClock clock;
    private final ApiKeyStore keys;

    private record ListenKey(ApiKey owner, long endMs)
    {
    }

    public ListenKeyRegistry(final EpochClock clock, final ApiKeyStore keys)
    {
        this.clock = clock;
        this.keys = keys;
        keys.whenVoid(this::close);
        keys.whenListenKeyClosed((name) -> listeners.forEach((listener) -> listener.accept(name)));
    }

    /** Whether a name has the format of a listen key, valid or not. */
    public static boolean isListenKey(final String name)
    {
        return FORMAT.matcher(name).matches();
    }

    /** See {@link ApiKeyStore#requireFresh}. */
    public void requireFresh()
    {
        keys.requireFresh();
    }

    /** Registers a listener for listen keys that are closed explicitly. It may be called on any thread. */
    public void whenClosed(final Consumer<String> listener)
    {
        listeners.add(listener);
    }

    /** Returns an API key's listen key and renews it for an hour. Creates one if there is none, or it has expired. */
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

    /** Renews a listen key for an hour, without changing its owner. */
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

    /** Closes an API key's listen key, if it has one. */
    public synchronized void close(final ApiKey owner)
    {
        if (names.containsKey(owner))
        {
            close(names.get(owner));
        }
    }

    public synchronized void close(final String name)
    {
        final ListenKey known = byName.remove(name);
        if (null != known)
        {
            names.remove(known.owner());
            listeners.forEach((listener) -> listener.accept(name));
        }
    }

    /** Returns the API key that opened a listen key; null if there is no such listen key. */
    public ApiKey ownerOf(final String name)
    {
        final ListenKey known = find(name);
        return null == known ? null : known.owner();
    }

    /** Returns a listen key's account; {@link ApiKey#NO_ACCOUNT} if the listen key is unknown or expired. */
    public long accountOf(final String name)
    {
        final ListenKey known = find(name);
        return null != known && clock.time() < known.endMs() ? known.owner().accountId() : ApiKey.NO_ACCOUNT;
    }

    private ListenKey find(final String name)
    {
        final SealedKey sealed = keys.findByListenKey(name);
        final ApiKey owner = null == sealed ? null : keys.find(sealed.digest());
        return null == owner ?
            byName.get(name) : new ListenKey(owner, TimeUnit.NANOSECONDS.toMillis(sealed.listenExpireTimeNs()));
    }
}
