package io.lockstep.net;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Caches the addresses of clients' host names. The names of open sessions are prefetched, and stay cached until those
 * sessions end. Each sender has a quota of lookups and of other names, so that it cannot starve the other senders.
 * Thread-safe; no method waits for a lookup.
 */
public final class ClientAddressCache
{
    /** After this time a session's name is looked up again, and any other name is evicted. */
    static final long MAX_AGE_NS = TimeUnit.MINUTES.toNanos(1);
    static final long RETRY_INTERVAL_NS = TimeUnit.SECONDS.toNanos(5);
    /** Bounds the names that unauthenticated senders can add. Those of sessions are always cached. */
    static final int MAX_NAMES = 4096;
    static final int MAX_NAMES_PER_SENDER = 128;
    /** Bounds the threads that senders can occupy. */
    static final int MAX_LOOKUPS = 1024;
    static final int MAX_LOOKUPS_PER_SENDER = 32;
    /** Spreads the lookups for many sessions over several calls, because each takes a thread. */
    static final int MAX_PREFETCHES_PER_CALL = 32;

    private final Map<String, Entry> entryByName = new HashMap<>();
    private final Map<String, CompletableFuture<InetAddress>> lookupByName = new HashMap<>();
    /** The pending lookups of these names began before a logon, and may return the client's old address. */
    private final Set<String> outdatedLookups = new HashSet<>();
    /** A name counts against its first sender from the start of its lookup, so its answer always finds room. */
    private final Map<String, String> senderByName = new HashMap<>();
    private final Map<String, String> senderByLookup = new HashMap<>();
    private final SenderQuota nameQuota = new SenderQuota(MAX_NAMES, MAX_NAMES_PER_SENDER);
    private final SenderQuota lookupQuota = new SenderQuota(MAX_LOOKUPS, MAX_LOOKUPS_PER_SENDER);
    private final AsyncNameResolver names;
    private final LongSupplier clockNs;
    private Set<String> sessionHosts = Set.of();

    /** @param address null if no lookup has found the name. */
    private record Entry(InetAddress address, long expiryNs)
    {
    }

    public ClientAddressCache(final AsyncNameResolver names, final LongSupplier clockNs)
    {
        this.names = names;
        this.clockNs = clockNs;
    }

    /** Returns the last known address, or null. */
    public synchronized InetAddress get(final String name)
    {
        final Entry entry = entryByName.get(name);
        return null == entry ? null : entry.address();
    }

    /** Whether the name is that of a session, and every lookup of it has failed. */
    public synchronized boolean isUnknown(final String name)
    {
        return entryByName.containsKey(name) && null == get(name);
    }

    /** Makes the next {@link #retain} look the name up again. Its address stays meanwhile. */
    public synchronized void expire(final String name)
    {
        entryByName.computeIfPresent(name, (key, entry) -> new Entry(entry.address(), clockNs.getAsLong()));
        if (lookupByName.containsKey(name))
        {
            outdatedLookups.add(name);
        }
    }

    /**
     * As {@link #lookUp(String)}, within the sender's quota. Joining a lookup in progress is free. Beyond the quota,
     * the name of a session has its cached address, and any other name is unknown.
     */
    public synchronized CompletableFuture<InetAddress> lookUpFor(final String sender, final String name)
    {
        final boolean isOfSession = sessionHosts.contains(name);
        final boolean needsEntry = !isOfSession && !senderByName.containsKey(name);
        final boolean needsThread = !lookupByName.containsKey(name);
        if (needsEntry && !nameQuota.hasRoom(sender, 1) || needsThread && !lookupQuota.hasRoom(sender, 1))
        {
            return CompletableFuture.completedFuture(isOfSession ? get(name) : null);
        }
        if (needsEntry)
        {
            nameQuota.acquire(sender, 1);
            senderByName.put(name, sender);
        }
        if (needsThread)
        {
            lookupQuota.acquire(sender, 1);
            senderByLookup.put(name, sender);
        }
        return lookUp(name);
    }

    /** Starts a lookup unless one is in progress. The result is cached first, and is null for an unknown name. */
    public synchronized CompletableFuture<InetAddress> lookUp(final String name)
    {
        final CompletableFuture<InetAddress> pending = lookupByName.get(name);
        if (null != pending)
        {
            return pending;
        }
        final CompletableFuture<InetAddress> lookup = new CompletableFuture<>();
        final CompletableFuture<InetAddress> answer = names.resolveAsync(name);
        lookupByName.put(name, lookup);
        answer.thenAccept((address) ->
        {
            onAnswer(name, address);
            lookup.complete(address);
        });
        return lookup;
    }

    /** A failed lookup keeps a session's address, because an outage of DNS does not move the client. */
    private synchronized void onAnswer(final String name, final InetAddress address)
    {
        lookupByName.remove(name);
        release(lookupQuota, senderByLookup, name);
        final boolean isOfSession = sessionHosts.contains(name);
        if (null == address && isOfSession)
        {
            entryByName.put(name, new Entry(get(name), clockNs.getAsLong() + RETRY_INTERVAL_NS));
        }
        else if (null != address && (isOfSession || hasRoomFor(name)))
        {
            entryByName.put(name, new Entry(address, clockNs.getAsLong() + MAX_AGE_NS));
        }
        if (outdatedLookups.remove(name))
        {
            expire(name);
        }
        if (!needsQuota(name))
        {
            release(nameQuota, senderByName, name);
        }
    }

    private boolean hasRoomFor(final String name)
    {
        return senderByName.containsKey(name) || entryByName.containsKey(name) || entryByName.size() < MAX_NAMES;
    }

    private boolean needsQuota(final String name)
    {
        return !sessionHosts.contains(name) && (entryByName.containsKey(name) || lookupByName.containsKey(name));
    }

    private static void release(final SenderQuota quota, final Map<String, String> senders, final String name)
    {
        final String sender = senders.remove(name);
        if (null != sender)
        {
            quota.release(sender, 1);
        }
    }

    /** Prefetches the names of the open sessions, and evicts others. Call it regularly. */
    public synchronized void retain(final Set<String> hosts)
    {
        sessionHosts = hosts;
        entryByName.keySet().removeIf((name) -> !hosts.contains(name) && !isFresh(name));
        senderByName.keySet().stream().filter((name) -> !needsQuota(name)).toList()
            .forEach((name) -> release(nameQuota, senderByName, name));
        hosts.stream().filter((name) -> !isFresh(name) && !lookupByName.containsKey(name))
            .limit(MAX_PREFETCHES_PER_CALL).forEach(this::lookUp);
    }

    private boolean isFresh(final String name)
    {
        final Entry entry = entryByName.get(name);
        return null != entry && clockNs.getAsLong() - entry.expiryNs() < 0;
    }
}
