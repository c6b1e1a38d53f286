package io.lockstep.gateway.api.admin;

import io.lockstep.client.RequestKey;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Deduplicates requests that change API keys. The cluster deduplicates all other requests, but these never reach it.
 * Without this class, a replayed rotation would invalidate the secret that the first rotation returned. Thread-safe.
 */
final class KeyChangeDeduplicator
{
    /**
     * How long a request is remembered, which is longer than any recvWindow. Age is measured by the requests'
     * timestamps.
     */
    private static final long RETENTION_NS = TimeUnit.MINUTES.toNanos(3);

    private final Map<RequestKey, String> changedKeys = new LinkedHashMap<>();

    /** The API key that an earlier copy of a request has changed, or null. */
    synchronized String find(final RequestKey request)
    {
        return changedKeys.get(request);
    }

    synchronized void add(final RequestKey request, final String apiKey)
    {
        final Iterator<RequestKey> oldest = changedKeys.keySet().iterator();
        while (oldest.hasNext() && oldest.next().requestTimeNs() < request.requestTimeNs() - RETENTION_NS)
        {
            oldest.remove();
        }
        changedKeys.put(request, apiKey);
    }
}
